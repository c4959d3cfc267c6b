// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The futures that wait until a log has the changes up to some number. Thread-safe. */
public final class Confirmations {

    private static final int LEAST_TO_PRUNE = 64;

    private record Waiter(long number, CompletableFuture<Void> future) {}

    private final Executor callbacks;

    @GuardedBy("this")
    private List<Waiter> waiting = List.of();

    @GuardedBy("this")
    private int pruneAt = LEAST_TO_PRUNE;

    @GuardedBy("this")
    private long confirmed;

    @GuardedBy("this")
    private @Nullable RuntimeException failure;

    /**
     * Creates an instance.
     *
     * @param confirmed the number up to which the log has the changes
     * @param callbacks completes the futures, since that runs code of the application
     */
    public Confirmations(long confirmed, Executor callbacks) {
        this.confirmed = confirmed;
        this.callbacks = callbacks;
    }

    /** Returns the number up to which the log has the changes. */
    public synchronized long confirmed() {
        return confirmed;
    }

    /** Returns a future that completes when the log has the changes up to a number, and fails if it never will. */
    public synchronized CompletableFuture<Void> of(long number) {
        if (number <= confirmed) {
            return CompletableFuture.completedFuture(null);
        } else if (failure != null) {
            CompletableFuture<Void> failed = new CompletableFuture<>();
            failed.completeExceptionally(failure);
            return failed;
        }
        if (waiting.isEmpty()) {
            waiting = new ArrayList<>(2);
            pruneAt = LEAST_TO_PRUNE;
        } else if (waiting.size() >= pruneAt) { // in an outage, callers give up by a timeout or by cancelling
            waiting.removeIf(each -> each.future.isDone());
            pruneAt = Math.max(LEAST_TO_PRUNE, 2 * waiting.size());
        }
        Waiter added = new Waiter(number, new CompletableFuture<>());
        waiting.add(added);
        return added.future;
    }

    /** Records that the log has the changes up to a number. */
    public void confirm(long number) {
        List<Waiter> before;
        synchronized (this) {
            confirmed = Math.max(confirmed, number);
            before = waiting;
            waiting = new ArrayList<>(0);
            for (Waiter each : before) {
                if (each.number > number) {
                    waiting.add(each);
                }
            }
        }
        for (Waiter each : before) {
            if (each.number <= number) {
                callbacks.execute(() -> each.future.complete(null));
            }
        }
    }

    /** Fails the futures of all changes that are not confirmed, now and later. Only the first reason counts. */
    public void fail(RuntimeException reason) {
        List<Waiter> lost;
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = reason;
            lost = waiting;
            waiting = List.of();
        }
        lost.forEach(each -> callbacks.execute(() -> each.future.completeExceptionally(reason)));
    }
}
