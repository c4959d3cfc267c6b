// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;

/** Keeps the protocol from mixing two histories that have different events under the same numbers. Guarded by the replica's lock. */
public interface ReplicaIdGuard {

    /**
     * Passes a message on to the protocol without its stamp, unless it has to be refused or to wait.
     *
     * @param store receives what is to be stored
     * @throws org.crdt4j.error.DuplicateReplicaException if the peer has other events under the same numbers, and that cannot be repaired
     */
    Reaction receive(
            Message message, Consumer<Message> store, BiFunction<Message, Consumer<Message>, Reaction> protocol);

    /** Passes a stored message on to the protocol without its stamp. */
    void restore(Message message, Consumer<Message> protocol);

    /** Whether a push that refers to an event of this replica may be applied. It waits if it must mean another event with that number. */
    boolean admitsReferenceTo(long event);
}
