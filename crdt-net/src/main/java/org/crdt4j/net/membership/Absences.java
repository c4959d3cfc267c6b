// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Status;

/**
 * The members without storage, and when each was last present; decides when to retire one. A member says itself that it has no storage, so
 * one with a storage or of an older version is never here. Peers pass on what they know, since all that met a member may be replaced before
 * it is due.
 *
 * <p>Not thread-safe. Times are in nanoseconds.
 */
public final class Absences {

    /** A node waits this many probes longer than the one before it, so that usually only the first one writes a retirement. */
    private static final int PROBES_BETWEEN_NODES = 4;

    private final long patience;
    private final long probe;
    private final int limit;
    private final Map<ReplicaId, Long> lastPresent = new TreeMap<>();
    private long reviewAt;

    /**
     * Starts with no member.
     *
     * @param patience how long a member may be absent
     * @param probe the interval between two probes of members
     * @param limit how many members are remembered; 0 if none is to be retired
     */
    public Absences(long patience, long probe, int limit) {
        this.patience = patience;
        this.probe = probe;
        this.limit = limit;
    }

    /** Notes that a peer has said that it has no storage. */
    public void met(ReplicaId peer, long now) {
        if (lastPresent.size() < limit || lastPresent.containsKey(peer)) {
            lastPresent.put(peer, now);
        }
    }

    /** Notes what a peer knows of a member; this node's own knowledge comes first. */
    public void told(Status.Absence absence, long now) {
        if (lastPresent.size() < limit) {
            long nanos = Math.min(patience, TimeUnit.MILLISECONDS.toNanos(absence.millis()));
            lastPresent.putIfAbsent(absence.member(), now - nanos);
        }
    }

    /** Returns what to tell a new peer: the members that it may never meet. */
    public List<Status.Absence> toTell(Predicate<ReplicaId> isHealthy, long now) {
        return lastPresent.entrySet().stream()
                .filter(entry -> !isHealthy.test(entry.getKey()))
                .limit(Status.LIMIT)
                .map(entry -> new Status.Absence(entry.getKey(), TimeUnit.NANOSECONDS.toMillis(now - entry.getValue())))
                .toList();
    }

    /**
     * Removes and returns the members to retire now.
     *
     * @param rank how many present members come before this node
     */
    public List<ReplicaId> due(Predicate<ReplicaId> isPresent, IntSupplier rank, long now) {
        if (now < deadline()) {
            return List.of();
        }
        reviewAt = now + probe;
        lastPresent.replaceAll((member, before) -> isPresent.test(member) ? now : before);
        List<ReplicaId> due = new ArrayList<>();
        if (now - Collections.min(lastPresent.values()) >= patience) {
            long probesLate = (long) PROBES_BETWEEN_NODES * rank.getAsInt();
            lastPresent.forEach((member, last) -> {
                if (Math.floorDiv(now - last - patience, probe) >= probesLate) {
                    due.add(member);
                }
            });
        }
        due.forEach(lastPresent::remove);
        return due;
    }

    /** Returns when {@link #due} has to be called next. */
    public long deadline() {
        return lastPresent.isEmpty() ? Long.MAX_VALUE : reviewAt;
    }
}
