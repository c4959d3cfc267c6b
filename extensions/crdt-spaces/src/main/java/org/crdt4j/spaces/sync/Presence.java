// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.replica.Subscription;

/** Who is in a space now, with their cursors or the like. It reaches the clients of all servers, and is never stored. Thread-safe. */
public interface Presence extends AutoCloseable {

    /**
     * Another client in the space.
     *
     * @param id tells the clients of one user apart; it changes when the client connects again
     * @param user the name that the server has authenticated
     * @param state what that client has set; treat it as input of a user
     */
    record Peer(long id, String user, Map<String, String> state) {
        /** Copies the state. */
        public Peer {
            state = Map.copyOf(state);
        }
    }

    /**
     * Replaces what the others see of this client. Call it as often as you like: only the latest state is sent.
     *
     * @throws IllegalArgumentException if it has more than 4 KiB
     */
    void set(Map<String, String> state);

    /** {@return the other clients, in the order in which they came} There are none while this one is offline. */
    List<Peer> others();

    /** Calls a listener with the others now and whenever they change, in order, on a thread of the library. It may skip short-lived lists. */
    Subscription onChange(Consumer<? super List<Peer>> listener);

    /** Leaves. The space is still synchronised. */
    @Override
    void close();
}
