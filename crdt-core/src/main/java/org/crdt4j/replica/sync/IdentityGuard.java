// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/** Protects the protocol while peers may know other events under the numbers of this replica. Guarded by the replica's lock. */
public interface IdentityGuard {

    /**
     * Looks at a message before it is handled. Returns null if it is to be handled as usual.
     *
     * @throws org.crdt4j.error.DuplicateReplicaException if the peer has other events under this replica's numbers
     */
    @Nullable
    Reaction intercept(Message message);

    /** Whether a peer that refers to an event of this replica may mean another one with that number. */
    boolean isAmbiguous(long event);
}
