// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The work that open spaces do at intervals. Thread-safe. */
final class Upkeep {

    /* With many loaded spaces a round takes long. The pause then grows, so that it takes a twentieth of a thread. */
    private static final int PAUSE_FACTOR = 20;
    private static final int ROUNDS_TO_A_THOROUGH_ONE = 10;

    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Engine engine;

    /* used by one round at a time */
    private long rounds;

    Upkeep(Engine engine) {
        this.engine = engine;
    }

    void start() {
        long poll = engine.settings.poll().toNanos();
        long idle = engine.settings.idle().toNanos();
        repeat(poll, poll, "the store cannot be polled now", engine.reader::poll);
        long trim = Math.max(SHORTEST_NANOS, Math.min(LONGEST_NANOS, idle / 2));
        repeat(trim, trim, "spaces cannot be unloaded now", engine.cache::trim);
        repeat(LONGEST_NANOS, LONGEST_NANOS, "the upkeep has failed", this::maintainAll);
    }

    /** Makes up for hints that were missed. A space that is loaded later has missed none. */
    void pollNow() {
        if (!engine.cache.values().isEmpty()) {
            engine.threads.timer.execute(() -> attempt("the store cannot be polled now", engine.reader::poll));
        }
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
        boolean isThorough = ++rounds % ROUNDS_TO_A_THOROUGH_ONE == 0;
        for (Resident resident : engine.cache.values()) {
            if (!resident.isStale()) { // replacing it needs the store
                attempt("the upkeep of a space has failed", () -> maintain(resident.name, isThorough));
            }
        }
    }

    /* lets a replica do what a node would have it do */
    private void maintain(String space, boolean isThorough) {
        Resident resident = engine.cache.acquireIfLoaded(space);
        if (resident == null) {
            return;
        }
        try {
            resident.expire();
            if (isThorough) {
                byte[] unused = resident.replica.digest();
                resident.replica.trim();
                resident.measureIfGrown();
            }
            resident.settle();
        } finally {
            engine.cache.releaseUnused(resident);
        }
    }
}
