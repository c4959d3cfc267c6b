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
 * Decides which changes of a shard are valid: those whose {@link Epoch} is the newest of its replica ID at their offset. All
 * readers decide alike, so the writes of a zombie process are ignored everywhere, and the next epoch can reuse their event
 * numbers. Not thread-safe.
 */
final class Fencing {

    private final Map<ReplicaId, Integer> settled = new HashMap<>();
    private final List<Epoch> later = new ArrayList<>();
    private final Map<ReplicaId, Integer> newest = new HashMap<>();
    private final Set<Integer> valid = new HashSet<>();

    /** Resets to the epochs of a marker. */
    void begin(Map<ReplicaId, Integer> known) {
        settled.clear();
        settled.putAll(known);
        later.clear();
        newest.clear();
        newest.putAll(known);
        valid.clear();
        valid.addAll(newest.values());
    }

    void add(Epoch epoch) {
        /* In this order, the call can be repeated after an error at any point. */
        later.add(epoch);
        Integer before = newest.get(epoch.replicaId());
        if (before != null) {
            valid.remove(before);
        }
        valid.add(epoch.id());
        newest.put(epoch.replicaId(), epoch.id());
    }

    boolean isNewest(int epochId) {
        return valid.contains(epochId);
    }

    boolean isNewest(ReplicaId replicaId, int epochId) {
        Integer present = newest.get(replicaId);
        return present != null && present == epochId;
    }

    /**
     * Returns the current epochs at an offset. The offset never decreases, so earlier epochs are folded into one map.
     */
    Map<ReplicaId, Integer> before(long offset) {
        later.removeIf(epoch -> {
            boolean isBefore = epoch.offset() < offset;
            if (isBefore) {
                settled.put(epoch.replicaId(), epoch.id());
            }
            return isBefore;
        });
        return Map.copyOf(settled);
    }
}
