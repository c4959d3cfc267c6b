// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** The linked peers: their proven names, and when their last messages arrived. Not thread-safe. */
final class Sessions {

    /** A linked peer. */
    static final class Session {
        final String name;
        private final long openedAt;
        private long lastHeard;

        /** Whether this node answered its handshake, and the next message of the peer shows the round-trip time. */
        private boolean greeted;

        /** Since when an answer from it has been outstanding. */
        private long muteSince = Long.MAX_VALUE;

        /** The members of which it has the same state, according to the part of its table received so far. */
        Set<ReplicaId> agreed = new HashSet<>();

        /** The round-trip time of its link. */
        final RoundTrip roundTrip = new RoundTrip();

        /** From when on it may request a whole table again. */
        long tableFrom;

        Session(String name, boolean greeted, long now) {
            this.name = name;
            this.greeted = greeted;
            lastHeard = now;
            openedAt = now;
            tableFrom = now;
        }

        /** Notes that a message arrived. Returns for how long an answer had been outstanding. */
        long heard(long now) {
            long mute = muteSince == Long.MAX_VALUE ? 0 : now - muteSince;
            if (greeted) {
                greeted = false;
                roundTrip.greeted(now - lastHeard);
            }
            lastHeard = now;
            muteSince = Long.MAX_VALUE;
            return mute;
        }

        long lastHeard() {
            return lastHeard;
        }
    }

    private final NavigableMap<ReplicaId, Session> sessions = new TreeMap<>();

    /** The peer that was served last. */
    private @Nullable ReplicaId latest;

    void open(ReplicaId peer, String name, boolean greeted, long now) {
        sessions.put(peer, new Session(name, greeted, now));
    }

    void close(ReplicaId peer) {
        sessions.remove(peer);
    }

    @Nullable
    Session get(ReplicaId peer) {
        return sessions.get(peer);
    }

    boolean contains(ReplicaId peer) {
        return sessions.containsKey(peer);
    }

    /** Returns when the last message of a peer arrived; {@link Long#MIN_VALUE} if it has no link. */
    long lastHeard(ReplicaId peer) {
        Session session = sessions.get(peer);
        return session == null ? Long.MIN_VALUE : session.lastHeard;
    }

    /** Returns the round-trip time to a peer; 0 if unknown. */
    long roundTrip(ReplicaId peer) {
        Session session = sessions.get(peer);
        return session == null ? 0 : session.roundTrip.nanos();
    }

    /** Notes that a peer was sent a request that it should answer at once. */
    void asked(ReplicaId peer, long now) {
        Session session = sessions.get(peer);
        if (session != null) {
            session.muteSince = Math.min(session.muteSince, now);
        }
    }

    /** Returns for how long an answer of a peer has been outstanding; 0 if none is. */
    long muteFor(ReplicaId peer, long now) {
        Session session = sessions.get(peer);
        return session == null || session.muteSince == Long.MAX_VALUE ? 0 : now - session.muteSince;
    }

    /** Extends the deadlines after a time in which this node could not receive. */
    void postpone(long span) {
        for (Session session : sessions.values()) {
            session.muteSince += session.muteSince == Long.MAX_VALUE ? 0 : span;
        }
    }

    Set<ReplicaId> peers() {
        return sessions.keySet();
    }

    /** Returns the peer that has been silent longest, if its last message arrived before a time and no answer is outstanding; else null. */
    @Nullable
    ReplicaId mostSilent(long before) {
        ReplicaId silent = null;
        long since = before;
        for (Map.Entry<ReplicaId, Session> entry : sessions.entrySet()) {
            Session session = entry.getValue();
            if (session.muteSince == Long.MAX_VALUE && session.lastHeard < since) {
                silent = entry.getKey();
                since = session.lastHeard;
            }
        }
        return silent;
    }

    /** Returns up to {@code most} next peers in turn: each gets its turn before any gets a second one. */
    List<ReplicaId> next(int most, RandomGenerator random) {
        List<ReplicaId> next = new ArrayList<>();
        while (next.size() < Math.min(most, sessions.size())) {
            // Starts at a random peer; otherwise all nodes would send to the same ones first.
            ReplicaId before = latest == null ? choose(1, any -> true, random).get(0) : latest;
            ReplicaId after = sessions.higherKey(before);
            latest = after == null ? sessions.firstKey() : after;
            next.add(latest);
        }
        return next;
    }

    /** Returns the peer with the oldest link, followed by random others; up to {@code most} in all. */
    List<ReplicaId> oldestAndOthers(int most, RandomGenerator random) {
        List<ReplicaId> chosen = new ArrayList<>();
        sessions.entrySet().stream()
                .min(Comparator.comparingLong(entry -> entry.getValue().openedAt))
                .ifPresent(oldest -> chosen.add(oldest.getKey()));
        chosen.addAll(choose(most - 1, peer -> !chosen.contains(peer), random));
        return chosen;
    }

    /** Returns up to {@code most} random peers. */
    List<ReplicaId> choose(int most, Predicate<ReplicaId> eligible, RandomGenerator random) {
        List<ReplicaId> candidates = new ArrayList<>();
        for (ReplicaId peer : sessions.keySet()) {
            if (eligible.test(peer)) {
                candidates.add(peer);
            }
        }
        int chosen = Math.min(most, candidates.size());
        for (int i = 0; i < chosen; i++) {
            int other = i + random.nextInt(candidates.size() - i);
            ReplicaId swapped = candidates.get(i);
            candidates.set(i, candidates.get(other));
            candidates.set(other, swapped);
        }
        return List.copyOf(candidates.subList(0, chosen));
    }
}
