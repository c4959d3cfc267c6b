// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Computes the difference between two sequences.
 *
 * <p>Myers, "An O(ND) Difference Algorithm and Its Variations", 1986.
 */
final class Differences {

    /* The search takes the square of the number of differences, so it stops at MAX. The range is then divided at places where both
     * sequences match, and the parts are compared separately, at most DEPTH times. */

    private static final int MAX = 1_000;
    private static final int DEPTH = 4;

    /** A range of the first sequence, and the range that replaces it in the second. */
    record Hunk(int from, int to, int otherFrom, int otherTo) {

        /** Returns whether this only inserts or only removes. */
        boolean isOneSided() {
            return from == to || otherFrom == otherTo;
        }
    }

    /** Compares the elements of two sequences. */
    interface Comparison {

        boolean areSame(int index, int otherIndex);

        /** Returns places at which a range with too many differences can be divided. */
        List<Matches.Match> matchesIn(Hunk range);
    }

    /** Two sequences of numbers; {@code window} is how many equal ones in a row are unlikely to be a coincidence. */
    static final class Numbers implements Comparison {

        private final int[] one;
        private final int[] other;
        private final int window;

        Numbers(int[] one, int[] other, int window) {
            this.one = one;
            this.other = other;
            this.window = window;
        }

        @Override
        public boolean areSame(int index, int otherIndex) {
            return one[index] == other[otherIndex];
        }

        @Override
        public List<Matches.Match> matchesIn(Hunk range) {
            return Matches.in(one, other, range, window);
        }
    }

    private final Comparison elements;
    private final List<Hunk> hunks = new ArrayList<>();

    private Differences(Comparison elements) {
        this.elements = elements;
    }

    /** Returns the ranges in which two lists differ, ascending and not adjacent. */
    static List<Hunk> between(List<?> one, List<?> other) {
        return in(new Hunk(0, one.size(), 0, other.size()), new ListComparison(one, other));
    }

    /** The same for lists with equal items, where many differences are equally short: prefers the one that keeps items at their indexes. */
    static List<Hunk> inPlace(List<?> one, List<?> other) {
        Comparison elements = new ListComparison(one, other);
        List<Hunk> shortest = in(new Hunk(0, one.size(), 0, other.size()), elements);
        List<Hunk> byIndex = shortest.isEmpty() ? shortest : byIndex(one.size(), other.size(), elements);
        return removedBy(byIndex) <= removedBy(shortest) ? byIndex : shortest;
    }

    private static List<Hunk> byIndex(int length, int otherLength, Comparison elements) {
        List<Hunk> hunks = new ArrayList<>();
        int from = 0;
        for (int index = 0; index < Math.min(length, otherLength); index++) {
            if (elements.areSame(index, index)) {
                if (from < index) {
                    hunks.add(new Hunk(from, index, from, index));
                }
                from = index + 1;
            }
        }
        if (from < Math.max(length, otherLength)) {
            hunks.add(new Hunk(from, length, from, otherLength));
        }
        return hunks;
    }

    private static int removedBy(List<Hunk> hunks) {
        return hunks.stream().mapToInt(hunk -> hunk.to - hunk.from).sum();
    }

    /** The same for {@link Numbers}. */
    static List<Hunk> between(int[] one, int[] other, int window) {
        return in(new Hunk(0, one.length, 0, other.length), new Numbers(one, other, window));
    }

    private static List<Hunk> in(Hunk whole, Comparison elements) {
        Differences differences = new Differences(elements);
        differences.compare(whole, DEPTH);
        return differences.joined();
    }

    private void compare(Hunk whole, int depth) {
        Hunk range = trimmed(whole);
        if (range.isOneSided()) {
            add(range);
            return;
        }
        List<Hunk> steps = search(range);
        if (!steps.isEmpty()) {
            steps.forEach(this::add);
            return;
        }
        List<Matches.Match> matches = depth == 0 ? List.of() : elements.matchesIn(range);
        if (matches.isEmpty()) {
            add(range);
            return;
        }
        int from = range.from;
        int otherFrom = range.otherFrom;
        for (Matches.Match match : matches) {
            compare(new Hunk(from, match.index(), otherFrom, match.otherIndex()), depth - 1);
            from = match.index() + 1;
            otherFrom = match.otherIndex() + 1;
        }
        compare(new Hunk(from, range.to, otherFrom, range.otherTo), depth - 1);
    }

    private Hunk trimmed(Hunk range) {
        int least = Math.min(range.to - range.from, range.otherTo - range.otherFrom);
        int start = 0;
        while (start < least && elements.areSame(range.from + start, range.otherFrom + start)) {
            start++;
        }
        int end = 0;
        while (end < least - start && elements.areSame(range.to - 1 - end, range.otherTo - 1 - end)) {
            end++;
        }
        return new Hunk(range.from + start, range.to - end, range.otherFrom + start, range.otherTo - end);
    }

    private void add(Hunk hunk) {
        if (hunk.from < hunk.to || hunk.otherFrom < hunk.otherTo) {
            hunks.add(hunk);
        }
    }

    /* Returns a hunk for each inserted or removed element; nothing if there are too many. For each number of differences and each diagonal,
     * it remembers only one bit: whether an insert has led there. */
    private List<Hunk> search(Hunk range) {
        BitSet inserts = new BitSet();
        int most = (int) Math.min(MAX, (long) range.to - range.from + range.otherTo - range.otherFrom);
        int[] furthest = new int[2 * most + 3];
        int middle = most + 1;
        int shift = range.otherFrom - range.from;
        furthest[middle + 1] = range.from;
        for (int count = 0; count <= most; count++) {
            for (int diagonal = -count; diagonal <= count; diagonal += 2) {
                int at = middle + diagonal;
                boolean isInsert = diagonal == -count || (diagonal != count && furthest[at - 1] < furthest[at + 1]);
                if (isInsert) {
                    inserts.set(bitOf(count, diagonal));
                }
                int x = isInsert ? furthest[at + 1] : furthest[at - 1] + 1;
                furthest[at] = x + commonLength(range, x, x - diagonal + shift);
                if (furthest[at] >= range.to && furthest[at] - diagonal + shift >= range.otherTo) {
                    return stepsOf(range, pathTo(count, diagonal, inserts));
                }
            }
        }
        return List.of();
    }

    private static int bitOf(int count, int diagonal) {
        return (count * (count + 1) + count + diagonal) / 2;
    }

    private int commonLength(Hunk range, int x, int y) {
        int most = Math.min(range.to - x, range.otherTo - y);
        int length = 0;
        while (length < most && elements.areSame(x + length, y + length)) {
            length++;
        }
        return length;
    }

    /* Follows the search backwards, and returns for each difference whether it is an insert. */
    private static boolean[] pathTo(int differences, int lastDiagonal, BitSet inserts) {
        boolean[] path = new boolean[differences];
        int diagonal = lastDiagonal;
        for (int count = differences; count > 0; count--) {
            path[count - 1] = inserts.get(bitOf(count, diagonal));
            diagonal += path[count - 1] ? 1 : -1;
        }
        return path;
    }

    /* The path misses the end, and gives nothing, only if the equals and hashCode of some elements disagree. */
    private List<Hunk> stepsOf(Hunk range, boolean[] path) {
        List<Hunk> steps = new ArrayList<>(path.length);
        int x = range.from;
        int y = range.otherFrom;
        for (boolean isInsert : path) {
            Hunk step = isInsert ? new Hunk(x, x, y, y + 1) : new Hunk(x, x + 1, y, y);
            steps.add(step);
            int length = commonLength(range, step.to, step.otherTo);
            x = step.to + length;
            y = step.otherTo + length;
        }
        return x == range.to && y == range.otherTo ? steps : List.of();
    }

    /* Joins hunks that are adjacent, or become so if the later one is moved left. Without this, the elements that follow a long insert would
     * be matched with equal ones inside it. */
    private List<Hunk> joined() {
        List<Hunk> joined = new ArrayList<>();
        for (Hunk hunk : hunks) {
            Hunk last = joined.isEmpty() ? null : joined.get(joined.size() - 1);
            if (last != null && last.to == hunk.from) {
                joined.set(joined.size() - 1, new Hunk(last.from, hunk.to, last.otherFrom, hunk.otherTo));
            } else {
                joined.add(hunk);
            }
        }
        List<Hunk> descending = new ArrayList<>();
        for (int index = joined.size() - 1; index >= 0; index--) {
            Hunk hunk = joined.get(index);
            Hunk next = descending.isEmpty() ? null : descending.get(descending.size() - 1);
            int gap = next == null ? 0 : next.from - hunk.to;
            if (next != null && canMoveLeft(next, gap)) {
                descending.set(
                        descending.size() - 1, new Hunk(hunk.from, next.to - gap, hunk.otherFrom, next.otherTo - gap));
            } else {
                descending.add(hunk);
            }
        }
        Collections.reverse(descending);
        return descending;
    }

    private boolean canMoveLeft(Hunk hunk, int by) {
        boolean isSame = hunk.isOneSided();
        for (int back = 1; isSame && back <= by; back++) {
            isSame = elements.areSame(hunk.to - back, hunk.otherTo - back);
        }
        return isSame;
    }

    /**
     * Compares the elements of two lists by their contents. A search for a few differences visits each element about once, and needs no table.
     * A longer one gets a number for each distinct element, so that no large element is compared often. Not thread-safe.
     */
    private static final class ListComparison implements Differences.Comparison {

        private static final int DIRECT_COMPARISONS_PER_ELEMENT = 4;

        private final List<?> one;
        private final List<?> other;
        private long directComparisonsLeft;
        private Differences.@Nullable Numbers numbers;

        ListComparison(List<?> one, List<?> other) {
            this.one = one instanceof RandomAccess ? one : new ArrayList<>(one);
            this.other = other instanceof RandomAccess ? other : new ArrayList<>(other);
            directComparisonsLeft = DIRECT_COMPARISONS_PER_ELEMENT * ((long) one.size() + other.size());
        }

        @Override
        public boolean areSame(int index, int otherIndex) {
            return directComparisonsLeft-- > 0
                    ? Contents.areExactlySame(one.get(index), other.get(otherIndex))
                    : numbers().areSame(index, otherIndex);
        }

        @Override
        public List<Matches.Match> matchesIn(Differences.Hunk range) {
            return numbers().matchesIn(range);
        }

        private Differences.Numbers numbers() {
            if (numbers == null) {
                Map<Object, Integer> known = new HashMap<>();
                numbers = new Differences.Numbers(numbered(one, known), numbered(other, known), 1);
                directComparisonsLeft = 0;
            }
            return numbers;
        }

        private static int[] numbered(List<?> elements, Map<Object, Integer> known) {
            return elements.stream()
                    .mapToInt(element -> known.computeIfAbsent(Contents.keyOf(element), _ -> known.size()))
                    .toArray();
        }
    }
}
