// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;

/** A replica with a storage, and a peer that asks it for deltas. */
public class StoredReplica implements ReopeningLaw.Way {

    protected final Replica peer;
    protected Replica replica;
    private final Supplier<Replica> opener;
    private int changesAtPeer;

    public StoredReplica(Supplier<Replica> opener, Replica peer) {
        this.opener = opener;
        this.peer = peer;
        replica = opener.get();
    }

    @Override
    public Replica objects() {
        return replica;
    }

    @Override
    public void transaction(Consumer<ReplicaObjects> changes) {
        replica.update(changes);
    }

    @Override
    public void listen(Runnable listener) {
        replica.onChange("", change -> listener.run());
    }

    @Override
    public boolean recover() {
        boolean hasStopped = replica.storageFailure().isPresent();
        if (hasStopped) {
            assertThrows(
                    IllegalStateException.class,
                    () -> replica.counter("refused").increment());
            assertThrows(IllegalStateException.class, replica::digest);
            reopen();
        }
        return hasStopped;
    }

    @Override
    public void reopen() {
        ReplicaId replicaId = replica.id();
        replica.close();
        replica = null; // the heap need not hold both
        replica = opener.get();
        assertEquals(replicaId, replica.id());
    }

    @Override
    public Runnable changeAtPeer(Consumer<ReplicaObjects> change) {
        List<byte[]> pushes = new ArrayList<>();
        Subscription sink = peer().onPush(pushes::add);
        change.accept(peer);
        sink.close();
        List<byte[]> messages = ++changesAtPeer % 2 == 0 ? pushes : peer.deltasSince(replica.version());
        return () -> messages.forEach(message -> replica.receive(message));
    }

    @Override
    public Replica peer() {
        replica.messagesSince(peer.version()).forEachRemaining(peer::receive);
        assertEquals(replica.version(), peer.version());
        return peer;
    }
}
