// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import org.crdt4j.platform.ArrayComparison;

/**
 * Sets of positive numbers as sorted, disjoint, non-adjacent closed intervals: {@code {low, high, low, high, ...}}. The arrays are treated
 * as immutable: each operation returns a new array, or the given one if nothing changed.
 */
public final class Intervals {

    /** The empty set. */
    public static final long[] EMPTY = {};

    private Intervals() {}

    /** Returns whether a number is in the set. */
    public static boolean contains(long[] set, long number) {
        int at = firstEndingAtOrAfter(set, number);
        return at < set.length && set[at] <= number;
    }

    private static int firstEndingAtOrAfter(long[] set, long number) {
        return firstEndingAtOrAfter(set, 0, set.length, number);
    }

    /* returns the position of the first interval in a part of an array whose high is at least the number, or the end of the part */
    static int firstEndingAtOrAfter(long[] bounds, int from, int to, long number) {
        int low = 0;
        int high = (to - from) / 2;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bounds[from + 2 * middle + 1] < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return from + 2 * low;
    }

    /** Returns the union of two sets. */
    public static long[] union(long[] set, long[] other) {
        if (set.length == 0 || other.length == 0) {
            return set.length == 0 ? other : set;
        }
        long[] merged = new long[set.length + other.length];
        int size = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < set.length || theirs < other.length) {
            boolean takeMine = theirs == other.length || (mine < set.length && set[mine] <= other[theirs]);
            long low = takeMine ? set[mine] : other[theirs];
            long high = takeMine ? set[mine + 1] : other[theirs + 1];
            mine += takeMine ? 2 : 0;
            theirs += takeMine ? 0 : 2;
            if (size > 0 && low - 1 <= merged[size - 1]) {
                merged[size - 1] = Math.max(merged[size - 1], high);
            } else {
                merged[size++] = low;
                merged[size++] = high;
            }
        }
        return size == set.length && ArrayComparison.equals(merged, 0, size, set, 0, size)
                ? set
                : Arrays.copyOf(merged, size);
    }

    /** Returns the numbers of the set that are not in the other one. */
    public static long[] minus(long[] set, long[] other) {
        if (set.length == 0 || other.length == 0) {
            return set;
        }
        long[] result = new long[set.length + other.length];
        int size = 0;
        int at = 0;
        for (int index = 0; index < set.length; index += 2) {
            long low = set[index];
            long high = set[index + 1];
            while (at < other.length && other[at + 1] < low) {
                at += 2;
            }
            int cut = at;
            boolean left = true;
            while (cut < other.length && other[cut] <= high) {
                if (other[cut] > low) {
                    result[size++] = low;
                    result[size++] = other[cut] - 1;
                }
                if (other[cut + 1] >= high) {
                    left = false;
                    break;
                }
                low = other[cut + 1] + 1;
                cut += 2;
            }
            if (left) {
                result[size++] = low;
                result[size++] = high;
            }
        }
        return Arrays.copyOf(result, size);
    }

    /** Returns whether the set contains the other one. */
    public static boolean containsAll(long[] set, long[] other) {
        for (int index = 0; index < other.length; index += 2) {
            int at = firstEndingAtOrAfter(set, other[index]);
            if (at == set.length || set[at] > other[index] || set[at + 1] < other[index + 1]) {
                return false;
            }
        }
        return true;
    }

    /** Returns a number up to which either all numbers from {@code low} on are in the set, or none is; at most {@code high}. */
    public static long alikeUntil(long[] set, long low, long high) {
        return alikeUntil(set, 0, set.length, low, high);
    }

    static long alikeUntil(long[] bounds, int from, int to, long low, long high) {
        int at = firstEndingAtOrAfter(bounds, from, to, low);
        return at == to ? high : Math.min(high, bounds[at] <= low ? bounds[at + 1] : bounds[at] - 1);
    }

    /** Returns the highest number, 0 for the empty set. */
    public static long max(long[] set) {
        return set.length == 0 ? 0 : set[set.length - 1];
    }

    /** Returns the highest number up to which all numbers from 1 are in the set. */
    public static long prefix(long[] set) {
        return set.length > 0 && set[0] == 1 ? set[1] : 0;
    }

    /** Returns the number of elements, {@link Long#MAX_VALUE} if it does not fit. */
    public static long count(long[] set) {
        long count = 0;
        for (int index = 0; index < set.length; index += 2) {
            long length = set[index + 1] - set[index] + 1;
            count = count + length < 0 ? Long.MAX_VALUE : count + length;
        }
        return count;
    }
}
