// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.jspecify.annotations.Nullable;

/** Tells the application of dropped changes, and lets closing wait until it has heard of all. Thread-safe. */
public final class Losses {

    /* The patience is chosen for the store, and may be too short for a listener that saves a file. */
    private static final Duration LEAST_WAIT = Duration.ofSeconds(10);

    private final Consumer<? super LostChangesException> onLost;
    private final Consumer<LostChangesException> dropped;
    private final Executor callbacks;
    private final Diagnostics diagnostics;
    private final Set<Report> pending = ConcurrentHashMap.newKeySet();

    /* The spaces that will store nothing more. Each reports its loss when its last user has left. */
    private final Set<LoadedSpace> ended = ConcurrentHashMap.newKeySet();

    /** {@code dropped} hears of each loss before the application, and must not block. */
    Losses(
            Consumer<? super LostChangesException> onLost,
            Consumer<LostChangesException> dropped,
            Executor callbacks,
            Diagnostics diagnostics) {
        this.onLost = onLost;
        this.dropped = dropped;
        this.callbacks = callbacks;
        this.diagnostics = diagnostics;
    }

    void ended(LoadedSpace space) {
        ended.add(space);
    }

    void closed(LoadedSpace space) {
        ended.remove(space);
    }

    /** Records a loss for which closing has to wait. Takes no lock; the result starts the call of the application. */
    Runnable add(LostChangesException loss) {
        diagnostics.losses.increment();
        Report report = new Report(loss);
        pending.add(report);
        return () -> {
            dropped.accept(loss);
            callbacks.execute(report);
        };
    }

    /** Reports the losses of the spaces that are still in use. */
    void reportAll() {
        ended.forEach(LoadedSpace::reportLoss);
    }

    /** Whether the current thread is in a call of the application. */
    boolean isReportingHere() {
        return pending.stream().anyMatch(report -> report.thread == Thread.currentThread());
    }

    /** Waits until the calls of the application have returned, except for the one that the current thread may be in. */
    void await(Duration patience) {
        long end = System.nanoTime() + Math.max(patience.toNanos(), LEAST_WAIT.toNanos());
        try {
            for (Report report : pending) {
                if (report.thread != Thread.currentThread()
                        && !report.done.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    Diagnostics.LOGGER.log(Level.WARNING, "onLost has not returned for: " + report.loss.getMessage());
                }
            }
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Report implements Runnable {

        final LostChangesException loss;
        final CountDownLatch done = new CountDownLatch(1);
        volatile @Nullable Thread thread;

        Report(LostChangesException loss) {
            this.loss = loss;
        }

        @Override
        public void run() {
            thread = Thread.currentThread();
            try {
                onLost.accept(loss);
            } catch (Exception failure) {
                Diagnostics.LOGGER.log(Level.ERROR, "onLost has failed for: " + loss.getMessage(), failure);
            } finally {
                pending.remove(this);
                done.countDown();
            }
        }
    }
}
