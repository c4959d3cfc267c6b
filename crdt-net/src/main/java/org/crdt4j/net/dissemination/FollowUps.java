// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;

/**
 * Schedules the digests that follow a push which also went to other peers, to find out whether one of them has lost it. One digest covers
 * all pushes since the previous one. Not thread-safe.
 */
final class FollowUps {
    /** The delay between the push and the digest. */
    static final long DELAY_NANOS = 250_000_000;

    /** The minimum pause between digests. */
    static final long PAUSE_NANOS = 1_000_000_000;

    /**
     * Each node adds up to this much to the pause, depending on its replica ID. All nodes receive a push at the same moment, so with equal
     * pauses they would keep comparing at the same moment too.
     */
    static final long SPREAD_NANOS = 100_000_000;

    private final long pause;
    private final Set<ReplicaId> peers = new TreeSet<>();
    private long dueAt = Long.MAX_VALUE;
    private long notBefore = Long.MIN_VALUE;

    FollowUps(ReplicaId self) {
        pause = PAUSE_NANOS + spread(self);
    }

    /** Returns what a node adds to the pause. Applications may number their replicas, so the replica ID only seeds it. */
    static long spread(ReplicaId self) {
        return new SplittableRandom(self.id()).nextLong(SPREAD_NANOS);
    }

    /** Schedules a digest to a peer. */
    void add(ReplicaId peer, long now) {
        if (peers.add(peer)) {
            dueAt = Math.min(dueAt, Math.max(now + DELAY_NANOS, notBefore));
        }
    }

    /** Makes the scheduled digests due at once. */
    void expedite(long now) {
        if (!peers.isEmpty()) {
            dueAt = now;
        }
    }

    /** Makes no digest due before the given time. */
    void postpone(long time) {
        notBefore = Math.max(notBefore, time);
        dueAt = Math.max(dueAt, time);
    }

    /** Takes the peers whose digests are due. */
    List<ReplicaId> takeDue(long now) {
        if (now < dueAt) {
            return List.of();
        }
        List<ReplicaId> due = List.copyOf(peers);
        peers.clear();
        dueAt = Long.MAX_VALUE;
        notBefore = now + pause;
        return due;
    }

    long deadline() {
        return dueAt;
    }
}
