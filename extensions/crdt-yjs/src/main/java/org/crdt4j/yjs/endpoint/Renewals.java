// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;

/**
 * Says when the browsers of a room are to renew their awareness. One that loses its connection forgets the states of the others, but not
 * their clocks. So after it has returned, it ignores idle users until they raise theirs, which they do only every 15 seconds. Thread-safe.
 */
final class Renewals {

    /* Each browser's state goes to all the others, so the pause grows with their number. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_A_BROWSER = TimeUnit.MILLISECONDS.toNanos(50);

    /* It sends a signal, and takes no lock. */
    private final Runnable askOthers;

    private final RankedLock lock = new RankedLock(Rank.LEAF);

    @GuardedBy("lock")
    private boolean isWanted;

    @GuardedBy("lock")
    private boolean isWantedElsewhere;

    @GuardedBy("lock")
    private long earliest;

    Renewals(long now, Runnable askOthers) {
        this.earliest = now;
        this.askOthers = askOthers;
    }

    void browserReturned() {
        lock.lock();
        try {
            isWanted = true;
            isWantedElsewhere = true;
        } finally {
            lock.unlock();
        }
    }

    void askedByOthers() {
        lock.lock();
        try {
            isWanted = true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether it is time for a renewal here. The other processes are then asked too, unless they have asked for it. */
    boolean takeDue(long now, int browsers) {
        lock.lock();
        try {
            if (!isWanted || now - earliest < 0) {
                return false;
            }
            if (isWantedElsewhere) {
                askOthers.run();
            }
            isWanted = false;
            isWantedElsewhere = false;
            earliest = now + PAUSE_NANOS + PAUSE_NANOS_A_BROWSER * browsers;
            return true;
        } finally {
            lock.unlock();
        }
    }
}
