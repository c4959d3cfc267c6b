// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.Received;

/** Selects the reset counts that stay for retired replicas which are no longer waited for. Not thread-safe. */
final class ResetCounts {

    /* A replica that has missed a reset continues from its old total. It does not know its total at the reset, so only the mark here can cancel
     * that. Keeping all marks would let each killed process leave its objects behind, so those of the latest replicas stay. */

    private static final int PER_REPLICA = 1_024;
    private static final int TOTAL = 4_096;

    /* the first report of a replica that is back counts as having all that was stable; later ones are exact */
    private static final long AFTER_RETURN_MILLIS = Duration.ofHours(1).toMillis();

    /* most retired identities never return, such as that of a restored storage */
    private static final long LONGEST_MILLIS = Duration.ofDays(90).toMillis();

    private static final class Counts {
        /* by the event that began each count */
        final Map<Long, ObjectEntry<?, ?, ?>> objects = new HashMap<>(2);

        /* when the replica was found to be back, 0 before */
        long backAt;

        final long since;

        Counts(long since) {
            this.since = since;
        }
    }

    private final Received received;
    private final Members members;
    private final Consumer<ObjectEntry<?, ?, ?>> released;

    /* the replica that was given up first comes first */
    private final Map<ReplicaId, Counts> kept = new LinkedHashMap<>();

    /* the replicas that have lost their place; they must not take that of a later one */
    private final Map<ReplicaId, Boolean> displaced = new BoundedMap<>(PER_REPLICA);

    private int size;
    private long reviewedAt;

    /** Takes the action that gets each object with a count that has lost its place. */
    ResetCounts(Received received, Members members, Consumer<ObjectEntry<?, ?, ?>> released) {
        this.received = received;
        this.members = members;
        this.released = released;
    }

    /** Returns whether a count stays. It may take the place of all those of another replica. */
    boolean keeps(ObjectEntry<?, ?, ?> entry, ReplicaId origin, long birth) {
        Counts counts = kept.get(origin);
        if (counts == null) {
            if (members.accountsFor(origin) || !received.wasRetired(origin) || displaced.containsKey(origin)) {
                return false;
            }
            counts = new Counts(reviewedAt);
            kept.put(origin, counts);
        }
        if (counts.objects.size() == PER_REPLICA && !counts.objects.containsKey(birth)) {
            return false;
        }
        if (counts.objects.put(birth, entry) == null && ++size > TOTAL) {
            displace();
        }
        return kept.containsKey(origin);
    }

    /* A replica without storage returns only if its process has run all the time, so it loses its place first. */
    private void displace() {
        ReplicaId origin = kept.keySet().stream()
                .filter(replica -> !received.isRetired(replica))
                .findFirst()
                .orElseGet(() -> kept.keySet().iterator().next());
        displaced.put(origin, true);
        Set.copyOf(remove(origin).objects.values()).forEach(released);
    }

    private Counts remove(ReplicaId origin) {
        Counts counts = Objects.requireNonNull(kept.remove(origin));
        size -= counts.objects.size();
        return counts;
    }

    /** Stops keeping the counts of the replicas that are back, or have stayed away for too long; returns whether there are any. */
    boolean review(long now) {
        reviewedAt = now;
        List<ReplicaId> ended = new ArrayList<>(0);
        kept.forEach((origin, counts) -> {
            if (members.accountsFor(origin)) {
                counts.backAt = counts.backAt == 0 ? now : counts.backAt;
                if (now - counts.backAt >= AFTER_RETURN_MILLIS) {
                    ended.add(origin);
                }
            } else if (now - counts.since >= LONGEST_MILLIS) {
                displaced.put(origin, true);
                ended.add(origin);
            } else {
                counts.backAt = 0;
            }
        });
        ended.forEach(this::remove);
        return !ended.isEmpty();
    }
}
