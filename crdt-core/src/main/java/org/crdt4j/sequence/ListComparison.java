// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Compares the elements of two lists by their contents. A search for a few differences visits each element about once, and needs no table.
 * A longer one gets a number for each distinct element, so that no large element is compared often. Not thread-safe.
 */
final class ListComparison implements Differences.Comparison {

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
