// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.spaces.store.Store;

/** The lease of this process. When it has ended, the next caller takes another. Thread-safe. */
final class Leases {

    private final Store store;
    private final Duration duration;
    private final ReentrantLock taking = new ReentrantLock();
    private volatile Tenure current;
    private boolean isClosed;

    Leases(Store store, Duration duration) {
        this.store = store;
        this.duration = duration;
        current = new Tenure(store, duration);
    }

    /** Returns the identity of the last lease, without taking a new one. */
    long identity() {
        return current.lease.identity();
    }

    Tenure current() {
        Tenure known = current;
        if (!known.isOver()) {
            return known;
        }
        taking.lock();
        try {
            if (isClosed) {
                throw Engine.closed();
            }
            if (current.isOver()) {
                current = new Tenure(store, duration);
            }
            return current;
        } finally {
            taking.unlock();
        }
    }

    /** Takes no further lease, and returns the last one. */
    Store.Lease close() {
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
