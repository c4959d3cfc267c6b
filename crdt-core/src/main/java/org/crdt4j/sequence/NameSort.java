// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;

/** Sorts the names of elements in linear time. It is a radix sort that skips the bytes in which all names agree, which are most of them. */
final class NameSort {

    /** Up to so many names are sorted by insertion, which needs no table of counts. */
    private static final int FEW = 32;

    private static final int DIGITS = 1 << Byte.SIZE;

    private NameSort() {}

    /** Returns the indexes of some names, in the unsigned order of the names. Equal names keep their order. */
    static int[] indexesOf(long[] names) {
        int[] sorted = new int[names.length];
        long differing = 0;
        for (int index = 0; index < names.length; index++) {
            sorted[index] = index;
            differing |= names[index] ^ names[0];
        }
        if (names.length <= FEW) {
            sortByInsertion(names, sorted);
            return sorted;
        }
        int[] spare = new int[names.length];
        int[] starts = new int[DIGITS + 1];
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if (digit(differing, shift) != 0) {
                distribute(names, shift, sorted, spare, starts);
                int[] previous = sorted;
                sorted = spare;
                spare = previous;
            }
        }
        return sorted;
    }

    private static void distribute(long[] names, int shift, int[] from, int[] to, int[] starts) {
        Arrays.fill(starts, 0);
        for (long name : names) {
            starts[digit(name, shift) + 1]++;
        }
        for (int digit = 1; digit < DIGITS; digit++) {
            starts[digit] += starts[digit - 1];
        }
        for (int index : from) {
            to[starts[digit(names[index], shift)]++] = index;
        }
    }

    private static int digit(long name, int shift) {
        return (int) (name >>> shift) & (DIGITS - 1);
    }

    private static void sortByInsertion(long[] names, int[] sorted) {
        for (int index = 1; index < names.length; index++) {
            int at = index;
            while (at > 0 && Long.compareUnsigned(names[sorted[at - 1]], names[index]) > 0) {
                sorted[at] = sorted[at - 1];
                at--;
            }
            sorted[at] = index;
        }
    }
}
