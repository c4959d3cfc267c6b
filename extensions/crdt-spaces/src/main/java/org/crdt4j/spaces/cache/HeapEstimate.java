// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import org.crdt4j.platform.ObjectSizes;

/**
 * An upper bound for the heap of a space or a shard: what was last measured, and the most that the messages since can have added. Changes often
 * replace each other, so it is measured again when the bound has doubled. Not thread-safe.
 */
public final class HeapEstimate {

    /* what the measurement leaves out: the parts of a replica that do not grow, and those of this module */
    private static final long HEAP_OF_A_SPACE = ObjectSizes.scaled(5_500);

    /* A multimap of small numbers takes 35 bytes for an encoded one, most types about 12, and a long text 1. */
    private static final long MOST_HEAP_OF_A_BYTE = ObjectSizes.scaled(40);
    private static final long USUAL_HEAP_OF_A_BYTE = ObjectSizes.scaled(12);
    private static final long HEAP_OF_AN_UNCONFIRMED_BYTE = 3;
    /* In a small space the first change of each object dominates: 64 bytes for an encoded one in an operation-based text. */
    private static final long SMALL_BYTES = 1 << 10;
    private static final long MOST_HEAP_OF_A_FIRST_BYTE = ObjectSizes.scaled(80);
    private static final long HEAP_OF_AN_EMPTY_STATE = ObjectSizes.scaled(2_200);

    private static final long LEAST_GROWTH = 4 << 10;
    private static final long LOOSE = 8;
    private static final long LARGE_DIVISOR = 16;

    private long measured;
    private long measuredIndexes;
    private long growth;
    private long growthInMeasurements;
    private boolean hasKeptReads;

    /** Makes a guess before a space is decoded. */
    public void expect(long encodedBytes) {
        measured = USUAL_HEAP_OF_A_BYTE * encodedBytes;
    }

    /** Takes a bound in place of the first measurement, which takes much of the time to load a small space. Returns false for a larger one. */
    public boolean guess(long encodedBytes) {
        if (encodedBytes > SMALL_BYTES) {
            return false;
        }
        measured = HEAP_OF_AN_EMPTY_STATE;
        growth += MOST_HEAP_OF_A_FIRST_BYTE * encodedBytes;
        return true;
    }

    public void add(long messageBytes) {
        growth += MOST_HEAP_OF_A_BYTE * messageBytes;
    }

    /**
     * Returns the bound for a message if it is large beside both the last measurement and the memory for all spaces, and otherwise 0. Such a
     * message is worth a measurement of its own.
     */
    public long boundIfLarge(long messageBytes, long memory) {
        long bound = MOST_HEAP_OF_A_BYTE * messageBytes;
        return bound > Math.max(LEAST_GROWTH, Math.max(measured, memory) / LARGE_DIVISOR) ? bound : 0;
    }

    /** Adds the heap of records that reads have kept. */
    public void addKeptReads(long heapBytes) {
        growth += heapBytes;
        hasKeptReads = true;
    }

    /** Returns whether reads have kept records since the last call. */
    public boolean takeKeptReads() {
        boolean had = hasKeptReads;
        hasKeptReads = false;
        return had;
    }

    public long growth() {
        return growth;
    }

    /** Whether a measurement could halve the bound. Its cost is then a constant for each change. */
    public boolean hasDoubled() {
        return growth > Math.max(LEAST_GROWTH, measured);
    }

    /** Whether the bound says so little that it should be measured even while memory is plentiful. */
    public boolean isLoose() {
        return growth > LOOSE * (measured + 8 * LEAST_GROWTH);
    }

    /** Returns all growth so far, including the growth that measurements have replaced. It never decreases. */
    public long totalGrowth() {
        return growthInMeasurements + growth;
    }

    /**
     * Records a measurement that began at some {@linkplain #totalGrowth total growth}. Measurements can overlap, so this one is ignored if a
     * later one has been recorded already.
     */
    public void measured(long bytes, long totalGrowthBefore) {
        measured(bytes, 0, totalGrowthBefore);
    }

    /** Like the other form, with the bytes of the indexes of tables. They count for {@link #heap}, but not for {@link #dataBytes}. */
    public void measured(long bytes, long indexBytes, long totalGrowthBefore) {
        if (totalGrowthBefore >= growthInMeasurements) {
            measuredIndexes = indexBytes;
            measured = bytes + bytes / 8; // the measurement is off by up to a tenth
            growth = totalGrowth() - totalGrowthBefore;
            growthInMeasurements = totalGrowthBefore;
        }
    }

    /** Returns the most that the data can take, without the margins of {@link #heap}. It is the measurement itself if there is no growth. */
    public long dataBytes() {
        return measured - measured / 9 + growth;
    }

    public long heap(long unconfirmedBytes) {
        return HEAP_OF_A_SPACE + measured + measuredIndexes + growth + HEAP_OF_AN_UNCONFIRMED_BYTE * unconfirmedBytes;
    }
}
