// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.server.ServedSpaces;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Gives an endpoint what it needs of the open spaces. Thread-safe. */
final class ServerHost implements ServedSpaces {

    private final Engine engine;

    ServerHost(Engine engine) {
        this.engine = engine;
    }

    @Override
    public Store store() {
        return engine.openStore();
    }

    @Override
    public Executor workers() {
        return engine.threads.sessions;
    }

    @Override
    public <R> R use(String space, Function<Loaded, R> code) {
        return Caller.use(engine, space, resident -> code.apply(new Served(resident)));
    }

    @Override
    public void refresh(String space, @Nullable Long latestTag) {
        Resident resident = engine.cache.peek(space);
        if (latestTag == null || resident == null || resident.head().tag() != latestTag) {
            engine.reader.refresh(space);
        }
    }

    private record Served(Resident resident) implements Loaded {

        @Override
        public Replica replica() {
            return resident.replica;
        }

        @Override
        public Store.Head head() {
            return resident.head();
        }

        @Override
        public long heapBytes() {
            resident.measureIfGrown();
            return resident.heap();
        }

        @Override
        public long unconfirmedBytes() {
            return resident.unconfirmed.bytes();
        }

        @Override
        public void accept(String author, byte[] upload, Predicate<ReplicaId> mayWrite) {
            resident.accept(author, upload, mayWrite);
        }

        @Override
        public void expectLateChanges() {
            if (!resident.hasClients) {
                Milestones.noteClients(resident.engine.store, resident.name, resident.generation());
                resident.hasClients = true;
            }
        }

        @Override
        public CompletableFuture<Void> confirmation() {
            return resident.confirmation();
        }
    }
}
