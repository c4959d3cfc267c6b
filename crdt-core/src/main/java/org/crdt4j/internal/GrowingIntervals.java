// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;

/**
 * A set of positive numbers that grows in place: sorted, disjoint, non-adjacent closed intervals, as in {@link Intervals}. Adding above all
 * others and removing from the bottom take amortised O(1); adding in between moves everything above. Not thread-safe.
 */
public final class GrowingIntervals {

    /* The intervals are in bounds between `from` and `to`. An array that was received is never modified: the next change copies
     * it once. */

    private static final int ROOM = 4;

    private long[] bounds;
    private int from;
    private int to;
    private boolean shared;

    /**
     * Creates a set of the intervals of an array from a position on.
     *
     * @param set the intervals; the array must not be modified by anyone afterwards
     * @param start the position of the first interval
     */
    public GrowingIntervals(long[] set, int start) {
        bounds = set;
        from = start;
        to = set.length;
        shared = true;
    }

    /** Creates a set of one interval. */
    public GrowingIntervals(long low, long high) {
        bounds = new long[] {low, high, 0, 0};
        to = 2;
    }

    /** Returns whether the set is empty. */
    public boolean isEmpty() {
        return from == to;
    }

    /** Returns the highest number, 0 for the empty set. */
    public long max() {
        return from == to ? 0 : bounds[to - 1];
    }

    /** Returns whether all numbers from {@code low} to {@code high} are in the set. */
    public boolean containsAll(long low, long high) {
        int at = Intervals.firstEndingAtOrAfter(bounds, from, to, low);
        return at < to && bounds[at] <= low && bounds[at + 1] >= high;
    }

    /** Returns a number up to which either all numbers from {@code low} on are in the set, or none is; at most {@code high}. */
    public long alikeUntil(long low, long high) {
        return Intervals.alikeUntil(bounds, from, to, low, high);
    }

    /** Adds all numbers from {@code low} to {@code high}, and returns whether any is new. */
    public boolean add(long low, long high) {
        int first = Intervals.firstEndingAtOrAfter(bounds, from, to, low - 1);
        if (first < to && bounds[first] <= low && bounds[first + 1] >= high) {
            return false;
        }
        long touching = high == Long.MAX_VALUE ? high : high + 1;
        int last = first;
        long newLow = low;
        long newHigh = high;
        while (last < to && bounds[last] <= touching) {
            newLow = Math.min(newLow, bounds[last]);
            newHigh = Math.max(newHigh, bounds[last + 1]);
            last += 2;
        }
        int at = first - makeRoom(first, last);
        bounds[at] = newLow;
        bounds[at + 1] = newHigh;
        return true;
    }

    /* makes room for one interval in place of those from first to last, and returns by how much all positions have decreased */
    private int makeRoom(int first, int last) {
        int growth = 2 - (last - first);
        if (!shared && to + growth <= bounds.length) {
            System.arraycopy(bounds, last, bounds, last + growth, to - last);
            to += growth;
            return 0;
        }
        int moved = from;
        int size = to - from + growth;
        long[] larger = new long[size + (size >> 1) + ROOM];
        System.arraycopy(bounds, from, larger, 0, first - from);
        System.arraycopy(bounds, last, larger, first - from + 2, to - last);
        bounds = larger;
        from = 0;
        to = size;
        shared = false;
        return moved;
    }

    /**
     * Removes the intervals that continue a prefix.
     *
     * @param prefix the last number of the prefix, which is stored elsewhere
     * @return the end of the prefix together with the removed intervals
     */
    public long takeNextTo(long prefix) {
        long longer = prefix;
        while (from < to && bounds[from] - 1 <= longer) {
            longer = Math.max(longer, bounds[from + 1]);
            from += 2;
        }
        return longer;
    }

    /**
     * Returns the intervals after a prefix.
     *
     * @param prefix the last number of the prefix, which belongs to the set too; 0 if there is none
     * @return the intervals of both; the array does not change any more
     */
    public long[] after(long prefix) {
        if (prefix > 0) {
            long[] all = new long[to - from + 2];
            all[0] = 1;
            all[1] = prefix;
            System.arraycopy(bounds, from, all, 2, to - from);
            return all;
        }
        return shared && from == 0 && to == bounds.length ? bounds : Arrays.copyOfRange(bounds, from, to);
    }
}
