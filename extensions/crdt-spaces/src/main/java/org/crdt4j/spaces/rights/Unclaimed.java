// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.rights;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.hooks.RightsRule;
import org.crdt4j.spaces.replica.host.InitialContent;

/**
 * Keeps rights of bounded counters away from clients. The replica ID of a client ends with each run, and a device may never come back, so its
 * rights would be lost. What a client adds is unclaimed, like initial content, until a server needs it.
 */
public record Unclaimed(boolean isClient) implements RightsRule {

    /** The replica ID that has the unclaimed rights. No replica runs under it. */
    static final ReplicaId OWNER = InitialContent.unclaimedRights();

    /** What an application is told that wants to use rights at a client. */
    public static final String ADVICE =
            "a client has no rights of bounded counters: decrement at the server, for example"
                    + " in a request of your application, or use reservations(...) to sell while offline";

    /** Returns the refusal of a decrement or a transfer at a client. */
    public static InsufficientRightsException refusalAtClient() {
        return new InsufficientRightsException(ADVICE);
    }

    @Override
    public ReplicaId ownerOfIncrements(ReplicaId replica) {
        return isClient ? OWNER : replica;
    }

    /* The processes of a store have the incarnation 0, and clients never have. */
    @Override
    public void checkReceiver(ReplicaId receiver) {
        if (receiver.incarnation() > 0 && !receiver.equals(OWNER)) {
            throw new IllegalArgumentException(receiver + " is no server, and would never use the rights; " + ADVICE);
        }
    }
}
