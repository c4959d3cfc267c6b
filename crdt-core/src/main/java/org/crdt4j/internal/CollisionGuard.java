// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Refuses new keys for a hash table that has too many with their hash code, see {@link Collisions}. Only mutators use it, since stored and
 * received keys must not be lost. Not thread-safe.
 */
public final class CollisionGuard {

    /** A table with fewer keys needs no check. */
    public static final int LIMIT = Collisions.MAX_EQUAL_HASHES;

    private final Predicate<Object> contains;
    private final @Nullable IntUnaryOperator count;
    private final Probe probe = new Probe();

    /** Creates the guard of a table, given its test for a key. */
    public CollisionGuard(Predicate<Object> contains) {
        this(contains, null);
    }

    /** Creates the guard of a table that may have tombstones, given its test for a present key and its count of such keys with a hash code. */
    public CollisionGuard(Predicate<Object> contains, @Nullable IntUnaryOperator count) {
        this.contains = contains;
        this.count = count;
    }

    /* A key that equals none. A table that looks for it compares it with every key of its hash code, so no table has to count them. */
    private static final class Probe {
        int hash;
        int comparisons;

        @Nullable
        Set<Object> met;

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(@Nullable Object key) {
            comparisons++;
            if (met != null && key != null) {
                met.add(key);
            }
            return this == key;
        }
    }

    /** Throws a {@link org.crdt4j.error.LimitExceededException} if the table has no room for a key. */
    public void check(Object key) {
        if (!Collisions.isOrdered(key.getClass()) && mayExceed(key.hashCode(), 1) && !contains.test(key)) {
            checkExactly(key.hashCode(), List.of(key));
        }
    }

    /** Like {@link #check}, for keys that are added together. */
    public void checkAll(Collection<?> keys) {
        if (keys.isEmpty() || Collisions.isOrdered(keys)) {
            return;
        }
        int[] hashes = new int[keys.size()];
        int size = 0;
        for (Object key : keys) {
            if (size < hashes.length && !Collisions.isOrdered(key.getClass())) {
                hashes[size++] = key.hashCode();
            }
        }
        Arrays.sort(hashes, 0, size);
        for (int first = 0, next = 1; first < size; next++) {
            if (next == size || hashes[next] != hashes[first]) {
                if (mayExceed(hashes[first], next - first)) {
                    checkExactly(hashes[first], keys);
                }
                first = next;
            }
        }
    }

    private boolean mayExceed(int hash, int more) {
        probe.hash = hash;
        probe.comparisons = 0;
        return !contains.test(probe) && probe.comparisons + more > LIMIT;
    }

    private void checkExactly(int hash, Collection<?> keys) {
        List<Object> added = new ArrayList<>(keys);
        added.removeIf(key -> key.hashCode() != hash);
        int room = LIMIT - (count != null ? count.applyAsInt(hash) : countAtMost(hash, added.size()));
        if (added.size() <= room) {
            return;
        }
        Set<Object> absent = new HashSet<>();
        for (Object key : added) {
            if (!contains.test(key) && absent.add(key) && absent.size() > room) {
                throw Collisions.refusal();
            }
        }
    }

    /* A table in layers compares a key several times, and also compares removed keys. The result may be too high if it still leaves room. */
    private int countAtMost(int hash, int more) {
        Probe collecting = new Probe();
        Set<Object> met = Collections.newSetFromMap(new IdentityHashMap<>());
        collecting.hash = hash;
        collecting.met = met;
        if (contains.test(collecting) || met.size() + more <= LIMIT) {
            return met.size();
        }
        return (int) met.stream().filter(contains).distinct().limit(LIMIT).count();
    }
}
