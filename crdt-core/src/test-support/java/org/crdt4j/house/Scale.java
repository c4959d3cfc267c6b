// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.house;

import java.util.stream.LongStream;

/** How often tests repeat what is random: {@code -Dcrdt4j.scale=10} repeats it ten times as often as a full build. A plain build and the gate have 0.1. */
public final class Scale {

    private static final double SCALE = Double.parseDouble(System.getProperty("crdt4j.scale", "1"));

    private Scale() {}

    /**
     * Returns the seeds of a random test that has so many in a full build. They count from 0, or from {@code -Dcrdt4j.firstSeed}. With
     * {@code -Dcrdt4j.seed}, there is only that seed.
     */
    public static long[] seeds(int count) {
        return seeds(of(count), count);
    }

    /** Returns the seeds of a costly random test, which has only {@code quick} of them in a plain build and in the gate. */
    public static long[] seeds(int quick, int count) {
        long first = Long.getLong("crdt4j.seed", Long.getLong("crdt4j.firstSeed", 0));
        return LongStream.range(first, first + (isReplay() ? 1 : of(quick, count)))
                .toArray();
    }

    /** Returns whether this is a full build or a longer run, in which tests take all their cases and their full sizes. */
    public static boolean isFull() {
        return SCALE >= 1;
    }

    /** Returns whether a single seed is repeated, so that a test cannot expect every kind of event to occur. */
    public static boolean isReplay() {
        return Long.getLong("crdt4j.seed") != null;
    }

    /** How often to repeat now what a full build repeats so often; at least once. */
    public static int of(int repetitions) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, Math.round(repetitions * SCALE)));
    }

    /** Returns {@code quick} in a plain build and in the gate, and otherwise the same as {@link #of(int)}. */
    public static int of(int quick, int repetitions) {
        return isFull() ? of(repetitions) : quick;
    }

    /** How large to make now what is so large in a full build; at most ten times as large, as memory has an end. */
    public static int size(int size) {
        return Math.min(of(size), 10 * size);
    }
}
