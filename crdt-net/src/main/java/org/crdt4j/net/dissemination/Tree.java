// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage;
import org.jspecify.annotations.Nullable;

/**
 * Decides which links carry deltas in a large cluster; peers only announce their deltas over the others. Each node joins the tree at one
 * other node, which membership chooses so that the links form a tree. Where they do not, because a link is broken, members disagree, or a
 * peer runs an older version that joins at no node, the rules of Plumtree keep the deltas flowing: a link is added when it has a missing
 * delta, and pruned when it carries known ones. Not thread-safe.
 */
final class Tree {
    /**
     * Stands in place of a delta's identifier: the peer requests all future deltas. An older version looks for a delta of that identifier,
     * and then compares.
     */
    static final long JOIN = 0;

    /**
     * How many pushes in a row must be redundant before a peer is asked to stop. If one sufficed, concurrent changes of several nodes would
     * each cut the same cycle at another link, and isolate the nodes between.
     */
    private static final int REPEATS = 4;

    /** The minimum time over which these pushes must arrive, because some of the concurrent changes take this route first. */
    static final long REPEATS_NANOS = 100_000_000;

    /** How long links outside the tree stay if they carry new deltas after a repair: either packets get lost or the tree is broken. */
    private static final long UNREST_NANOS = 30_000_000_000L;

    /** This many repairs, each within that time of the previous one, indicate packet loss. */
    private static final int LOSSES = 3;

    /** How many links outside the tree are then kept as second routes. */
    private static final int SECOND_WAYS = 3;

    /**
     * A peer may have sent a prune message before it knew that this node had joined the tree there; within this time the join is repeated.
     */
    private static final long CROSSING_NANOS = 1_000_000_000;

    private final SortedMap<ReplicaId, Peer> peers;
    private final BiConsumer<ReplicaId, LinkMessage> say;
    private final ToLongFunction<ReplicaId> roundTrip;
    private boolean pruning;
    private boolean joined;
    private long worksAt;
    private long restlessUntil;
    private int repairs;
    private int lazyPeers;
    private long changes;

    /** Takes the linked peers, a function that sends a message to one of them, and their round-trip times. */
    Tree(
            SortedMap<ReplicaId, Peer> peers,
            BiConsumer<ReplicaId, LinkMessage> say,
            ToLongFunction<ReplicaId> roundTrip) {
        this.peers = peers;
        this.say = say;
        this.roundTrip = roundTrip;
    }

    /** Returns whether some links may carry no deltas. */
    boolean isGrown() {
        return pruning || lazyPeers > 0;
    }

    int lazyPeers() {
        return lazyPeers;
    }

    /** Returns a counter that increases whenever {@link #reach} may have changed. */
    long changes() {
        return changes;
    }

    /** Returns the peers that are certain to get every push: none while there is a tree, because its links change. */
    List<ReplicaId> reach() {
        if (pruning) {
            return List.of();
        }
        return peers.entrySet().stream()
                .filter(peer -> !peer.getValue().lazy)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Switches between the modes for large and small clusters. */
    void prune(boolean newPruning) {
        if (pruning == newPruning) {
            return;
        }
        pruning = newPruning;
        joined = false;
        changes++;
        for (Peer peer : peers.values()) {
            peer.above = false;
            peer.below = false;
            setLazy(peer, false);
        }
    }

    void linked(ReplicaId id) {
        changes++;
        Peer peer = peers.get(id);
        if (pruning && joined && peer != null) {
            leave(id, peer);
        }
    }

    void unlinked(Peer gone) {
        changes++;
        joined &= !gone.above;
        setLazy(gone, false);
    }

    private void setLazy(Peer peer, boolean lazy) {
        if (peer.lazy != lazy) {
            lazyPeers += lazy ? 1 : -1;
            peer.lazy = lazy;
            peer.repeats = 0;
            changes++;
        }
    }

    /** Stops pushing to a peer, and asks it to do the same. */
    private void leave(ReplicaId id, Peer peer) {
        setLazy(peer, true);
        say.accept(id, new LinkMessage.Prune());
    }

    // --- joining the tree

    /** Joins at a peer; null if this node is the root. Without a link to the peer nothing changes. */
    void join(@Nullable ReplicaId next, long now) {
        Peer chosen = next == null ? null : peers.get(next);
        boolean isNew = chosen == null ? !joined : !chosen.above;
        if (!pruning || !isNew || (next != null && chosen == null)) {
            return;
        }
        joined = true;
        peers.forEach((id, peer) -> {
            peer.above = false;
            if (peer != chosen && !peer.below && !peer.lazy) {
                leave(id, peer);
            }
        });
        if (next != null && chosen != null) {
            chosen.above = true;
            joinAt(next, chosen, now);
        }
    }

    private void joinAt(ReplicaId id, Peer peer, long now) {
        peer.joinedAt = now;
        setLazy(peer, false);
        say.accept(id, new LinkMessage.Graft(JOIN));
    }

    // --- requests of peers

    /** Processes the request of a peer to get no more pushes. */
    void pruned(ReplicaId id, Peer peer, long now) {
        peer.below = false;
        peer.spare = true;
        setLazy(peer, true);
        if (peer.above && now - peer.joinedAt < CROSSING_NANOS) {
            joinAt(id, peer, now);
        }
    }

    /** Processes the request of a peer for pushes: permanent if it joins here, otherwise caused by a missing delta. */
    void grafted(Peer peer, long delta) {
        setLazy(peer, false);
        peer.below |= delta == JOIN;
    }

    // --- repair

    /** Notes that a peer is asked for a delta that did not arrive through the tree. */
    void repair(Peer peer, long now) {
        repairs = now < restlessUntil ? repairs + 1 : 1;
        restlessUntil = now + UNREST_NANOS;
        setLazy(peer, false);
    }

    /** Returns whether deltas had to be requested repeatedly in the last seconds. */
    boolean losesPackets(long now) {
        return now < restlessUntil && repairs >= LOSSES;
    }

    /* A tree has no second route, and so waits for every retransmitted packet. */
    private boolean isSecondWay(long now) {
        return losesPackets(now)
                && peers.values().stream()
                                .filter(peer -> !peer.lazy && !peer.isOfTree())
                                .count()
                        <= SECOND_WAYS;
    }

    /** Prunes the link again if the delta arrived by another route after all. */
    void repairedNeedlessly(ReplicaId id, long now) {
        Peer peer = peers.get(id);
        if (pruning && peer != null && !peer.lazy && !peer.isOfTree() && !isSecondWay(now)) {
            leave(id, peer);
        }
    }

    /**
     * Processes a push that was new here. A link outside the tree may carry it only because it is shorter, which is no reason to keep the
     * link.
     */
    void broughtNews(ReplicaId id, Peer peer, long now) {
        if (peer.isOfTree()) {
            worksAt = now;
        } else if (joined && peer.spare && now >= restlessUntil) {
            repeated(id, peer, now);
        } else {
            setLazy(peer, false);
            peer.repeats = 0;
        }
    }

    /**
     * Processes a redundant push. A peer may have to be asked to stop more than once: a push of this node that was in transit can make it
     * start again.
     */
    void repeated(ReplicaId id, Peer peer, long now) {
        if (!pruning || peer.isOfTree()) {
            return;
        }
        peer.repeatsSince = peer.repeats == 0 ? now : peer.repeatsSince;
        peer.repeats++;
        long atLeast = Math.max(REPEATS_NANOS, 2 * roundTrip.applyAsLong(id));
        boolean isNeeded = joined && worksAt < peer.repeatsSince;
        if (peer.repeats >= REPEATS && now - peer.repeatsSince >= atLeast && !isNeeded && !isSecondWay(now)) {
            peer.repeats = 0;
            leave(id, peer);
        }
    }
}
