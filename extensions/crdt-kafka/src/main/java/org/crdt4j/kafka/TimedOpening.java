// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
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

    private final Shards shards;
    private final Contact contact;
    private final Executor threads;
    private final Map<Integer, Future<?>> running = new ConcurrentHashMap<>();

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
        Future<?> opening = begin(partition);
        do {
            try {
                opening.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException notYet) { // the condition of the loop decides
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof KafkaObjectsException ours) {
                    throw ours.copy();
                }
                return true; // the caller opens the shard itself, and gets the exception
            }
        } while (System.nanoTime() - deadline < 0 || !contact.isUnreachable());
        return false;
    }

    private Future<?> begin(int partition) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            try {
                return shards.with(partition, shard -> true);
            } finally {
                running.remove(partition);
            }
        });
        Future<?> earlier = running.putIfAbsent(partition, task);
        if (earlier != null) {
            return earlier;
        }
        threads.execute(task);
        return task;
    }
}
