// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The spaces of an app, which its screens and background jobs share. They are opened for the first user and closed after the last one, so an app
 * that needs no space has no connection. No method blocks or uses the disk, so the main thread may call all of them.
 *
 * <p>Keep one instance for each file, for example in your {@code Application}. Futures complete on a thread of the library. Thread-safe.
 */
public final class AppSpaces {

    /* Each task has a thread, so code of the application that blocks delays no other. */
    private static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "crdt4j-android");
        thread.setDaemon(true);
        return thread;
    });

    /** The time from one opening of the spaces to their closing. */
    private static final class Period {
        final CompletableFuture<Spaces> opened;
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        int users;

        Period(CompletableFuture<Spaces> opened) {
            this.opened = opened;
        }
    }

    private final Supplier<Spaces> opening;

    /* The monitor guards this, and the number of its users. */
    private @Nullable Period latest;

    private AppSpaces(Supplier<Spaces> opening) {
        this.opening = opening;
    }

    /**
     * Returns spaces that are opened when they are needed.
     *
     * @param opening opens a new store and the spaces on it. It is called off the main thread, and again after each closing or failure
     */
    public static AppSpaces of(Supplier<Spaces> opening) {
        return new AppSpaces(Objects.requireNonNull(opening, "opening"));
    }

    /**
     * Reads a space from the device into memory, and keeps it there until the result is closed. It does not wait for the server.
     *
     * @return a future that fails if the spaces cannot be opened or the space cannot be read. If you cancel it, the result is closed for you
     */
    public CompletableFuture<OpenSpace> load(String name) {
        Store.checkName(Objects.requireNonNull(name, "name"));
        CompletableFuture<OpenSpace> result = new CompletableFuture<>();
        Period period = enter();
        var unused = period.opened
                .thenApplyAsync(spaces -> keepLoaded(period, spaces, name), THREADS)
                .whenCompleteAsync(
                        (open, failure) -> {
                            if (failure != null) {
                                leave(period);
                                result.completeExceptionally(causeOf(failure));
                            } else if (!result.complete(open)) {
                                open.close();
                            }
                        },
                        THREADS);
        return result;
    }

    private OpenSpace keepLoaded(Period period, Spaces spaces, String name) {
        Space space = spaces.space(name);
        Subscription listener = space.onChange("", change -> {}); // a space with a listener is never unloaded
        return new OpenSpace(
                spaces,
                space,
                () -> THREADS.execute(() -> {
                    try {
                        listener.close();
                    } finally {
                        leave(period);
                    }
                }));
    }

    /**
     * Does the work of a background job: it opens the spaces, sends the unsent changes of all of them, and closes them unless they have another
     * user. If nothing is unsent, it needs no network.
     *
     * @param timeout how long to wait for the server
     * @return a future that completes after that closing. It fails like {@link org.crdt4j.spaces.sync.DeviceSync#sendAll}, or if the spaces
     *     cannot be opened; the changes then stay on the device. Cancel it to stop early
     */
    public CompletableFuture<Void> sendAll(Duration timeout) {
        if (Objects.requireNonNull(timeout, "timeout").isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
        }
        Period period = enter();
        CompletableFuture<Void> sent =
                period.opened.thenComposeAsync(spaces -> spaces.sync().sendAll(timeout), THREADS);
        CompletableFuture<Void> result = new CompletableFuture<>();
        forward(
                CompletableFuture.anyOf(sent, result) // the result is first only if the caller has cancelled it
                        .handle((done, failure) -> leave(period))
                        .thenCompose(isLast -> isLast ? period.closed : sent)
                        .thenCompose(closed -> sent),
                result);
        return result;
    }

    /**
     * Returns a future that completes when the spaces have no user and are closed, for example to delete the file after a logout. It fails like
     * {@link Spaces#close}.
     */
    public CompletableFuture<Void> whenClosed() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        forward(lastClosing(), result);
        return result;
    }

    private synchronized CompletableFuture<Void> lastClosing() {
        return latest == null ? CompletableFuture.completedFuture(null) : latest.closed;
    }

    private synchronized Period enter() {
        if (latest == null || latest.users == 0) { // the file is free only when the last closing has ended
            latest = new Period(lastClosing().handleAsync((closed, failure) -> open(), THREADS));
        }
        latest.users++;
        return latest;
    }

    private Spaces open() {
        return Objects.requireNonNull(opening.get(), "the supplier of the spaces has returned null");
    }

    /* Returns whether the caller was the last user. */
    private synchronized boolean leave(Period period) {
        if (--period.users > 0) {
            return false;
        }
        forward(period.opened.handleAsync((spaces, failure) -> close(spaces), THREADS), period.closed);
        return true;
    }

    private static boolean close(@Nullable Spaces spaces) {
        if (spaces != null) {
            spaces.close();
        }
        return true;
    }

    private static void forward(CompletableFuture<?> source, CompletableFuture<Void> target) {
        var unused = source.whenCompleteAsync(
                (done, failure) -> {
                    if (failure == null) {
                        target.complete(null);
                    } else {
                        target.completeExceptionally(causeOf(failure));
                    }
                },
                THREADS);
    }

    private static Throwable causeOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
