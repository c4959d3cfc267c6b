// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;
import org.crdt4j.yjs.deletion.RecordsInObjects;

/** A document as an object of a replica. Its storage has a change before the mutator returns, and before listeners hear of it. */
final class ReplicaBackend implements DocumentBackend {

    private static final CompletableFuture<Void> STORED = CompletableFuture.completedFuture(null);

    private final Replica replica;
    private final ReplicatedYDocument named;
    private final ReplicatedPresence shared;

    ReplicaBackend(Replica replica, String object, LongSupplier nanoTime) {
        this.replica = replica;
        this.named = ReplicatedYDocument.of(replica, object);
        this.shared = new ReplicatedPresence(replica, object, nanoTime);
    }

    @Override
    public ReplicatedYDocument named() {
        return named;
    }

    @Override
    public boolean isLoaded() {
        return replica.parts().succession().hasData();
    }

    @Override
    public int deletions() {
        return 0;
    }

    @Override
    public boolean mayGetRecordLate() {
        return true;
    }

    @Override
    public DeletionRecord deletionRecord() {
        return RecordsInObjects.read(replica, named.name());
    }

    @Override
    public int closeCode() {
        return 0;
    }

    @Override
    public void apply(ReplicatedYDocument document, byte[] update, String author) {
        document.apply(update);
    }

    @Override
    public CompletableFuture<Void> stored() {
        return STORED;
    }

    @Override
    public Subscription onPresence(Consumer<Map<Long, ClientState>> listener) {
        return shared.onChange(listener);
    }

    @Override
    public void share(Map<Long, ClientState> news) {
        shared.send(news);
    }

    @Override
    public void resume() {
        shared.resume();
    }

    @Override
    public void close() {
        shared.finish();
    }
}
