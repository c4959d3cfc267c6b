// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;

/**
 * Retires the replica IDs that this replica keeps and that no process has taken over for long. Guarded by the replica's lock.
 *
 * <p>The retirement is provisional: the replica ID leaves the versions, and a later process can still adopt it with its rights. A cluster that
 * needs one more process during each deployment thus adds no replica ID to its counters.
 */
final class UnusedReplicaIds {

    /** A replica keeps so many retired replica IDs without rights for later processes, and drops the others. */
    static final int MAX_SPARE = 64;

    /* Since when a replica ID has been unused, after its last event. It is replicated, since its keepers may each run for a shorter time than it has
     * to wait. Releases up to 0.6.0 ignore elements of five words. */
    private record Since(ReplicaId replicaId, long event, long millis) {

        String toText() {
            return "UNUSED " + replicaId + " " + event + " since " + millis;
        }

        static Optional<Since> parse(String text) {
            String[] parts = text.split(" ", -1);
            return parts.length == 5 && parts[0].equals("UNUSED")
                    ? Optional.of(new Since(
                            InternalSet.replica(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[4])))
                    : Optional.empty();
        }
    }

    private final ReplicaState state;
    private final Updates updates;
    private final Handover handover;
    private final InternalSet<Since> times;

    UnusedReplicaIds(ReplicaState state, Updates updates, Handover handover) {
        this.state = state;
        this.updates = updates;
        this.handover = handover;
        times = new InternalSet<>(state.objects(), Handover.OBJECT, Since::parse);
    }

    /**
     * Notes the time for replica IDs that have become unused, and retires those that are due. Times are in milliseconds.
     *
     * @return the replica IDs that were dropped, and that no replica will use again
     */
    List<ReplicaId> review(long now, long patience, Consumer<ReplicaId> retire) {
        List<ReplicaId> kept = handover.kept();
        Map<ReplicaId, Long> known = new HashMap<>();
        times.elements().stream()
                .filter(since -> isValid(since, now))
                .forEach(since -> known.put(since.replicaId, since.millis));
        List<Since> added = new ArrayList<>();
        List<ReplicaId> due = new ArrayList<>();
        for (ReplicaId replicaId : kept) {
            Long since = known.get(replicaId);
            if (since != null && now - since >= patience) {
                due.add(replicaId);
            } else if (since == null && !state.received().isGone(replicaId)) {
                added.add(new Since(replicaId, state.received().max(replicaId), now));
            }
        }
        if (added.isEmpty() && due.isEmpty()) {
            return List.of();
        }
        due.forEach(retire);
        List<Since> outdated =
                times.elements().stream().filter(since -> !isValid(since, now)).toList();
        updates.update(times.entry(AddWinsSet.<String>type()), set -> {
            outdated.forEach(since -> set.remove(since.toText()));
            added.forEach(since -> set.add(since.toText()));
        });
        return dropSurplus(kept);
    }

    /* A time from a clock that was far ahead would put the retirement off by as much. */
    private boolean isValid(Since since, long now) {
        return state.received().max(since.replicaId) <= since.event
                && !state.received().isGone(since.replicaId)
                && since.millis <= now + HybridClock.DEFAULT_MAX_SKEW.toMillis();
    }

    private List<ReplicaId> dropSurplus(List<ReplicaId> kept) {
        if (kept.size() <= MAX_SPARE) {
            return List.of();
        }
        Set<ReplicaId> withRights = handover.withRights();
        List<ReplicaId> surplus = kept.stream()
                .filter(replicaId -> state.received().isGone(replicaId) && !withRights.contains(replicaId))
                .skip(MAX_SPARE)
                .toList();
        handover.drop(surplus);
        return surplus;
    }
}
