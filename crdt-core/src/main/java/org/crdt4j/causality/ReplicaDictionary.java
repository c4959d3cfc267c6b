// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The replicas whose dots are in a column, numbered in the order of their first dots. */
final class ReplicaDictionary {

    /** The maximum number of replicas; dots of further replicas are stored as objects. */
    static final int MAX = 1 << 16;

    private static final int FEW = 8;

    private ReplicaId[] origins;
    private int size;
    private int recent;
    private @Nullable Map<ReplicaId, Integer> numbers;

    ReplicaDictionary() {
        origins = new ReplicaId[2];
    }

    private ReplicaDictionary(ReplicaDictionary original) {
        origins = original.origins.clone();
        size = original.size;
        recent = original.recent;
        numbers = original.numbers == null ? null : new HashMap<>(original.numbers);
    }

    ReplicaDictionary copy() {
        return new ReplicaDictionary(this);
    }

    int size() {
        return size;
    }

    ReplicaId origin(int number) {
        return origins[number];
    }

    /**
     * Returns the number of a replica, -1 if it has none. Writes nothing, because several threads may read the columns of a state that is
     * being joined.
     */
    int find(ReplicaId origin) {
        if (numbers != null) {
            return numbers.getOrDefault(origin, -1);
        }
        for (int number = 0; number < size; number++) {
            if (origins[number].equals(origin)) {
                return number;
            }
        }
        return -1;
    }

    /** Returns whether each number that both palettes have stands for the same replica. */
    boolean agrees(ReplicaDictionary other) {
        return Arrays.equals(origins, 0, Math.min(size, other.size), other.origins, 0, Math.min(size, other.size));
    }

    /**
     * Returns the number of a replica and assigns one if necessary; returns -1 if the palette is full. Only for the owner of the column.
     */
    int findOrAdd(ReplicaId origin) {
        if (recent < size && origins[recent].equals(origin)) {
            return recent;
        }
        int number = find(origin);
        if (number < 0) {
            return size == MAX ? number : add(origin);
        }
        recent = number;
        return number;
    }

    private int add(ReplicaId origin) {
        int number = size;
        if (number == origins.length) {
            origins = Arrays.copyOf(origins, 2 * number);
        }
        origins[number] = origin;
        size = number + 1;
        recent = number;
        if (numbers != null) {
            numbers.put(origin, number);
        } else if (size > FEW) {
            numbers = new HashMap<>();
            for (int each = 0; each < size; each++) {
                numbers.put(origins[each], each);
            }
        }
        return number;
    }
}
