// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

/** Estimates the heap of a loaded space from its encoded size, and says when its log is due for a snapshot. Not thread-safe. */
final class Footprint {

    /* Upper bounds for the built-in types, measured with compressed pointers. */
    private static final long HEAP_OF_A_SPACE = 7_000;
    private static final long HEAP_OF_AN_OBJECT = 500;
    private static final long HEAP_OF_A_BYTE = 12;

    /* Reading a row costs as much as this many bytes. */
    private static final long ROW_BYTES = 64;
    private static final long MIN_TAIL_BYTES = 16 << 10;

    private long objects;
    private long stateBytes;

    /* what the log has after the snapshot */
    private long tailBytes;
    private long tailRows;

    /* A snapshot that could not be made is tried again when the tail has doubled. */
    private long askedAt;

    /** The tail at some moment. */
    record Mark(long bytes, long rows) {}

    void add(Reading reading) {
        if (reading.hasSnapshot) {
            stateBytes = reading.snapshotBytes;
            tailBytes = 0;
            tailRows = 0;
            askedAt = 0;
        }
        add(reading.changeBytes, reading.changes);
    }

    void add(long bytes, long rows) {
        tailBytes += bytes;
        tailRows += rows;
    }

    void setObjects(int count) {
        objects = count;
    }

    Mark mark() {
        return new Mark(tailBytes, tailRows);
    }

    /** Records the size of a snapshot that was begun at a mark. */
    void measured(Mark begun, long bytes) {
        stateBytes = bytes;
        tailBytes = Math.max(0, tailBytes - begun.bytes);
        tailRows = Math.max(0, tailRows - begun.rows);
        askedAt = 0;
    }

    /** Returns true once when the tail has become long. */
    boolean takeSnapshotDue() {
        long tail = weight(tailBytes, tailRows);
        boolean isDue = tail > Math.max(2 * askedAt, longestTail(stateBytes));
        askedAt = isDue ? tail : askedAt;
        return isDue;
    }

    /** Whether a snapshot is worth its cost; not if another process has just made one. */
    static boolean isWorthASnapshot(Reading whole) {
        return weight(whole.changeBytes, whole.changes) > longestTail(whole.snapshotBytes) / 2;
    }

    private static long weight(long bytes, long rows) {
        return bytes + ROW_BYTES * rows;
    }

    /* The tail is relative to the state, so that snapshots cost a constant for each change. */
    private static long longestTail(long stateBytes) {
        return Math.max(MIN_TAIL_BYTES, stateBytes / 2);
    }

    long heap(long unconfirmedBytes) {
        return HEAP_OF_A_SPACE
                + HEAP_OF_AN_OBJECT * objects
                + HEAP_OF_A_BYTE * (stateBytes + tailBytes + unconfirmedBytes);
    }
}
