// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends each fresh delta to every peer except its sender. A delta received from a peer is forwarded only if it changed the local state, so
 * forwarding ends when all replicas have the delta, whatever the topology. Not thread-safe.
 *
 * <p>In a full mesh the first push already reaches every replica, and forwarding would be redundant. Nodes therefore announce to which
 * peers they push ({@link LinkMessage.Reach}) before the first push for which this holds, and receivers do not forward to those peers. That
 * push may still get lost, on a link that breaks or works in one direction only. So a moment later each receiver sends a digest to the next
 * receiver in the order of replica IDs, one digest for all pushes of that moment; each receiver is thus compared with another one.
 *
 * <p>In a large cluster this would still send each delta over every link. There a peer that only pushes known deltas is asked to stop
 * ({@link LinkMessage.Prune}); from then on it announces the identifiers of its deltas in batches ({@link LinkMessage.Have}). The remaining links
 * form a tree. If the tree breaks, a node requests deltas that were announced but not pushed ({@link LinkMessage.Graft}), which repairs the
 * tree.
 *
 * <p>A large delta is never pushed unrequested: it is announced to every peer at once, and a peer that lacks it requests it from one of the
 * announcers. So each peer receives it once, though it gets many announcements.
 *
 * <p>After Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees", 2007 (Plumtree).
 */
public final class Dissemination {
    /** Longer deltas are announced first and sent on request. */
    static final int OFFERED_BYTES = 16 << 10;

    /** How long announcements are collected before they are sent. */
    static final long HAVE_NANOS = 150_000_000;

    /** The same while packets get lost. */
    private static final long SOON_NANOS = 50_000_000;

    /** The most announcements that wait for one peer. */
    private static final int HAVES = 1024;

    private final ReplicaId self;
    private final SortedMap<ReplicaId, Peer> peers = new TreeMap<>();
    private final Consumer<ReplicaId> wake;
    private final BiPredicate<ReplicaId, LinkMessage> send;
    private final Recent recent = new Recent();
    private final FreshDeltas news;
    private final Missing missing;
    private final Distances distances;
    private final Tree tree;
    private final FollowUps followUps;
    private List<ReplicaId> reach = List.of();
    private long reachOf = -1;
    private long haveAt = Long.MAX_VALUE;
    private long collapses;
    private long grafts;

    /**
     * Starts without peers.
     *
     * @param self the own replica ID
     * @param wake called with each peer whose outbox has something that is to be written now
     * @param send sends a message to a peer ahead of its outbox; returns false if it cannot
     * @param roundTrip the round-trip time to a peer; 0 if unknown
     */
    public Dissemination(
            ReplicaId self,
            Consumer<ReplicaId> wake,
            BiPredicate<ReplicaId, LinkMessage> send,
            ToLongFunction<ReplicaId> roundTrip) {
        this.self = self;
        this.wake = wake;
        this.send = send;
        distances = new Distances(roundTrip);
        news = new FreshDeltas(distances, peers.keySet());
        missing = new Missing(distances::to);
        tree = new Tree(peers, this::say, distances::to);
        followUps = new FollowUps(self);
    }

    /**
     * Sets whether peers that push known deltas are asked to stop.
     *
     * @param newPruning true in a large cluster
     */
    public void prune(boolean newPruning) {
        tree.prune(newPruning);
    }

    /**
     * Adds a peer that got a link.
     *
     * @param outbox the queue of messages to it
     */
    public void linked(ReplicaId peer, Outbox outbox) {
        remove(peer);
        peers.put(peer, new Peer(outbox));
        tree.linked(peer);
    }

    /**
     * Pushes to a newly linked peer the local changes of the last moments, during which it had no link; a comparison would take several
     * more messages. Does nothing in a large cluster, where links change all the time.
     *
     * @param now the time
     */
    public void catchUp(ReplicaId peer, long now) {
        Peer known = peers.get(peer);
        if (known != null && !tree.isGrown()) {
            news.fresh(now).forEach(body -> push(peer, known, body));
        }
    }

    /**
     * Removes a peer that lost its link. Its last pushes may be incomplete, so pending follow-up digests become due at once.
     *
     * @param now the time
     */
    public void unlinked(ReplicaId peer, long now) {
        remove(peer);
        followUps.expedite(now);
    }

    private void remove(ReplicaId peer) {
        Peer gone = peers.remove(peer);
        if (gone != null) {
            tree.unlinked(gone);
            missing.forget(peer);
        }
    }

    /* Returns whether peers announce and request this delta by its identifier. */
    private boolean isNamed(byte[] body) {
        return tree.isGrown() || body.length > OFFERED_BYTES;
    }

    /* A lost message is made up for by the next comparison. */
    private void say(ReplicaId to, LinkMessage message) {
        boolean _ = send.test(to, message);
    }

    // --- deltas

    /**
     * Sends a delta to every peer that may lack it, or announces it if it is large. Takes time linear in the number of peers; all outboxes
     * share the bytes.
     *
     * @param body the delta
     * @param from the peer it came from, or null for a local update
     * @param now the time
     */
    public void spread(byte[] body, @Nullable ReplicaId from, long now) {
        if (from == null) {
            news.made(body, now);
        }
        spread(body, from, Set.of(), now);
    }

    private void spread(byte[] body, @Nullable ReplicaId from, Set<ReplicaId> reached, long now) {
        news.add(now);
        long id = isNamed(body) ? Recent.id(body) : 0;
        if (isNamed(body)) {
            recent.add(id, body);
            found(id, from, now);
        }
        /* a single peer can get it from this node only */
        boolean offered = body.length > OFFERED_BYTES && peers.size() > 1;
        for (Map.Entry<ReplicaId, Peer> entry : peers.entrySet()) {
            Peer peer = entry.getValue();
            if (entry.getKey().equals(from)) {
                continue;
            }
            if (peer.lazy) {
                announce(entry.getKey(), peer, id, now);
            } else if (offered) {
                // Peers that have other announcements get this one too: it is one more source if the others disconnect.
                say(entry.getKey(), new LinkMessage.Have(List.of(id)));
            } else if (!reached.contains(entry.getKey())) {
                peer.outbox.gathering().pushed(now);
                push(entry.getKey(), peer, body);
            }
        }
    }

    private void push(ReplicaId to, Peer peer, byte[] body) {
        List<ReplicaId> reached = reach();
        if (!peer.told.equals(reached) && send.test(to, new LinkMessage.Reach(reached))) {
            peer.told = reached;
        }
        boolean isFirst = !peer.outbox.hasPushes();
        if (!peer.outbox.push(body)) {
            collapses++;
        }
        Gathering gathering = peer.outbox.gathering();
        if (gathering.holdsPushes() ? peer.outbox.isFilling() : isFirst) {
            gathering.endPause();
            wake.accept(to);
        }
    }

    private void announce(ReplicaId to, Peer peer, long id, long now) {
        if (peer.haves.size() >= HAVES) {
            peer.haves.clear();
            peer.outbox.digest();
            collapses++;
            wake.accept(to);
            return;
        }
        peer.haves.add(id);
        haveAt = Math.min(haveAt, now + (tree.losesPackets(now) ? SOON_NANOS : HAVE_NANOS));
    }

    /**
     * Processes a delta that a peer has pushed.
     *
     * @param body the delta
     * @param from the peer
     * @param grew whether it changed the local state
     * @param now the time
     */
    public void received(byte[] body, ReplicaId from, boolean grew, long now) {
        Peer peer = peers.get(from);
        if (!isNamed(body) || peer == null) {
            if (grew) {
                passOn(body, from, peer, now);
            }
            return;
        }
        long id = Recent.id(body);
        peer.haves.remove(id);
        boolean known = recent.contains(id);
        if (grew) {
            tree.broughtNews(from, peer, now);
            passOn(body, from, peer, now);
            return;
        }
        found(id, from, now);
        if (known) {
            tree.repeated(from, peer, now);
        } else {
            recent.add(id, body);
        }
    }

    private void found(long id, @Nullable ReplicaId from, long now) {
        ReplicaId needless = missing.found(id, from);
        if (needless != null) {
            tree.repairedNeedlessly(needless, now);
        }
    }

    private void passOn(byte[] body, ReplicaId from, @Nullable Peer peer, long now) {
        Set<ReplicaId> reached = peer == null ? Set.of() : peer.reach;
        spread(body, from, reached, now);
        ReplicaId next = null;
        for (ReplicaId other : peers.keySet()) {
            boolean isBehind = next != null && (next.compareTo(self) > 0 || other.compareTo(self) < 0);
            if (!isBehind && !other.equals(from) && reached.contains(other)) {
                next = other;
            }
        }
        if (next != null) {
            followUps.add(next, now);
        }
    }

    // --- reach

    /* Empty while deltas take the tree, because no peer is then certain to get each push. */
    private List<ReplicaId> reach() {
        if (reachOf != tree.changes()) {
            reachOf = tree.changes();
            reach = peers.size() <= LinkMessage.Reach.LIMIT ? tree.reach() : List.of();
        }
        return reach;
    }

    /**
     * Notes to which peers a peer pushes. If the peer does not push to them after all, they get its changes with the next comparison, as if
     * it had not sent them.
     *
     * @param from the peer
     * @param reached all peers that it pushes to from now on
     */
    public void reaches(ReplicaId from, List<ReplicaId> reached) {
        Peer peer = peers.get(from);
        if (peer != null) {
            peer.reach = Set.copyOf(reached);
        }
    }

    // --- the tree

    /**
     * Joins the tree at a peer: from then on both push all deltas to each other. Without a link to that peer nothing changes yet.
     *
     * @param next the peer, null if this node is the root
     * @param now the time
     */
    public void join(@Nullable ReplicaId next, long now) {
        tree.join(next, now);
    }

    /**
     * Returns whether the tree needs the link to a peer.
     *
     * @return true if either side has joined the tree at the other
     */
    public boolean isOfTree(ReplicaId peer) {
        Peer known = peers.get(peer);
        return known != null && known.isOfTree();
    }

    /**
     * Stops pushing to a peer, at its request.
     *
     * @param from the peer
     * @param now the time
     */
    public void pruned(ReplicaId from, long now) {
        Peer peer = peers.get(from);
        if (peer != null) {
            tree.pruned(from, peer, now);
        }
    }

    /**
     * Processes the announcement of deltas by a peer. A peer that normally pushes announces large deltas, and those that were queued for
     * announcement when it began to push; it sends these only on request.
     *
     * @param from the peer
     * @param ids the deltas
     * @param now the time
     */
    public void announced(ReplicaId from, List<Long> ids, long now) {
        Peer peer = peers.get(from);
        if (peer == null) {
            return;
        }
        // Through the tree a delta takes several links, which are probably as slow as those of this node.
        long patience = 3 * distances.usual(peers.keySet());
        for (long id : ids) {
            peer.haves.remove(id);
            if (recent.contains(id)) {
                continue;
            }
            if (peer.lazy) {
                missing.announced(id, from, patience, now);
            } else {
                missing.offered(id, from, now);
            }
        }
    }

    /**
     * Sends a delta that a peer requests, and pushes to that peer from now on.
     *
     * @param from the peer
     * @param id the delta
     */
    public void grafted(ReplicaId from, long id) {
        Peer peer = peers.get(from);
        if (peer == null) {
            return;
        }
        tree.grafted(peer, id);
        if (id == Tree.JOIN) {
            return;
        }
        byte[] body = recent.body(id);
        if (body != null) {
            push(from, peer, body);
            if (peer.outbox.gathering().holdsPushes()) { // the peer is waiting for this one
                wake.accept(from);
            }
        } else {
            // No longer kept: the peer gets it by comparing.
            peer.outbox.digest();
            wake.accept(from);
        }
    }

    /**
     * Returns which changes became known here recently, and which of them are in transit.
     *
     * @return the same object each time
     */
    public FreshDeltas news() {
        return news;
    }

    // --- time

    /**
     * Sends the announcements that are due, and requests missing deltas.
     *
     * @param now the time
     */
    public void tick(long now) {
        if (now >= haveAt) {
            haveAt = Long.MAX_VALUE;
            peers.forEach(this::sendAnnouncements);
        }
        followUp(now);
        missing.due(now, (id, announcer) -> {
            Peer peer = peers.get(announcer);
            if (peer != null) {
                grafts++;
                tree.repair(peer, now);
                say(announcer, new LinkMessage.Graft(id));
            }
        });
    }

    /**
     * Sends no follow-up digest before the given time.
     *
     * @param time the earliest time of the next one
     */
    public void followUpFrom(long time) {
        followUps.postpone(time);
    }

    private void followUp(long now) {
        for (ReplicaId next : followUps.takeDue(now)) {
            Peer peer = peers.get(next);
            // A peer that is still getting an answer would request the same data again.
            if (peer != null && !peer.outbox.isAnswering()) {
                peer.outbox.digest();
                wake.accept(next);
                news.followUps++;
            }
        }
    }

    private void sendAnnouncements(ReplicaId to, Peer peer) {
        List<Long> haves = List.copyOf(peer.haves);
        for (int start = 0; start < haves.size(); start += LinkMessage.Have.LIMIT) {
            int end = Math.min(haves.size(), start + LinkMessage.Have.LIMIT);
            say(to, new LinkMessage.Have(haves.subList(start, end)));
        }
        peer.haves.clear();
    }

    /** Returns when {@link #tick} is due next. */
    public long deadline() {
        return Math.min(Math.min(haveAt, followUps.deadline()), missing.deadline());
    }

    /**
     * Returns how many deltas did not fit into an outbox and were replaced by a digest.
     *
     * @return the number since the start
     */
    public long collapses() {
        return collapses;
    }

    /**
     * Returns how many deltas had to be requested.
     *
     * @return the number since the start
     */
    public long grafts() {
        return grafts;
    }

    /** Returns how many peers get announcements instead of pushes. */
    public int lazyPeers() {
        return tree.lazyPeers();
    }
}
