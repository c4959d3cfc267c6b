// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the items of two lists that are the same apart from the traces of looking at them. Items are paired from both ends, and in order
 * between them. Getters run only for the items that have no exact copy in the other list. For one pair of lists.
 */
public final class Counterparts {

    /** Stands for the index of a counterpart that does not exist. */
    public static final int NONE = -1;

    private final List<?> earlier;
    private final List<?> later;
    private final Edits edits;
    private final int depth;
    private final int[] origins;

    private Counterparts(Collection<?> earlier, Collection<?> later, Edits edits, int depth) {
        this.earlier = new ArrayList<>(earlier);
        this.later = new ArrayList<>(later);
        this.edits = edits;
        this.depth = depth;
        origins = new int[this.later.size()];
    }

    /** Returns the index of the counterpart in an earlier list for each item of a later one, or {@link #NONE}. */
    public static int[] indexesIn(List<?> earlier, List<?> later, Edits edits) {
        return new Counterparts(earlier, later, edits, 0).find();
    }

    /** Returns the later items, with its counterpart in the place of each that differs from it only by the traces of looking. */
    public static <T> List<T> aligned(Collection<? extends T> earlier, Collection<? extends T> later, Edits edits) {
        List<T> items = new ArrayList<>(later);
        if (items.stream().allMatch(item -> item == null || Mutability.of(item) == Mutability.IMMUTABLE)) {
            return items;
        }
        List<T> sources = new ArrayList<>(earlier);
        int[] origins = indexesIn(sources, items, edits);
        for (int index = 0; index < origins.length; index++) {
            if (origins[index] != NONE && !Contents.areExactlySame(sources.get(origins[index]), items.get(index))) {
                items.set(index, sources.get(origins[index]));
            }
        }
        return items;
    }

    /** Returns whether each element of a set has a counterpart in another. */
    static boolean existForAll(Collection<?> earlier, Collection<?> later, Edits edits, int depth) {
        Counterparts sets = new Counterparts(earlier, later, edits, depth);
        sets.pairBetween(0, sets.earlier.size(), sets.later.size());
        return Arrays.stream(sets.origins).noneMatch(origin -> origin == NONE);
    }

    private int[] find() {
        int start = 0;
        int end = later.size();
        int earlierEnd = earlier.size();
        for (; start < end && start < earlierEnd && areSame(start, start); start++) {
            origins[start] = start;
        }
        while (start < end && start < earlierEnd && areSame(earlierEnd - 1, end - 1)) {
            origins[--end] = --earlierEnd;
        }
        pairBetween(start, earlierEnd, end);
        return origins;
    }

    private void pairBetween(int start, int earlierEnd, int end) {
        Map<Object, Queue<Integer>> unpaired = new HashMap<>();
        for (int index = start; index < earlierEnd; index++) {
            unpaired.computeIfAbsent(Contents.keyOf(earlier.get(index), depth), none -> new ArrayDeque<>(1))
                    .add(index);
        }
        List<Integer> added = new ArrayList<>();
        for (int index = start; index < end; index++) {
            Queue<Integer> equal = unpaired.get(Contents.keyOf(later.get(index), depth));
            origins[index] = equal == null || equal.isEmpty() ? NONE : equal.remove();
            if (origins[index] == NONE) {
                added.add(index);
            }
        }
        pairRest(unpaired.values().stream().flatMap(Queue::stream).sorted().toList(), added);
    }

    /* Two counterparts differ only in fields that the getters of one of them fill, so a hash without those fields finds them. */
    private void pairRest(List<Integer> missing, List<Integer> added) {
        if (missing.isEmpty() || added.isEmpty()) {
            return;
        }
        Set<Field> filled = new HashSet<>();
        missing.forEach(index -> addFilledFields(earlier.get(index), filled));
        added.forEach(index -> addFilledFields(later.get(index), filled));
        if (filled.isEmpty() && depth > 0) {
            return; // nested sets would be compared once more at each level
        }
        Map<Integer, Queue<Integer>> byHash = new HashMap<>();
        for (int index : missing) {
            byHash.computeIfAbsent(Contents.hashWithout(filled, earlier.get(index), edits), none -> new ArrayDeque<>(1))
                    .add(index);
        }
        for (int index : added) {
            Queue<Integer> similar = byHash.get(Contents.hashWithout(filled, later.get(index), edits));
            if (similar != null) {
                origins[index] = takeCounterpart(index, similar.iterator());
            }
        }
    }

    private int takeCounterpart(int index, Iterator<Integer> candidates) {
        while (candidates.hasNext()) {
            int candidate = candidates.next();
            if (areSame(candidate, index)) {
                candidates.remove();
                return candidate;
            }
        }
        return NONE;
    }

    private void addFilledFields(@Nullable Object item, Set<Field> filled) {
        Pieces.forEach(
                item,
                piece -> {
                    InstanceFields fields = Contents.fieldsOfBean(piece);
                    if (fields != null) {
                        filled.addAll(Getters.changedAmong(fields.stored(), piece, edits.classes));
                    }
                },
                0);
    }

    private boolean areSame(int earlierIndex, int laterIndex) {
        return Contents.areSame(earlier.get(earlierIndex), later.get(laterIndex), depth, edits);
    }
}
