// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.Contents;
import org.crdt4j.sequence.Differences.Hunk;

/**
 * Traces the values of a changed copy of a list to the items of the original. A value that is missing in one place and new in another was
 * moved, and one that {@linkplain Rewordings resembles} a missing value in its place was set. Any other value is new.
 */
@InternalApi
public final class ItemSources {

    static final int NONE = -1;

    /* the number of unchanged items on each side of a change that show which words are common */
    private static final int NEIGHBOURS = 8;

    private final List<?> before;
    private final List<?> after;
    private final int[] sources;
    private final int[] replaced;
    private final BitSet changed = new BitSet();
    private final BitSet found = new BitSet();
    private final BitSet oneForOne = new BitSet();

    ItemSources(List<?> before, List<?> after) {
        this.before = before;
        this.after = after;
        sources = new int[after.size()];
        replaced = new int[after.size()];
        Arrays.fill(sources, NONE);
        Arrays.fill(replaced, NONE);
        List<Hunk> hunks = Differences.inPlace(before, after);
        hunks.forEach(hunk -> changed.set(hunk.from(), hunk.to()));
        findUnchanged(hunks);
        findMoved(hunks);
        hunks.forEach(this::findReworded);
        hunks.forEach(this::findReplaced);
    }

    /** Returns, for each value of a changed copy, the index of the item that it is, or a negative number if it is new. */
    public static int[] trace(List<?> before, List<?> after) {
        return new ItemSources(before, after).sources;
    }

    /** Returns the item that a value is, or {@link #NONE}. */
    int of(int value) {
        return sources[value];
    }

    /** Returns the missing item in whose place a new value is, or {@link #NONE}. */
    int replacedBy(int value) {
        return replaced[value];
    }

    /** Returns whether a new value is in a place where as many items are missing as values are new. */
    boolean isOneForOne(int value) {
        return oneForOne.get(value);
    }

    /** Returns whether an item was moved, set or removed. */
    boolean isChanged(int item) {
        return changed.get(item);
    }

    /** Returns whether no value is this item. */
    boolean isMissing(int item) {
        return changed.get(item) && !found.get(item);
    }

    /** Returns the largest set of values that are still in their original order. */
    BitSet inOrder() {
        return IncreasingSubsequence.longestIn(sources);
    }

    private void findUnchanged(List<Hunk> hunks) {
        int value = 0;
        int shift = 0;
        for (Hunk hunk : hunks) {
            for (; value < hunk.otherFrom(); value++) {
                sources[value] = value + shift;
            }
            value = hunk.otherTo();
            shift = hunk.to() - value;
        }
        for (; value < sources.length; value++) {
            sources[value] = value + shift;
        }
    }

    private void findMoved(List<Hunk> hunks) {
        Map<Object, Deque<Integer>> gone = new HashMap<>();
        changed.stream()
                .forEach(item -> gone.computeIfAbsent(Contents.keyOf(before.get(item)), value -> new ArrayDeque<>())
                        .add(item));
        for (Hunk hunk : hunks) {
            for (int value = hunk.otherFrom(); value < hunk.otherTo(); value++) {
                Deque<Integer> equal = gone.get(Contents.keyOf(after.get(value)));
                if (equal != null && !equal.isEmpty()) {
                    pair(value, equal.remove());
                }
            }
        }
    }

    private void findReworded(Hunk hunk) {
        int[] items = missingIn(hunk);
        int[] values = newIn(hunk);
        if (items.length == 0 || values.length == 0) {
            return;
        }
        List<Object> neighbours = new ArrayList<>();
        for (int item = Math.max(0, hunk.from() - NEIGHBOURS);
                item < Math.min(before.size(), hunk.to() + NEIGHBOURS);
                item++) {
            if (item < hunk.from() || item >= hunk.to() || !isMissing(item)) {
                neighbours.add(before.get(item));
            }
        }
        Rewordings.among(valuesAt(items, before), valuesAt(values, after), neighbours)
                .forEach((value, item) -> pair(values[value], items[item]));
    }

    private void findReplaced(Hunk hunk) {
        int[] items = missingIn(hunk);
        int[] values = newIn(hunk);
        for (int index = 0; index < Math.min(items.length, values.length); index++) {
            replaced[values[index]] = items[index];
            oneForOne.set(values[index], items.length == values.length);
        }
    }

    private void pair(int value, int item) {
        sources[value] = item;
        found.set(item);
    }

    private int[] missingIn(Hunk hunk) {
        return IntStream.range(hunk.from(), hunk.to()).filter(this::isMissing).toArray();
    }

    private int[] newIn(Hunk hunk) {
        return IntStream.range(hunk.otherFrom(), hunk.otherTo())
                .filter(value -> sources[value] == NONE)
                .toArray();
    }

    private static List<?> valuesAt(int[] indexes, List<?> list) {
        return Arrays.stream(indexes).mapToObj(list::get).toList();
    }
}
