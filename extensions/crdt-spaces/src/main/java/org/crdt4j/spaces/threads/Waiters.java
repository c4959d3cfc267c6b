// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.threads.Shortage;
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

    private static final class Waiter<K, T extends @Nullable Object> {
        final K key;
        final CompletableFuture<T> future;

        /* whether a thread is handing its outcome to an executor */
        volatile boolean isTaken;

        Waiter(K key, CompletableFuture<T> future) {
            this.key = key;
            this.future = future;
        }
    }

    /* Most lists are empty most of the time, and then have no map. */
    @GuardedBy("this")
    private @Nullable Map<CompletableFuture<T>, Waiter<K, T>> waiting;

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
            waiting.put(future, new Waiter<>(key, future));
        }
        var unused = future.handle((result, failure) -> remove(future));
    }

    /** Takes a future out, and returns whether it was waiting. The caller then has to complete it. */
    public synchronized boolean remove(CompletableFuture<?> future) {
        Waiter<K, T> waiter = waiting == null ? null : waiting.remove(future);
        if (waiting != null && waiting.isEmpty()) {
            waiting = null;
        }
        return waiter != null && !waiter.isTaken;
    }

    public synchronized boolean isEmpty() {
        return waiting == null;
    }

    /** Returns the keys that meet a condition. */
    public synchronized List<K> keys(Predicate<? super K> condition) {
        return waiting == null
                ? List.of()
                : select(condition).stream().map(waiter -> waiter.key).toList();
    }

    /**
     * Takes the futures out whose keys meet a condition, and completes each in a task of its own, since that runs code of the application. If
     * this lacks heap, the futures that have no task yet go on waiting, so the call can be repeated.
     */
    public void complete(Predicate<? super K> condition, T result, Executor executor) {
        end(condition, waiter -> () -> waiter.future.complete(result), executor);
    }

    /** Like {@link #complete}, with a failure for each key. */
    public void fail(Predicate<? super K> condition, Function<? super K, Throwable> failures, Executor executor) {
        end(
                condition,
                waiter -> {
                    Throwable failure = failures.apply(waiter.key);
                    return () -> waiter.future.completeExceptionally(failure);
                },
                executor);
    }

    private void end(Predicate<? super K> condition, Function<Waiter<K, T>, Runnable> outcomes, Executor executor) {
        List<Waiter<K, T>> taken = take(condition);
        int next = 0;
        try {
            for (; next < taken.size(); next++) {
                Runnable outcome = outcomes.apply(taken.get(next));
                executor.execute(() -> Shortage.outlast(outcome));
                boolean unused = remove(taken.get(next).future);
            }
        } finally {
            for (; next < taken.size(); next++) {
                taken.get(next).isTaken = false;
            }
        }
    }

    private synchronized List<Waiter<K, T>> take(Predicate<? super K> condition) {
        List<Waiter<K, T>> taken = select(condition);
        for (int index = 0; index < taken.size(); index++) {
            taken.get(index).isTaken = true;
        }
        return taken;
    }

    @GuardedBy("this")
    private List<Waiter<K, T>> select(Predicate<? super K> condition) {
        if (waiting == null) {
            return List.of();
        }
        List<Waiter<K, T>> selected = new ArrayList<>();
        for (Waiter<K, T> waiter : waiting.values()) {
            if (!waiter.isTaken && condition.test(waiter.key)) {
                selected.add(waiter);
            }
        }
        return selected;
    }
}
