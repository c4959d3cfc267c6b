// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.runtime.Diagnostics;

/**
 * Has a client set aside the changes that a loaded copy gets while its space leaves the device. The copy stays open while a thread uses it, and
 * that thread may be waiting for a confirmation. So the changes are passed on whenever a confirmation needs that, and a last time when the copy
 * is closed. Thread-safe.
 */
final class LastChanges {

    /** Sets changes aside. Any thread may call it. */
    @FunctionalInterface
    interface Keeper {
        /**
         * Takes the changes that the store of the device lacks. The caller holds the lock of the replica.
         *
         * @param passedOn the events that earlier calls have taken
         * @return whether the changes are stored as work that awaits access
         */
        CompletableFuture<Boolean> keep(Replica copy, VersionVector passedOn);

        /** Takes the news that the copy can no longer be changed. */
        default void closed() {}
    }

    private final String space;
    private final Replica replica;
    private final Unconfirmed unconfirmed;
    private final Diagnostics diagnostics;

    /* the number of the last change that is stored as work that awaits access */
    private final AtomicLong lastKept = new AtomicLong();

    /* These two are written under the lock of the replica. A change builds on the earlier ones, so it counts as kept only if they are. */
    private VersionVector passedOn = VersionVector.empty();
    private volatile CompletableFuture<Boolean> areAllKept = CompletableFuture.completedFuture(true);

    private volatile boolean isClosed;

    LastChanges(String space, Replica replica, Unconfirmed unconfirmed, Diagnostics diagnostics) {
        this.space = space;
        this.replica = replica;
        this.unconfirmed = unconfirmed;
        this.diagnostics = diagnostics;
    }

    /** Returns the number of the last change of the copy. */
    long lastNumber() {
        return unconfirmed.lastNumber();
    }

    /** Records that the changes up to a number are stored as work that awaits access. */
    void keptUpTo(long number) {
        lastKept.accumulateAndGet(number, Math::max);
    }

    /** Returns whether the changes up to a number are stored as work that awaits access. They are passed on first, if necessary. */
    CompletableFuture<Boolean> keep(long number, Keeper keeper) {
        if (number <= lastKept.get()) {
            return CompletableFuture.completedFuture(true);
        }
        passOn(keeper);
        return areAllKept.thenApply(unused -> number <= lastKept.get());
    }

    /** Passes on the rest, before the replica is closed. */
    void close(Keeper keeper) {
        passOn(keeper);
        isClosed = true;
        keeper.closed();
    }

    private void passOn(Keeper keeper) {
        if (unconfirmed.hasStopped()) {
            return; // its objects may be changed halfway, so only onLost gets what is not stored
        }
        try {
            ReplicaHost.of(replica).atomically(() -> take(keeper));
        } catch (RuntimeException failure) { // onLost gets them all the same
            if (!isClosed) {
                diagnostics.failed("the last changes of space '" + space + "' cannot be set aside", failure);
            }
        }
    }

    private boolean take(Keeper keeper) {
        CompletableFuture<Boolean> areNewOnesKept = CompletableFuture.completedFuture(false);
        try {
            areNewOnesKept = keeper.keep(replica, passedOn);
            return true;
        } finally {
            passedOn = replica.version(); // afterwards, since taking the changes may make events
            long number = lastNumber();
            areAllKept = areAllKept.thenCombine(areNewOnesKept, (earlier, now) -> {
                keptUpTo(earlier && now ? number : 0);
                return earlier && now;
            });
        }
    }
}
