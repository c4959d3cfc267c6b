// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** What a server needs of the open spaces. Thread-safe. */
public interface ServedSpaces {

    /** Returns the store, or throws if the spaces are closed. */
    Store store();

    /** Returns the threads for work that may wait for the store. */
    Executor workers();

    /** Runs code on a space, which is loaded if necessary. */
    <R> R use(String space, Function<Loaded, R> code);

    /** Applies what the store has now, if the space is loaded, unless its head has a tag that is known to be the latest. */
    void refresh(String space, @Nullable Long latestTag);

    /** A space in memory. It must not be kept. */
    interface Loaded {

        /** Returns the replica. */
        Replica replica();

        /** Returns a head of the log whose changes the replica has. */
        Store.Head head();

        /** Returns the heap that it takes. */
        long heapBytes();

        /** Returns the size of the changes that the store lacks. */
        long unconfirmedBytes();

        /** Applies and stores an upload, or throws and changes nothing. */
        void accept(String author, byte[] upload, Predicate<ReplicaId> mayWrite);

        /** Records that a client has the space, and may come back with changes after any time. */
        void expectLateChanges();

        /** Returns a future that completes when the store has all changes so far. */
        CompletableFuture<Void> confirmation();
    }
}
