// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The work that open spaces do at intervals. Thread-safe. */
final class Upkeep {

    /* With many loaded spaces a round takes long. The pause then grows, so that it takes a twentieth of a thread. */
    private static final int PAUSE_FACTOR = 20;

    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Engine engine;
    private final Jobs jobs;

    Upkeep(Engine engine) {
        this.engine = engine;
        jobs = new Jobs(
                engine.threads.snapshots,
                this::maintain,
                failure -> engine.monitor.failed("the upkeep of a space has failed", failure));
    }

    void start() {
        long poll = engine.settings.poll().toNanos();
        long idle = engine.settings.idle().toNanos();
        repeat(poll, poll, "the store cannot be polled now", engine.reader::poll);
        long trim = Math.max(SHORTEST_NANOS, Math.min(LONGEST_NANOS, idle / 2));
        repeat(trim, trim, "spaces cannot be unloaded now", engine.cache::trim);
        long round = engine.settings.upkeep().toNanos();
        repeat(round, round, "the upkeep has failed", this::maintainAll);
    }

    void pollNow() {
        engine.threads.timer.execute(() -> attempt("the store cannot be polled now", engine.reader::poll));
    }

    private void repeat(long delay, long interval, String problem, Runnable work) {
        Runnable round = () -> {
            long took = attempt(problem, work);
            repeat(Math.max(interval, PAUSE_FACTOR * took), interval, problem, work);
        };
        Future<?> unused = engine.threads.timer.schedule(round, delay, TimeUnit.NANOSECONDS);
    }

    /* returns how long it took, unless it failed: that time was spent waiting */
    private long attempt(String problem, Runnable work) {
        long start = System.nanoTime();
        try {
            work.run();
            return Math.min(LONGEST_NANOS, System.nanoTime() - start);
        } catch (RuntimeException | Error failure) {
            engine.monitor.failed(problem, failure);
            return 0;
        }
    }

    private void maintainAll() {
        engine.cache.values().forEach(resident -> jobs.request(resident.name));
    }

    /** Lets the replica of a loaded space do what it would do between rounds of gossip. */
    void maintain(String space) {
        Resident resident = engine.cache.acquireIfLoaded(space);
        if (resident != null) {
            try {
                byte[] unused = resident.replica.digest();
                resident.unconfirmed.catchUp();
                resident.replica.trim();
            } finally {
                engine.cache.releaseUnused(resident);
            }
        }
    }
}
