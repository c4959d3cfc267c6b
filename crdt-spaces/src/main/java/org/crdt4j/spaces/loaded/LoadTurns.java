// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;

/**
 * Loads large spaces in turn. The cache can count a space only when its log is in the heap, so many loads at once would exhaust the heap
 * before any of them waits for room. Small spaces never wait here. Thread-safe.
 */
final class LoadTurns {

    private static final int UNIT_BYTES = 64 << 10;

    /* A load has its log in the heap as it was read, unpacked, and decoded. */
    private static final int COPIES = 4;

    private final Store store;
    private final Duration patience;
    private final int allUnits;
    private final Semaphore units;

    LoadTurns(Store store, long memory, Duration patience) {
        this.store = store;
        this.patience = patience;
        allUnits = (int) Math.max(1, Math.min(Integer.MAX_VALUE, memory / COPIES / UNIT_BYTES));
        units = new Semaphore(allUnits, true);
    }

    /** Waits until a space may be loaded. The turn lasts until the result is closed. */
    Subscription await(String space) {
        /* A load that meets no other takes the whole budget, and so need not ask the store for its size. */
        if (!units.hasQueuedThreads() && units.tryAcquire(allUnits)) {
            return () -> units.release(allUnits);
        }
        int needed = (int) Math.min(allUnits, store.size(space) / UNIT_BYTES);
        try {
            if (needed > 0 && !units.tryAcquire(needed, patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new StoreException(
                        "space '" + space + "' has waited " + patience + " for the loads of other large spaces", null);
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted before space '" + space + "' was loaded", interruption);
        }
        return () -> units.release(needed);
    }
}
