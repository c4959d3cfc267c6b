// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.Collisions;
import org.crdt4j.internal.ImmutableValues;
import org.crdt4j.internal.Mutability;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys that were distinct when they were written, and are equal now because their class has got an {@code equals}. They merge as if
 * different replicas had written them concurrently. A repeated key that consists only of simple values, such as strings and numbers, is damage, or
 * was changed after it was stored.
 */
final class RepeatedKeys {

    private record Row<K, S>(K key, S store) {}

    private RepeatedKeys() {}

    /**
     * Passes on keys to a hash table, and refuses them if too many distinct ones have the same hash code.
     *
     * @param damage describes the repetition of a key that no release writes twice
     * @param add returns whether the key is new to the table
     */
    static <K> void forEach(List<K> keys, String damage, Predicate<K> add) {
        Map<Integer, List<K>> byHash = mayCollide(keys) ? new HashMap<>() : null;
        for (K key : keys) {
            boolean isNew = add.test(key);
            if (!isNew && isSimple(key)) {
                throw WireInput.corrupt(damage);
            } else if (isNew && byHash != null) {
                List<K> colliding = byHash.computeIfAbsent(key.hashCode(), hash -> new ArrayList<>(1));
                colliding.add(key);
                if (Integer.bitCount(colliding.size()) == 1) { // so the checks take linear time in all
                    Collisions.check(colliding);
                }
            }
        }
        if (byHash != null) {
            Collisions.check(byHash.values().stream().flatMap(List::stream).toList());
        }
    }

    /* Whether no part of a value can ever have been compared by identity. */
    private static boolean isSimple(@Nullable Object value) {
        if (value == null || Mutability.of(value) == Mutability.IMMUTABLE) {
            return true;
        } else if (value instanceof List<?> || value instanceof Set<?>) {
            return ((Collection<?>) value).stream().allMatch(RepeatedKeys::isSimple);
        } else if (value instanceof Map<?, ?> map) {
            return isSimple(map.keySet()) && map.values().stream().allMatch(RepeatedKeys::isSimple);
        }
        return RecordType.isRecord(value.getClass())
                && ImmutableValues.KEYS.include(value) // a record with a custom codec need not be accessible
                && RecordType.of(value.getClass()).parts().stream().allMatch(part -> isSimple(part.valueIn(value)));
    }

    private static boolean mayCollide(List<?> keys) {
        try {
            Collisions.check(keys);
            return false;
        } catch (LimitExceededException unlessRepeated) {
            return true;
        }
    }

    /** Returns a map with one row for all equal keys. */
    static <K, S extends DotStore<S>> DotMap<K, S> merged(List<K> keys, List<S> stores, boolean partial) {
        Map<K, List<Row<K, S>>> groups = new LinkedHashMap<>();
        Iterator<S> each = stores.iterator();
        forEach(keys, "a key is repeated in a map", key -> {
            List<Row<K, S>> rows = groups.computeIfAbsent(key, first -> new ArrayList<>(1));
            rows.add(new Row<>(key, each.next()));
            return rows.size() == 1;
        });
        return DotMap.of(
                groups.values().stream().map(RepeatedKeys::keyOf).toList(),
                groups.values().stream().map(RepeatedKeys::joined).toList(),
                partial);
    }

    /* As after a join of their deltas, a set has the element that came with the greatest dot. */
    private static <K, S extends DotStore<S>> K keyOf(List<Row<K, S>> rows) {
        return rows.stream()
                .filter(row -> row.store instanceof DotSet adds && !adds.isEmpty())
                .max(Comparator.comparing(row -> Collections.max(((DotSet) row.store).dots())))
                .orElse(rows.get(0))
                .key;
    }

    /* Joins by halves, since there can be very many rows. A counter has only one total for each replica, so it would drop the other. */
    private static <K, S extends DotStore<S>> S joined(List<Row<K, S>> rows) {
        if (rows.size() == 1) {
            return rows.get(0).store;
        }
        S one = joined(rows.subList(0, rows.size() / 2));
        S other = joined(rows.subList(rows.size() / 2, rows.size()));
        S both = one.join(other, new JoinScope(DotCover.NONE, DotCover.NONE, null));
        if (!CausalContext.of(both).covers(CausalContext.of(one).join(CausalContext.of(other)))) {
            throw WireInput.corrupt("two keys of " + rows.get(0).key.getClass().getName()
                    + " are equal, and their counts cannot be merged. If that class has got another equals since they were"
                    + " stored, take that back, and copy the entries to a new object whose keys have a new class");
        }
        return both;
    }
}
