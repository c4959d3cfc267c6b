// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;

/**
 * Which changes of a shard count: those whose life is the newest of its identity at their place in the log. All readers decide that alike, so what a
 * process still writes that was taken for dead is void everywhere, and the next life can use the same numbers. Not thread-safe.
 */
final class Lives {

    private final Map<ReplicaId, Integer> settled = new HashMap<>();
    private final List<Birth> later = new ArrayList<>();
    private final Map<ReplicaId, Integer> newest = new HashMap<>();
    private final Set<Integer> valid = new HashSet<>();

    /** Begins with those that a marker has. */
    void begin(Map<ReplicaId, Integer> known) {
        settled.clear();
        settled.putAll(known);
        later.clear();
        newest.clear();
        newest.putAll(known);
        valid.clear();
        valid.addAll(newest.values());
    }

    void add(Birth birth) {
        later.add(birth);
        Integer before = newest.put(birth.identity(), birth.life());
        if (before != null) {
            valid.remove(before);
        }
        valid.add(birth.life());
    }

    boolean isNewest(int life) {
        return valid.contains(life);
    }

    boolean isNewest(ReplicaId identity, int life) {
        Integer present = newest.get(identity);
        return present != null && present == life;
    }

    /** Those before an offset. It never goes back, so the births before it need not be kept one by one. */
    Map<ReplicaId, Integer> before(long offset) {
        later.removeIf(birth -> {
            boolean isBefore = birth.offset() < offset;
            if (isBefore) {
                settled.put(birth.identity(), birth.life());
            }
            return isBefore;
        });
        return Map.copyOf(settled);
    }
}
