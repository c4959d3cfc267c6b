// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.store.EventsBeyond;
import org.crdt4j.replica.store.Token;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.threads.Workers;

/** The threads that wait until the replica has seen the events of a version or a token. Guarded by the replica's lock, which is not held while waiting. */
public final class Waiters {

    /* "over" is called when the wait ends, successfully or not */
    private record Waiter(Token wanted, Runnable over) {}

    private final EventsBeyond beyond;
    private final ReplicaLock lock;
    private List<Waiter> waiting = Collections.emptyList();

    public Waiters(EventsBeyond beyond, ReplicaLock lock) {
        this.beyond = beyond;
        this.lock = lock;
    }

    /** Waits until the events are reflected; returns whether that happened in time. Must be called without the lock. */
    public boolean await(Token wanted, Duration timeout) throws InterruptedException {
        var latch = new CountDownLatch(1);
        var waiter = new Waiter(wanted, latch::countDown);
        if (!addUnlessSeen(waiter)) {
            return true;
        }
        boolean over = false;
        try {
            over = latch.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } finally {
            remove(waiter);
        }
        return over && lock.call(() -> hasSeen(wanted));
    }

    /** Like {@link #await}, without blocking: the future completes on a thread of the common pool, without the lock. */
    public CompletableFuture<Boolean> awaitAsync(Token wanted, Duration timeout) {
        var over = new CompletableFuture<Boolean>();
        var waiter = new Waiter(wanted, () -> over.complete(true));
        if (!addUnlessSeen(waiter)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> seen = Workers.shared()
                .completeOnTimeout(over, false, timeout)
                .thenApplyAsync(inTime -> {
                    remove(waiter);
                    return lock.call(() -> inTime && hasSeen(wanted));
                });
        var unused = seen.whenComplete((result, failure) -> {
            if (seen.isCancelled()) {
                remove(waiter);
                over.complete(false); // cancels the timer
            }
        });
        return seen;
    }

    private boolean addUnlessSeen(Waiter waiter) {
        return lock.call(() -> {
            if (hasSeen(waiter.wanted)) {
                return false;
            }
            waiting = OnDemand.list(waiting);
            return waiting.add(waiter);
        });
    }

    private void remove(Waiter waiter) {
        lock.run(() -> waiting.removeIf(each -> each == waiter));
    }

    private boolean hasSeen(Token wanted) {
        if (beyond.reflects(wanted)) {
            return true;
        }
        lock.checkReady();
        return false;
    }

    public int count() {
        return waiting.size();
    }

    /** Wakes the waiters whose events have arrived. */
    void wake() {
        if (!waiting.isEmpty()) {
            waiting.stream().filter(waiter -> beyond.reflects(waiter.wanted)).forEach(waiter -> waiter.over.run());
        }
    }

    /** Wakes all waiters, since no more events will arrive. */
    public void wakeAll() {
        waiting.forEach(waiter -> waiter.over.run());
    }
}
