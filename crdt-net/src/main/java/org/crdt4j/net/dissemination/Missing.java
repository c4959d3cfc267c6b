// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.internal.BoundedMap;
import org.jspecify.annotations.Nullable;

/**
 * Deltas that peers have announced and that have not arrived. Each is requested from one announcer after the other: after a timeout, or at
 * once if it was offered. When all have been asked, anti-entropy recovers it. Bounded. Not thread-safe.
 */
final class Missing {
    /** How long an announced delta may at least take to arrive through the tree. */
    static final long MIN_TIMEOUT_NANOS = 50_000_000;

    /** The longest wait for the answer to a request before the next announcer is asked, which may be faster. */
    private static final long MAX_TIMEOUT_NANOS = 500_000_000;

    /**
     * How long an offered delta, which is large, may take before it is requested from another peer; a shorter time would transfer it twice.
     */
    static final long TRANSFER_NANOS = 1_000_000_000;

    private static final int MAX_MISSING = 1024;
    private static final int ANNOUNCERS = 8;

    /** Requests a delta. */
    interface Asker {
        void ask(long id, ReplicaId announcer);
    }

    private static final class Delta {
        private final Deque<ReplicaId> announcers = new ArrayDeque<>();
        private long dueAt;
        private boolean offered;
    }

    private final ToLongFunction<ReplicaId> roundTrip;

    /* in the order of their first announcement, which is nearly that of their due times */
    private final Map<Long, Delta> deltas = new LinkedHashMap<>();

    /** The peer that was asked last for each announced delta. */
    private final Map<Long, ReplicaId> requests = new BoundedMap<>(MAX_MISSING);

    /** Starts with no missing delta; {@code roundTrip} returns the round-trip time to a peer. */
    Missing(ToLongFunction<ReplicaId> roundTrip) {
        this.roundTrip = roundTrip;
    }

    /** Adds a delta that a peer has announced. It arrives through the tree if nothing is lost, which may take {@code least} or longer. */
    void announced(long id, ReplicaId announcer, long least, long now) {
        add(id, announcer, now + Math.max(MIN_TIMEOUT_NANOS, least));
    }

    /** Adds a delta that a peer sends only on request. */
    void offered(long id, ReplicaId announcer, long now) {
        Delta delta = add(id, announcer, now);
        if (delta != null && !delta.offered) {
            delta.offered = true;
            delta.dueAt = now;
        }
    }

    private @Nullable Delta add(long id, ReplicaId announcer, long dueAt) {
        Delta delta = deltas.get(id);
        if (delta == null) {
            if (deltas.size() >= MAX_MISSING) {
                return null;
            }
            delta = new Delta();
            delta.dueAt = dueAt;
            deltas.put(id, delta);
        }
        if (delta.announcers.size() < ANNOUNCERS && !delta.announcers.contains(announcer)) {
            delta.announcers.add(announcer);
        }
        return delta;
    }

    /**
     * Removes a delta that arrived, possibly for the second time.
     *
     * @param id the delta
     * @param from the peer that pushed it, null if it arrived otherwise
     * @return the peer that was asked for it needlessly, because another peer has pushed it too; else null
     */
    @Nullable
    ReplicaId found(long id, @Nullable ReplicaId from) {
        deltas.remove(id);
        ReplicaId asked = requests.get(id);
        return asked == null || from == null || asked.equals(from) ? null : requests.remove(id);
    }

    void forget(ReplicaId announcer) {
        deltas.values().removeIf(delta -> delta.announcers.remove(announcer) && delta.announcers.isEmpty());
    }

    void due(long now, Asker asker) {
        Iterator<Map.Entry<Long, Delta>> each = deltas.entrySet().iterator();
        while (each.hasNext()) {
            Map.Entry<Long, Delta> entry = each.next();
            Delta delta = entry.getValue();
            if (delta.dueAt <= now) {
                ReplicaId next = delta.announcers.poll();
                if (next != null) {
                    asker.ask(entry.getKey(), next);
                    asked(entry.getKey(), delta, next, now);
                }
                /* A delta in transit must not be requested again when the next peer offers it. */
                if (next == null || (delta.announcers.isEmpty() && !delta.offered)) {
                    each.remove();
                }
            }
        }
    }

    private void asked(long id, Delta delta, ReplicaId peer, long now) {
        if (delta.offered) {
            delta.dueAt = now + TRANSFER_NANOS;
        } else {
            delta.dueAt =
                    now + Math.max(MIN_TIMEOUT_NANOS, Math.min(MAX_TIMEOUT_NANOS, 2 * roundTrip.applyAsLong(peer)));
            requests.put(id, peer);
        }
    }

    long deadline() {
        long deadline = Long.MAX_VALUE;
        for (Delta delta : deltas.values()) {
            deadline = Math.min(deadline, delta.dueAt);
        }
        return deadline;
    }

    int size() {
        return deltas.size();
    }
}
