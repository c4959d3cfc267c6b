// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.function.BooleanSupplier;

/**
 * The time by which the leases of a replica end. It stands still for a thread that runs a query, an update or a transaction, so that no
 * entry ends between two of its reads. Any thread may read it; the other methods need the replica's lock.
 */
public final class LeaseClock {

    private final ReplicaSettings settings;

    private BooleanSupplier isInsideLock = () -> false;

    /* Other threads read it without the lock, but they are not inside it, so the result does not matter. */
    private int holds;

    /* The first reading sets the time, since most updates need none. */
    private boolean isRead;
    private long time;

    LeaseClock(ReplicaSettings settings) {
        this.settings = settings;
    }

    /** Sets the test of whether the calling thread is in a change or a query of the replica. */
    public void knowLockBy(BooleanSupplier isInside) {
        isInsideLock = isInside;
    }

    /** Stops the time for the calling thread until {@link #release}. Such pairs of calls may be nested. */
    public void hold() {
        if (holds++ == 0) {
            isRead = false;
        }
    }

    public void release() {
        holds--;
    }

    long nanos() {
        if (holds == 0 || !isInsideLock.getAsBoolean()) {
            return settings.monotonicNanos();
        }
        if (!isRead) {
            time = settings.monotonicNanos();
            isRead = true;
        }
        return time;
    }
}
