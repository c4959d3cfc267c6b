// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

/** Counts what a log has after its snapshot, and says when another one is due. Not thread-safe. */
public final class LogTail {

    /* Reading a row costs as much as this many bytes. */
    private static final long ROW_BYTES = 64;
    private static final long LEAST_BYTES = 16 << 10;

    private long snapshotBytes;
    private long weight;

    /* A snapshot that could not be made is tried again when the tail has doubled. */
    private long askedAt;

    public void add(LogRead reading) {
        if (reading.hasSnapshot) {
            replaced(weight, reading.snapshotBytes);
        }
        weight += weightOf(reading);
    }

    public void addRows(int rows, long bytes) {
        weight += bytes + rows * ROW_BYTES;
    }

    public long weight() {
        return weight;
    }

    /** Returns about the size of the whole log. */
    public long logBytes() {
        return snapshotBytes + weight;
    }

    /** Records a snapshot that was begun when the tail had some weight. */
    public void replaced(long weightBefore, long bytes) {
        snapshotBytes = bytes;
        weight = Math.max(0, weight - weightBefore);
        askedAt = 0;
    }

    /** Lets {@link #takeDue} return true again, after a snapshot was put off. */
    public void askAgain() {
        askedAt = 0;
    }

    /** Returns true once when the tail has become long. */
    public boolean takeDue() {
        boolean isDue = weight > Math.max(2 * askedAt, longest(snapshotBytes));
        askedAt = isDue ? weight : askedAt;
        return isDue;
    }

    /** Whether a snapshot is worth its cost; not if another process has just made one. */
    public static boolean isWorthASnapshot(LogRead whole) {
        return weightOf(whole) > longest(whole.snapshotBytes) / 2;
    }

    private static long weightOf(LogRead reading) {
        return reading.changeBytes + ROW_BYTES * reading.changes;
    }

    /* relative to the state, so that snapshots cost a constant for each change */
    private static long longest(long snapshotBytes) {
        return Math.max(LEAST_BYTES, snapshotBytes / 2);
    }
}
