// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Opens shards for calls that have a timeout of their own. Such a call gives up only in an outage: with a short timeout, it would otherwise
 * fail whenever its shard happens to be closed. Thread-safe.
 */
final class TimedOpening {

    private static final long CHECK_MILLIS = 20;
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final class Opening extends FutureTask<Boolean> {

        volatile boolean hasBegun;

        Opening(Callable<Boolean> open) {
            super(open);
        }

        @Override
        public void run() {
            hasBegun = true;
            super.run();
        }
    }

    private final Shards shards;
    private final Contact contact;
    private final Executor threads;
    private final Map<Integer, Opening> running = new ConcurrentHashMap<>();

    TimedOpening(Shards shards, Contact contact, Executor threads) {
        this.shards = shards;
        this.contact = contact;
        this.threads = threads;
    }

    /** Like {@link Shards#acquire}, but returns null if the brokers do not answer and a time of {@link System#nanoTime} has passed. */
    @Nullable
    Shard acquire(int partition, long deadline) throws InterruptedException {
        return shards.peek(partition) != null || awaitOpening(partition, deadline) ? shards.acquire(partition) : null;
    }

    private boolean awaitOpening(int partition, long deadline) throws InterruptedException {
        Opening opening = begin(partition);
        long start = System.nanoTime();
        do {
            try {
                opening.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException notYet) {
                if (System.nanoTime() - start > START_NANOS && !opening.hasBegun) {
                    return true; // no thread can be started, so the caller opens the shard itself
                }
            } catch (CancellationException noHeap) {
                return true;
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof KafkaObjectsException ours) {
                    throw ours.copy();
                }
                return true; // the caller opens the shard itself, and gets the exception
            }
        } while (System.nanoTime() - deadline < 0 || !contact.isUnreachable());
        return false;
    }

    private Opening begin(int partition) {
        Integer key = partition; // boxed now, since the removal must not need heap
        Opening task = new Opening(() -> {
            try {
                return shards.with(partition, shard -> true);
            } finally {
                running.remove(key);
            }
        });
        try {
            Opening earlier = running.putIfAbsent(key, task);
            if (earlier != null) {
                return earlier;
            }
            threads.execute(task);
            return task;
        } catch (Error noHeap) { // other callers may be waiting for the task already
            running.remove(key, task);
            task.cancel(false);
            throw noHeap;
        }
    }
}
