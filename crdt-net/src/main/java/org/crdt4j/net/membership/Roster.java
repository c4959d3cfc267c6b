// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/**
 * The peers with an established link, at most one link each; decides which new links to accept. Not thread-safe.
 *
 * <p>When two nodes dial each other at the same time, both must keep the same one of the two links without negotiation: the one that was
 * dialed by the smaller replica ID. Of two links in the same direction the later attempt stays, because its dialer has given up the earlier
 * one. The same holds if a node dials long after a link was established. A link of a restarted peer always replaces that of its previous
 * run. A connection whose dialer still has the earlier link does not get here.
 *
 * @param <L> a link
 */
public final class Roster<L> {

    /**
     * The decision on a link.
     *
     * @param <L> a link
     */
    public sealed interface Admission<L> {

        /**
         * The link is accepted.
         *
         * @param replaced the earlier link to the same peer, which must be closed, or null
         * @param <L> a link
         */
        record Welcome<L>(@Nullable L replaced) implements Admission<L> {}

        /**
         * The link must be closed.
         *
         * @param <L> a link
         */
        record Refused<L>(RejectReason reason) implements Admission<L> {}
    }

    /** Two nodes that dial each other within this time did so simultaneously, in nanoseconds. */
    static final long CROSSING_NANOS = 10_000_000_000L;

    private record Entry<L>(L link, boolean dialed, long attempt, Identity peer, long since) {}

    private final Identity self;
    private final int maxPeers;
    private final SortedMap<ReplicaId, Entry<L>> entries = new TreeMap<>();
    private final Set<ReplicaId> cutIds = new HashSet<>();
    private final Set<String> cutNames = new HashSet<>();
    private boolean everythingCut;

    /**
     * Creates an empty roster.
     *
     * @param self the replica ID of this node
     * @param maxPeers how many peers it accepts
     */
    public Roster(Identity self, int maxPeers) {
        this.self = self;
        this.maxPeers = maxPeers;
    }

    /**
     * Decides on a link whose peer has identified itself, and adds the link if it is accepted.
     *
     * @param dialed whether this node dialed
     * @param attempt the number of the attempt, as counted by the node that dialed
     * @param now the time
     * @return the decision
     */
    public Admission<L> admit(L link, boolean dialed, long attempt, Identity peer, long now) {
        RejectReason refusal = refusal(peer);
        if (refusal != null) {
            return new Admission.Refused<>(refusal);
        }
        Entry<L> present = entries.get(peer.replica());
        if (present == null && entries.size() >= maxPeers) {
            return new Admission.Refused<>(RejectReason.TOO_MANY_PEERS);
        }
        Entry<L> entry = new Entry<>(link, dialed, attempt, peer, now);
        if (present != null && stays(present, entry)) {
            return new Admission.Refused<>(RejectReason.DUPLICATE_LINK);
        }
        entries.put(peer.replica(), entry);
        return new Admission.Welcome<>(present == null ? null : present.link());
    }

    /**
     * Removes a link, if it is the current one of its peer.
     *
     * @return whether the peer now has no link
     */
    public boolean leave(L link, Identity peer) {
        Entry<L> present = entries.get(peer.replica());
        if (present == null || present.link() != link) {
            return false;
        }
        entries.remove(peer.replica());
        return true;
    }

    /**
     * Returns the link to a peer.
     *
     * @param peer the replica ID
     * @return the link, or null if it has none
     */
    public @Nullable L link(ReplicaId peer) {
        Entry<L> entry = entries.get(peer);
        return entry == null ? null : entry.link();
    }

    /**
     * Returns the links to all peers, ordered by replica ID.
     *
     * @return a copy
     */
    public Collection<L> links() {
        return entries.values().stream().map(Entry::link).toList();
    }

    /** Returns how many peers have a link. */
    public int size() {
        return entries.size();
    }

    /**
     * Refuses a peer from now on.
     *
     * @param peer its replica ID
     * @return the links to close
     */
    public List<L> cut(ReplicaId peer) {
        cutIds.add(peer);
        return refusedLinks();
    }

    /**
     * Refuses all peers with a name from now on.
     *
     * @return the links to close
     */
    public List<L> cut(String name) {
        cutNames.add(name);
        return refusedLinks();
    }

    /**
     * Refuses all peers from now on.
     *
     * @return the links to close
     */
    public List<L> cutAll() {
        everythingCut = true;
        return refusedLinks();
    }

    /**
     * Accepts a peer again.
     *
     * @param peer its replica ID
     */
    public void heal(ReplicaId peer) {
        cutIds.remove(peer);
    }

    /** Accepts the peers with a name again. */
    public void heal(String name) {
        cutNames.remove(name);
    }

    /** Accepts all peers again, however they were refused. */
    public void healAll() {
        cutIds.clear();
        cutNames.clear();
        everythingCut = false;
    }

    private boolean stays(Entry<L> present, Entry<L> other) {
        if (present.peer().nonce() != other.peer().nonce()) {
            return false;
        }
        if (present.dialed() == other.dialed()) {
            return present.attempt() > other.attempt();
        }
        if (other.since() - present.since() >= CROSSING_NANOS) {
            return false;
        }
        boolean selfIsSmaller = self.replica().compareTo(present.peer().replica()) < 0;
        return present.dialed() == selfIsSmaller;
    }

    private List<L> refusedLinks() {
        List<L> refused = new ArrayList<>();
        for (Entry<L> entry : entries.values()) {
            if (isCut(entry.peer())) {
                refused.add(entry.link());
            }
        }
        return refused;
    }

    /** Returns whether {@link #cutAll} is in effect. */
    public boolean isEverythingCut() {
        return everythingCut;
    }

    private boolean isCut(Identity peer) {
        return isCut(peer.replica(), peer.name());
    }

    /**
     * Returns whether a peer was cut off on purpose.
     *
     * @param peer its replica ID
     * @return whether it was cut by replica ID, by name, or with all peers
     */
    public boolean isCut(ReplicaId peer, String name) {
        return everythingCut || cutIds.contains(peer) || cutNames.contains(name);
    }

    private @Nullable RejectReason refusal(Identity peer) {
        if (!peer.cluster().equals(self.cluster())) {
            return RejectReason.WRONG_CLUSTER;
        }
        if (peer.replica().equals(self.replica())) {
            return peer.nonce() == self.nonce() ? RejectReason.SELF : RejectReason.DUPLICATE_REPLICA;
        }
        return isCut(peer) ? RejectReason.CUT : null;
    }
}
