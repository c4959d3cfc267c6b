// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.crdt4j.spaces.lease.Leases;
import org.crdt4j.spaces.threads.SerialQueue;

/**
 * The edits of the application that were called and are not made yet. Those of one space run in the order of their calls, and a space
 * without edits has no queue. Thread-safe.
 */
final class EditQueues {

    private final class Edits {
        final SerialQueue queue = SerialQueue.on(threads);
        CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    }

    private final Executor threads;

    /* The monitor guards these, and the last edit of each space. */
    private final Map<String, Edits> bySpace = new HashMap<>();
    private boolean isClosed;

    /** Creates queues on threads on which a task that blocks delays no other. */
    EditQueues(Executor threads) {
        this.threads = threads;
    }

    /** Adds an edit, and refuses it if closing has begun. */
    @SuppressWarnings("ReferenceEquality") // each edit has a future of its own
    synchronized void add(String space, Runnable edit) {
        if (isClosed) {
            throw Leases.closed();
        }
        Edits edits = bySpace.computeIfAbsent(space, name -> new Edits());
        CompletableFuture<Void> made = new CompletableFuture<>();
        edits.queue.execute(() -> {
            try {
                edit.run();
            } finally {
                Thread.interrupted(); // an interrupt of this edit must not reach the next one on this thread
                synchronized (this) {
                    if (edits.last == made) {
                        bySpace.remove(space);
                    }
                }
                made.complete(null);
            }
        });
        edits.last = made; // only now, since the queue may lack the heap to take the edit
    }

    /** Returns whether the calling thread is making an edit of a space. */
    synchronized boolean isCurrent(String space) {
        Edits edits = bySpace.get(space);
        return edits != null && edits.queue.isCurrent();
    }

    /** Returns a future that completes after the present edits, except for those that wait for the calling thread. */
    CompletableFuture<Void> whenMade() {
        List<CompletableFuture<Void>> last = new ArrayList<>();
        synchronized (this) {
            bySpace.values().stream().filter(edits -> !edits.queue.isCurrent()).forEach(edits -> last.add(edits.last));
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(last.toArray(CompletableFuture<?>[]::new));
        return all.isDone() ? all : all.thenRunAsync(() -> {}, threads); // what follows must not delay later edits
    }

    /** Refuses further edits, and waits for the present ones. An edit that is left after that time fails when it uses its space. */
    void close(Duration patience) {
        synchronized (this) {
            isClosed = true;
        }
        CompletableFuture<Void> made = whenMade();
        long start = System.nanoTime();
        boolean isInterrupted = false;
        while (!made.isDone()) {
            try {
                made.get(patience.toNanos() - (System.nanoTime() - start), TimeUnit.NANOSECONDS);
            } catch (InterruptedException interruption) {
                isInterrupted = true;
            } catch (ExecutionException | TimeoutException late) {
                break;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
