// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Completes the futures of the application. */
final class Futures {

    /** Each task has a thread, so code of the application that blocks delays no other. */
    static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "crdt4j-android");
        thread.setDaemon(true);
        return thread;
    });

    private Futures() {}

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
