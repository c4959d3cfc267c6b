// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.subject;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The history of two copies that differ by 1.5 %.
 *
 * @param common the keys that both begin with
 * @param mine the keys that only the first copy adds
 * @param theirs the keys that only the second copy adds
 * @param changed the common keys that the second copy changes
 */
public record Divergence(List<String> common, List<String> mine, List<String> theirs, List<String> changed) {

    private static final int KEYS_PER_CHANGE = 200;

    /** Returns the history for a number of common keys. */
    public static Divergence of(int size) {
        int changes = size / KEYS_PER_CHANGE;
        List<String> common = List.of(Elements.base(size));
        List<String> added = List.of(Elements.extra(2 * changes));
        List<String> changed = IntStream.range(0, changes)
                .mapToObj(index -> common.get(index * KEYS_PER_CHANGE))
                .toList();
        return new Divergence(common, added.subList(0, changes), added.subList(changes, 2 * changes), changed);
    }

    /** Returns the number of all keys. */
    public int count() {
        return common.size() + mine.size() + theirs.size();
    }

    /** Fills an empty collection as the first copy, and returns the second one. */
    public <T> T play(T first, UnaryOperator<T> fork, BiConsumer<T, String> add, BiConsumer<T, String> change) {
        common.forEach(key -> add.accept(first, key));
        T second = fork.apply(first);
        mine.forEach(key -> add.accept(first, key));
        theirs.forEach(key -> add.accept(second, key));
        changed.forEach(key -> change.accept(second, key));
        return second;
    }
}
