// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.function.BinaryOperator;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;

/** A node that knows no record of the application. It calls only the API of 0.3.0. */
public final class OldRelay implements BinaryOperator<List<byte[]>> {

    /**
     * Stores messages, restarts, and returns all that it has.
     *
     * @param earlier the messages of a version to restore first; empty for none
     */
    @Override
    @SuppressWarnings("deprecation") // 0.3.0 has no other way to restore
    public List<byte[]> apply(List<byte[]> messages, List<byte[]> earlier) {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica relay = Replica.builder("relay").storage(storage).open();
                Replica past = Replica.builder("past").open()) {
            messages.forEach(relay::receive);
            earlier.forEach(past::receive);
            org.crdt4j.replica.ReplicaLog.of(relay).restore(past, name -> !earlier.isEmpty());
            relay.compact();
            relay.checkpoint();
        }
        try (Replica relay = Replica.builder("relay").storage(storage).open()) {
            return relay.deltasSince(VersionVector.empty());
        }
    }
}
