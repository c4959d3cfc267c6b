// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Divergence;
import org.crdt4j.replica.Replica;

/**
 * Receives the events of a node's links and of the members of its cluster, each once and in order. One thread calls all listeners of a
 * node, and also the listeners of objects that peers have changed; the network never waits for them. Exceptions are logged and otherwise
 * ignored. While a listener blocks, the others wait; at most 10,000 events are kept for them.
 */
public interface NodeListener {

    /**
     * Called when a peer is linked.
     *
     * @param peer its replica ID
     * @param name its name for people
     */
    default void linked(ReplicaId peer, String name) {}

    /**
     * Called when a peer has lost its link, for whatever reason.
     *
     * @param peer its replica ID
     * @param name its name for people
     */
    default void unlinked(ReplicaId peer, String name) {}

    /**
     * Called when a member of the cluster is new, or its state or address has changed; also for members without a link, but not for this
     * node itself.
     *
     * @param member its current status
     */
    default void memberChanged(MemberStatus member) {}

    /**
     * Called when the replica detects a divergence: a peer has seen the same events and has different content. See {@link
     * Replica#onDivergence}.
     *
     * @param divergence the content of both
     */
    default void diverged(Divergence divergence) {}

    /**
     * Called when this node refuses bytes, a peer or a connection.
     *
     * @param remote the address of the other end
     */
    default void rejected(RejectReason reason, String remote) {}

    /**
     * Called when a peer refuses this node.
     *
     * @param reason the reason that the peer gave
     * @param remote the address of the peer
     */
    default void rejectedBy(RejectReason reason, String remote) {}
}
