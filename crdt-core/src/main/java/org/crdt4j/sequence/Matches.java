// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Finds places at which two very different sequences match, in O(n log n), as patience diff does: a window of elements that occurs once in
 * each is taken to be the same. If there is no such window, repeated ones are paired in their order.
 */
final class Matches {

    /** The index of an element in both sequences. */
    record Match(int index, int otherIndex) {}

    private static final int MIX = 0x9E3779B1;

    private Matches() {}

    /** Returns matches within a range, ascending in both sequences. */
    static List<Match> in(int[] one, int[] other, Differences.Hunk range, int window) {
        long[] mine = windows(one, range.from(), range.to(), window);
        long[] theirs = windows(other, range.otherFrom(), range.otherTo(), window);
        List<Match> pairs = pair(mine, theirs, true);
        pairs = pairs.isEmpty() ? pair(mine, theirs, false) : pairs;
        pairs.removeIf(match -> one[match.index] != other[match.otherIndex]); // a collision of hashes
        return ascending(pairs);
    }

    /** Returns matches of the elements that occur once in each sequence, ascending in both. */
    static List<Match> ofUnique(int[] one, int[] other) {
        return ascending(pair(windows(one, 0, one.length, 1), windows(other, 0, other.length, 1), true));
    }

    private static List<Match> ascending(List<Match> pairs) {
        pairs.sort(Comparator.comparingInt(Match::index));
        int[] otherIndexes = pairs.stream().mapToInt(Match::otherIndex).toArray();
        return IncreasingSubsequence.longestIn(otherIndexes).stream()
                .boxed()
                .map(pairs::get)
                .toList();
    }

    /* Returns the hash of each window in the upper half and its index in the lower, sorted. */
    private static long[] windows(int[] elements, int from, int to, int window) {
        long[] windows = new long[Math.max(0, to - from - window + 1)];
        for (int start = 0; start < windows.length; start++) {
            int hash = 0;
            for (int index = from + start; index < from + start + window; index++) {
                hash = hash * MIX + elements[index];
            }
            windows[start] = (long) hash << Integer.SIZE | (from + start);
        }
        Arrays.sort(windows);
        return windows;
    }

    private static List<Match> pair(long[] mine, long[] theirs, boolean onlyUnique) {
        List<Match> pairs = new ArrayList<>();
        int at = 0;
        int otherAt = 0;
        while (at < mine.length && otherAt < theirs.length) {
            int order = Integer.compare(hash(mine[at]), hash(theirs[otherAt]));
            if (order == 0 && (!onlyUnique || (isUnique(mine, at) && isUnique(theirs, otherAt)))) {
                pairs.add(new Match((int) mine[at], (int) theirs[otherAt]));
            }
            at += order <= 0 ? 1 : 0;
            otherAt += order >= 0 ? 1 : 0;
        }
        return pairs;
    }

    private static boolean isUnique(long[] windows, int at) {
        return (at == 0 || hash(windows[at - 1]) != hash(windows[at]))
                && (at + 1 == windows.length || hash(windows[at + 1]) != hash(windows[at]));
    }

    private static int hash(long window) {
        return (int) (window >> Integer.SIZE);
    }
}
