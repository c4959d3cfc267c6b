// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.crdt4j.spaces.threads.Waiters;
import org.crdt4j.threads.Retry;
import org.jspecify.annotations.Nullable;

/** The futures that wait until a log has the changes up to some number. Thread-safe. */
public final class Confirmations {

    private final Executor callbacks;
    private final Waiters<Long, @Nullable Void> waiting = new Waiters<>();
    private final Retry endWaits = new Retry(this::endWaits);

    @GuardedBy("this")
    private long confirmed;

    @GuardedBy("this")
    private @Nullable RuntimeException failure;

    @GuardedBy("this")
    private long failedAfter;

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
    @SuppressWarnings("NullAway") // a future of Void has only null
    public synchronized CompletableFuture<Void> of(long number) {
        if (number <= confirmed) {
            return CompletableFuture.completedFuture(null);
        } else if (failure != null) {
            CompletableFuture<Void> failed = new CompletableFuture<>();
            failed.completeExceptionally(failure);
            return failed;
        }
        CompletableFuture<Void> future = new CompletableFuture<>();
        waiting.add(number, future);
        return future;
    }

    /** Records that the log has the changes up to a number. Its futures complete also if there is no heap now. */
    public void confirm(long number) {
        synchronized (this) {
            confirmed = Math.max(confirmed, number);
        }
        endWaits.run();
    }

    /** Fails the futures of all changes that are not confirmed, now and later. Only the first reason counts. */
    public void fail(RuntimeException reason) {
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = reason;
            failedAfter = confirmed;
        }
        endWaits.run();
    }

    private void endWaits() {
        long last;
        RuntimeException reason;
        synchronized (this) {
            reason = failure;
            last = reason == null ? confirmed : failedAfter;
        }
        waiting.complete(awaited -> awaited <= last, null, callbacks);
        if (reason != null) {
            waiting.fail(awaited -> awaited > last, awaited -> reason, callbacks);
        }
    }
}
