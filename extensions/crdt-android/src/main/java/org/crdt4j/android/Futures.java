// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/** Completes the futures of the application. */
final class Futures {

    /** Each task has a thread, so code of the application that blocks delays no other. */
    static final Executor THREADS = task -> pool().execute(task);

    private static @Nullable Workers pool;

    private Futures() {}

    /* It is not created by the initialiser, since a class whose initialiser has lacked a thread stays unusable. */
    private static synchronized Workers pool() {
        if (pool == null) {
            pool = Workers.unlimited("crdt4j-android", new ThreadFailure("AppSpaces", "Restart the app"));
        }
        return pool;
    }

    /** Returns a future with the same outcome, which its holder may cancel without an effect on others. */
    static <T> CompletableFuture<T> copyOf(CompletableFuture<T> source) {
        if (source.isDone() && !source.isCompletedExceptionally()) {
            return CompletableFuture.completedFuture(source.join());
        }
        CompletableFuture<T> copy = new CompletableFuture<>();
        forward(source, copy);
        return copy;
    }

    /** Passes on an outcome on a thread of its own. A failure is passed on without the wrapper that futures add. */
    static <T> void forward(CompletableFuture<T> source, CompletableFuture<T> target) {
        var unused = source.whenCompleteAsync(
                (result, failure) -> {
                    if (failure == null) {
                        target.complete(result);
                    } else {
                        Throwable cause = failure.getCause();
                        target.completeExceptionally(
                                failure instanceof CompletionException && cause != null ? cause : failure);
                    }
                },
                THREADS);
    }
}
