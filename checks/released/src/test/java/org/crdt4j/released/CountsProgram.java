// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.Storage;

/** Runs on the classes of any release. */
public final class CountsProgram implements AnyCounts {

    static final SourcePartition SALES = new SourcePartition("sales", 0);

    private final Storage storage = new InMemoryStorage();
    Replica replica = open();

    private Replica open() {
        return Replica.builder("shop")
                .storage(storage)
                .listenerExecutor(Runnable::run)
                .open();
    }

    ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> sold() {
        return replica.operations("sold", OpCounterMap.<String>type());
    }

    @Override
    public List<byte[]> receive(byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        replica.receive(message).replies().forEachRemaining(replies::add);
        return replies;
    }

    @Override
    public byte[] digest() {
        return replica.digest();
    }

    @Override
    public void restart() {
        replica.close();
        replica = open();
    }

    @Override
    public List<Object> counted() {
        return List.of(sold().value(), sold().position(SALES), sold().pending());
    }
}
