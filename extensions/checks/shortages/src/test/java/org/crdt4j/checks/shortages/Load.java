// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The requests of an application: a thread that writes, and goes on after any error. Only the writes themselves need heap. */
final class Load {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int MAX_WRITES = 1 << 16;

    private final String name;
    private final Part part;
    private final Event.Sink events;
    private final CompletableFuture<?>[] futures = new CompletableFuture<?>[MAX_WRITES];
    private int next;
    private int oldest;
    private int ticksPerWrite;
    private long ticks;
    private volatile boolean isEnded;

    Load(String name, Part part, Event.Sink events) {
        this.name = name;
        this.part = part;
        this.events = events;
    }

    void start() {
        Thread thread = new Thread(this::run, "load-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Sets how many ticks of 50 ms lie between two writes, once the current write has returned. Zero stops the writes. */
    synchronized void setPace(int newTicksPerWrite) {
        ticksPerWrite = newTicksPerWrite;
    }

    void end() {
        isEnded = true;
    }

    private void run() {
        while (!isEnded) {
            write();
            recordOutcomes();
            LockSupport.parkNanos(TICK_NANOS);
        }
    }

    private synchronized void write() {
        if (ticksPerWrite > 0 && ticks++ % ticksPerWrite == 0 && next < MAX_WRITES) {
            int write = next++;
            events.record(Event.BEGUN, write);
            try {
                futures[write] = part.write(Ledger.element(name, write));
                events.record(Event.RETURNED, write);
            } catch (Throwable failure) {
                events.record(Event.THROWN, write);
                log(failure);
            }
        }
    }

    private void recordOutcomes() {
        for (int write = oldest; write < next; write++) {
            CompletableFuture<?> future = futures[write];
            if (future != null && future.isDone()) {
                events.record(future.isCompletedExceptionally() ? Event.FAILED : Event.ACKNOWLEDGED, write);
                futures[write] = null;
                logFailureOf(future);
            }
            if (write == oldest && futures[write] == null) {
                oldest++;
            }
        }
    }

    private static void logFailureOf(CompletableFuture<?> future) {
        try {
            future.join();
        } catch (Throwable failure) {
            log(failure);
        }
    }

    /** Prints the failure of a request in a child, if there is heap for that. */
    static void log(Throwable failure) {
        try {
            if (!(failure instanceof OutOfMemoryError)) {
                System.out.println(
                        Thread.currentThread().getName().concat(" has got ").concat(failure.toString()));
            }
        } catch (Throwable noHeap) {
            // The ledger has the outcome.
        }
    }
}
