// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

/**
 * Says that {@link GossipNode#confirm} or {@link GossipNode#catchUp} has not reached enough peers before its timeout, or before the node
 * was closed. Nothing is undone: a change stays in the replica and still spreads, so do not make it again.
 */
public final class TooFewPeersException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The number of peers that the call asked for. */
    private final int required;

    /** The number of peers that the call has reached. */
    private final int reached;

    TooFewPeersException(String message, int required, int reached) {
        super(message);
        this.required = required;
        this.reached = reached;
    }

    /** {@return the number of peers that the call asked for} */
    public int required() {
        return required;
    }

    /** {@return how many peers have confirmed the changes, or with how many the node has caught up} */
    public int reached() {
        return reached;
    }
}
