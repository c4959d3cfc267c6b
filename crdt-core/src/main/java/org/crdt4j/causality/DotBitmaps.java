// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Arrays;
import org.crdt4j.internal.Numbering;

/** The dots in the rows of a column as bitmaps: one bit for each event of a replica whose events are dense enough. */
final class DotBitmaps {

    /* The events of one replica are usually dense. Where they are not, there is no bitmap and no dot is found. */

    private static final int MAX_BITS_PER_ROW = 64;
    private static final long[] NO_BITS = {};

    private final Numbering<ReplicaId> dictionary;
    private final long[] least;
    private final long[][] bits;

    private DotBitmaps(Numbering<ReplicaId> dictionary, long[] least, long[][] bits) {
        this.dictionary = dictionary;
        this.least = least;
        this.bits = bits;
    }

    /** Creates an empty set of dots. */
    DotBitmaps() {
        this(new Numbering<>(), new long[0], new long[0][]);
    }

    static DotBitmaps of(DotColumn<?> column, int rows) {
        Numbering<ReplicaId> dictionary = column.dictionary();
        long[] least = new long[dictionary.size()];
        long[] greatest = new long[dictionary.size()];
        Arrays.fill(least, Long.MAX_VALUE);
        for (int row = 0; row < rows; row++) {
            long counter = column.counter(row);
            if (counter != 0) {
                int origin = column.origin(row);
                least[origin] = Math.min(least[origin], counter);
                greatest[origin] = Math.max(greatest[origin], counter);
            }
        }
        DotBitmaps live = new DotBitmaps(dictionary, least, bitmaps(least, greatest, rows));
        for (int row = 0; row < rows; row++) {
            long counter = column.counter(row);
            if (counter != 0) {
                live.add(column.origin(row), counter);
            }
        }
        return live;
    }

    /* all bitmaps together have at most MAX_BITS_PER_ROW bits for each row */
    private static long[][] bitmaps(long[] least, long[] greatest, int rows) {
        long left = (long) rows * MAX_BITS_PER_ROW;
        long[][] bits = new long[least.length][];
        for (int origin = 0; origin < bits.length; origin++) {
            long span = greatest[origin] - least[origin] + 1;
            boolean dense = greatest[origin] > 0 && span <= left;
            bits[origin] = dense ? new long[(int) ((span + Long.SIZE - 1) / Long.SIZE)] : NO_BITS;
            left -= dense ? span : 0;
        }
        return bits;
    }

    private void add(int origin, long counter) {
        long[] map = bits[origin];
        if (map.length > 0) {
            long bit = counter - least[origin];
            map[(int) (bit >>> 6)] |= 1L << bit;
        }
    }

    /** Returns whether a dot is in a bitmap. */
    boolean contains(int origin, long counter) {
        if (origin < 0) {
            return false;
        }
        long bit = counter - least[origin];
        long[] map = bits[origin];
        return bit >= 0 && (bit >>> 6) < map.length && (map[(int) (bit >>> 6)] & 1L << bit) != 0;
    }

    /** Returns the index here of each replica of another dictionary, -1 if it is unknown. */
    int[] numbersOf(Numbering<ReplicaId> other) {
        int[] numbers = new int[other.size()];
        for (int number = 0; number < numbers.length; number++) {
            numbers[number] = dictionary.find(other.get(number));
        }
        return numbers;
    }
}
