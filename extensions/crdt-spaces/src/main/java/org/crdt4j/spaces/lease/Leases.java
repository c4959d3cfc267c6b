// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.spaces.threads.SharedFailure;

/** The lease of this process. When it has ended, the next caller takes another. Thread-safe. */
public final class Leases {

    private final Store store;
    private final Duration duration;
    private final RankedLock taking = new RankedLock(Rank.LEASE);
    private final SharedFailure failure = new SharedFailure();
    private volatile HeldLease current;

    @GuardedBy("taking")
    private boolean isClosed;

    public Leases(Store store, Duration duration) {
        this.store = store;
        this.duration = duration;
        current = new HeldLease(store, duration);
    }

    /** Returns the replica ID of the last lease, without taking a new one. */
    public long replicaId() {
        return current.lease.identity();
    }

    public HeldLease current() {
        HeldLease known = current;
        if (!known.isOver()) {
            return known;
        }
        failure.lockOrThrow(taking);
        try {
            if (isClosed) {
                throw closed();
            }
            if (current.isOver()) {
                current = new HeldLease(store, duration);
            }
            return current;
        } catch (StoreException unreachable) {
            failure.failed(() -> new StoreException(String.valueOf(unreachable.getMessage()), unreachable.getCause()));
            throw unreachable;
        } finally {
            taking.unlock();
        }
    }

    /** Returns the exception for a use of spaces that are closed. */
    public static IllegalStateException closed() {
        return new IllegalStateException("the spaces are closed: open them again");
    }

    /** Gives a replica ID back. If the store does not answer, the lease expires instead. */
    public static void release(Store.Lease lease) {
        try {
            lease.release();
        } catch (StoreException unreachable) { // then it expires
        }
    }

    /** Takes no further lease, and returns the last one. */
    public Store.Lease close() {
        taking.lock();
        try {
            isClosed = true;
            current.end();
            return current.lease;
        } finally {
            taking.unlock();
        }
    }
}
