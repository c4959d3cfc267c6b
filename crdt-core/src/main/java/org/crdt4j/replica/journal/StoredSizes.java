// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

/**
 * Decides from the sizes in a storage when a snapshot is due, and when writers have to wait for it. It is changed under the replica's lock,
 * and any thread may read it.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // there is one writer at a time
final class StoredSizes {

    /* Just before a snapshot replaces the previous one, the storage has the data twice, earlier records of twice the data, and two copies of
     * the records since the snapshot began. Each copy has at most two fifths of the data, so the sum stays below five times the data. */

    private static final long MIN_RECORD_BYTES = 1 << 20;
    private static final long OVERLAP_ALLOWANCE = 2 << 20;

    /* what a storage adds to a record for its length and checksum */
    private static final int RECORD_OVERHEAD = 16;

    /* the last snapshot without the records in it */
    private volatile long data;

    /* These three count the bytes of records since the storage was opened. */
    private volatile long appended;
    private volatile long begunAt;
    private long replacedUpTo;

    /* the size of the records at the last attempt that was given up */
    private long givenUpAt;

    /** Counts a record, whether it is in the snapshot or follows it. */
    void addRecord(byte[] record) {
        appended += record.length + RECORD_OVERHEAD;
    }

    /** Returns a number that grows with each record. */
    long appended() {
        return appended;
    }

    void snapshotRead(long dataBytes) {
        data = dataBytes;
        begunAt = appended;
    }

    void snapshotBegun() {
        begunAt = appended;
    }

    /** The records since its beginning are part of it, so they count towards the next one. */
    void snapshotCompleted(long dataBytes) {
        data = dataBytes;
        replacedUpTo = begunAt;
        givenUpAt = 0;
    }

    /** Delays the next attempt until the records have doubled. */
    void snapshotGivenUp() {
        givenUpAt = appended - replacedUpTo;
    }

    /** Delays the next attempt only a little, so that the application can delete data before the records fill the storage. */
    void snapshotLacksRoom() {
        givenUpAt = (appended - replacedUpTo + MIN_RECORD_BYTES) / 2;
    }

    boolean isSnapshotDue() {
        return appended - replacedUpTo > Math.max(MIN_RECORD_BYTES, 2 * Math.max(data, givenUpAt));
    }

    /** Whether there are too many records since the beginning of a snapshot that has written some bytes of data. */
    boolean areRecordsAheadOf(long writtenData) {
        return appended - begunAt > OVERLAP_ALLOWANCE + (data + writtenData) / 5;
    }

    /** The same for a snapshot that is complete. */
    boolean areRecordsAhead() {
        return areRecordsAheadOf(data);
    }
}
