// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
@SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
public final class Waiters<K, T extends @Nullable Object> {

    /* Most lists are empty most of the time, and then have no map. */
    @GuardedBy("this")
    private @Nullable Map<CompletableFuture<T>, K> waiting;

    /** Cancels a future that only serves another one as soon as that one is done, so that a wait which was given up is forgotten everywhere. */
    public static void passCancellation(CompletableFuture<?> from, CompletableFuture<?> to) {
        if (!to.isDone()) {
            var unused = from.handle((result, failure) -> !to.isDone() && to.cancel(false));
        }
    }

    /** Keeps a future until it is done. */
    public void add(K key, CompletableFuture<T> future) {
        synchronized (this) {
            waiting = waiting == null ? new LinkedHashMap<>(2) : waiting;
            waiting.put(future, key);
        }
        var unused = future.handle((result, failure) -> remove(future));
    }

    /** Takes a future out, and returns whether it was waiting. The caller then has to complete it. */
    public synchronized boolean remove(CompletableFuture<?> future) {
        boolean wasWaiting = waiting != null && waiting.remove(future) != null;
        if (waiting != null && waiting.isEmpty()) {
            waiting = null;
        }
        return wasWaiting;
    }

    public synchronized boolean isEmpty() {
        return waiting == null;
    }

    /** Returns the keys that meet a condition. */
    public synchronized List<K> keys(Predicate<? super K> condition) {
        return waiting == null
                ? List.of()
                : waiting.values().stream().filter(condition).toList();
    }

    /** Takes the futures out whose keys meet a condition, and completes each in a task of its own, since that runs code of the application. */
    public void complete(Predicate<? super K> condition, T result, Executor executor) {
        take(condition).forEach((future, key) -> executor.execute(() -> future.complete(result)));
    }

    /** Like {@link #complete}, with a failure for each key. */
    public void fail(Predicate<? super K> condition, Function<? super K, Throwable> failures, Executor executor) {
        take(condition).forEach((future, key) -> {
            Throwable failure = failures.apply(key);
            executor.execute(() -> future.completeExceptionally(failure));
        });
    }

    private synchronized Map<CompletableFuture<T>, K> take(Predicate<? super K> condition) {
        if (waiting == null) {
            return Map.of();
        }
        Map<CompletableFuture<T>, K> taken = new LinkedHashMap<>();
        waiting.forEach((future, key) -> {
            if (condition.test(key)) {
                taken.put(future, key);
            }
        });
        taken.keySet().forEach(this::remove);
        return taken;
    }
}
