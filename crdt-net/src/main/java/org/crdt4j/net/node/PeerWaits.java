// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;

/** The calls of the application that wait for a number of peers, by the numbers of their questions. Part of {@link Receipts}. */
final class PeerWaits {

    /**
     * A call that waits.
     *
     * @param isRead whether this node has to get the events of the peers, and not the other way round
     * @param peers how many peers are needed
     * @param counts which peers count
     * @param timeout the longest wait, in nanoseconds
     * @param outcome gets the number of peers that were reached, outside the lock of the engine
     */
    record Request(boolean isRead, int peers, Predicate<ReplicaId> counts, long timeout, IntConsumer outcome) {

        /** Creates a request for which every peer counts. */
        Request(boolean isRead, int peers, long timeout, IntConsumer outcome) {
            this(isRead, peers, peer -> true, timeout, outcome);
        }
    }

    private record Wait(long question, Request request, long deadline, List<ReplicaId> reached) {}

    private final Outputs outputs;
    private final NavigableMap<Long, Wait> waits = new TreeMap<>();
    private final NavigableSet<Wait> byDeadline =
            new TreeSet<>(Comparator.comparingLong(Wait::deadline).thenComparingLong(Wait::question));

    /** How many calls wait for each number of peers. */
    private final NavigableMap<Integer, Integer> byPeers = new TreeMap<>();

    PeerWaits(Outputs outputs) {
        this.outputs = outputs;
    }

    void add(long question, Request request, long now) {
        long deadline = now + Math.min(request.timeout(), Long.MAX_VALUE - now);
        Wait wait = new Wait(question, request, deadline, new ArrayList<>(1));
        waits.put(question, wait);
        byDeadline.add(wait);
        byPeers.merge(request.peers(), 1, Integer::sum);
    }

    void remove(long question) {
        Wait wait = waits.remove(question);
        if (wait != null) {
            byDeadline.remove(wait);
            byPeers.computeIfPresent(wait.request().peers(), (peers, calls) -> calls == 1 ? null : calls - 1);
        }
    }

    boolean isEmpty() {
        return waits.isEmpty();
    }

    /** Whether a call waits whose question comes after one number, and not after another. */
    boolean hasAny(long after, long upTo) {
        Long next = waits.higherKey(after);
        return next != null && next <= upTo;
    }

    /** Returns the largest number of peers that a call waits for. */
    int mostPeers() {
        return byPeers.isEmpty() ? 0 : byPeers.lastKey();
    }

    /** Counts a peer for the questions after one number, up to another. */
    void reached(ReplicaId peer, long after, long upTo) {
        if (!hasAny(after, upTo)) {
            return;
        }
        for (Wait wait : List.copyOf(waits.subMap(after, false, upTo, true).values())) {
            if (!wait.request().counts().test(peer)) {
                continue;
            }
            // A peer that has restarted from its storage may have another incarnation, and is still one copy.
            wait.reached().removeIf(counted -> counted.id() == peer.id());
            wait.reached().add(peer);
            if (wait.reached().size() >= wait.request().peers()) {
                end(wait);
            }
        }
    }

    /** Stops counting a peer. */
    void withdraw(ReplicaId peer) {
        waits.values().forEach(wait -> wait.reached().remove(peer));
    }

    /** Ends the calls whose time is over. */
    void expire(long now) {
        while (!byDeadline.isEmpty() && byDeadline.first().deadline() <= now) {
            end(byDeadline.first());
        }
    }

    /* In this order, a lack of heap can end a wait twice, but cannot lose it. */
    private void end(Wait wait) {
        outputs.add(new Action.EndWait(wait.request().outcome(), wait.reached().size()));
        remove(wait.question());
    }
}
