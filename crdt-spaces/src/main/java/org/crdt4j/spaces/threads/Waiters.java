// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Futures that wait, in the order in which they were added. A future that its caller gives up, by cancelling it or by a timeout, is forgotten at
 * once. Thread-safe. The conditions run under the monitor, so they must take no lock.
 *
 * @param <K> what a future waits for
 * @param <T> the result of the futures
 */
public final class Waiters<K, T extends @Nullable Object> {

    /* Waiters are compared by identity, since several may have the same key. */
    private final class Waiter {
        final K key;
        final CompletableFuture<T> future;

        Waiter(K key, CompletableFuture<T> future) {
            this.key = key;
            this.future = future;
        }
    }

    /* Most lists are empty most of the time, and then have no set. */
    @GuardedBy("this")
    private @Nullable Set<Waiter> waiting;

    /** Cancels a future that only serves another one as soon as that one is done, so that a wait which was given up is forgotten everywhere. */
    public static void passCancellation(CompletableFuture<?> from, CompletableFuture<?> to) {
        if (!to.isDone()) {
            var unused = from.handle((result, failure) -> !to.isDone() && to.cancel(false));
        }
    }

    /** Keeps a future until it is done. */
    public void add(K key, CompletableFuture<T> future) {
        Waiter waiter = new Waiter(key, future);
        synchronized (this) {
            waiting = waiting == null ? new LinkedHashSet<>(2) : waiting;
            waiting.add(waiter);
        }
        var unused = future.handle((result, failure) -> forget(waiter));
    }

    private synchronized boolean forget(Waiter waiter) {
        boolean wasWaiting = waiting != null && waiting.remove(waiter);
        if (waiting != null && waiting.isEmpty()) {
            waiting = null;
        }
        return wasWaiting;
    }

    public synchronized boolean isEmpty() {
        return waiting == null;
    }

    /** Returns the keys that meet a condition. */
    public List<K> keys(Predicate<? super K> condition) {
        List<K> keys = new ArrayList<>(0);
        find(condition).forEach(waiter -> keys.add(waiter.key));
        return keys;
    }

    /** Takes the futures out whose keys meet a condition, and completes each in a task of its own, since that runs code of the application. */
    public void complete(Predicate<? super K> condition, T result, Executor executor) {
        take(condition).forEach(waiter -> executor.execute(() -> waiter.future.complete(result)));
    }

    /** Like {@link #complete}, with a failure for each key. */
    public void fail(Predicate<? super K> condition, Function<? super K, Throwable> failures, Executor executor) {
        for (Waiter waiter : take(condition)) {
            Throwable failure = failures.apply(waiter.key);
            executor.execute(() -> waiter.future.completeExceptionally(failure));
        }
    }

    private synchronized List<Waiter> take(Predicate<? super K> condition) {
        List<Waiter> found = find(condition);
        found.forEach(this::forget);
        return found;
    }

    private synchronized List<Waiter> find(Predicate<? super K> condition) {
        if (waiting == null) {
            return List.of();
        }
        List<Waiter> found = new ArrayList<>();
        for (Waiter waiter : waiting) {
            if (condition.test(waiter.key)) {
                found.add(waiter);
            }
        }
        return found;
    }
}
