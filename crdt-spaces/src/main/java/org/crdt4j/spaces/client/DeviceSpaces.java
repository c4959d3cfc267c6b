// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** What a client needs of the spaces on its device. Thread-safe. */
public interface DeviceSpaces {

    /** Returns the store. */
    Store store();

    /** Runs code on a space, which is loaded if necessary. */
    <R> R use(String space, Function<Loaded, R> code);

    /** Runs code of the application, and returns a future that completes when the device has stored its changes. */
    CompletableFuture<Void> confirm(String space, Runnable changes);

    /** Throws if the calling thread must not wait for another. */
    void checkMayWait(String action);

    /** Writes marks in one commit. */
    void save(List<Store.Append> marks);

    /**
     * Deletes a space from the device, and returns what it was.
     *
     * @param deleted runs once the store has deleted it, before the application can notice; on any thread, and perhaps repeatedly
     * @param hasLoss tells from the last version whether the application has to hear of lost changes
     */
    ReplicaObjects drop(String space, Cause cause, Runnable deleted, Predicate<VersionVector> hasLoss);

    /** Why a space is dropped. */
    enum Cause {
        /** The application has asked for it, and gets the copy. */
        ASKED,
        /** The user may no longer read it. */
        REVOKED,
        /** It was deleted at the server. */
        DELETED,
        /** The server has gone back, and this client cannot bring it forward. */
        RESTORED
    }

    /** A space in memory. It must not be kept. */
    interface Loaded {

        /** Returns the replica. */
        Replica replica();

        /** Returns a head of the local log whose changes the replica has. */
        Store.Head head();

        /** Returns the messages of the local log after its snapshot. */
        List<byte[]> storedMessages();

        /** Applies and stores messages of the server. Returns why one was not applied, or null. */
        @Nullable
        String receive(List<byte[]> messages);

        /** Returns a future that completes when the store has all changes so far. */
        CompletableFuture<Void> confirmation();
    }
}
