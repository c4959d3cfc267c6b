// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;

/** Keeps the rights of bounded counters away from replica IDs that would never use them. Thread-safe. */
@InternalApi
public interface RightsRule {

    /** The rule of a replica that keeps its own rights, and may give them to any other. */
    RightsRule NONE = new RightsRule() {};

    /** Returns the replica ID that gets the rights when a replica increments. */
    default ReplicaId ownerOfIncrements(ReplicaId replica) {
        return replica;
    }

    /** Throws an {@link IllegalArgumentException} if a replica ID must not be given rights. */
    default void checkReceiver(ReplicaId receiver) {}
}
