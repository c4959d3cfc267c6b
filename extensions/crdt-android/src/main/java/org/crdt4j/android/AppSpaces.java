// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import static org.crdt4j.android.Futures.THREADS;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * The spaces of an app, which its screens and background jobs share. They are opened for the first user and closed after the last one, so an app
 * that needs no space has no connection. No method blocks or uses the disk, so the main thread may call all of them.
 *
 * <p>Keep one instance for each file, for example in your {@code Application}. Futures complete on a thread of the library. Thread-safe.
 *
 * <p>While nothing changes, open spaces make no call to their store. They keep one connection, on which the server sends a few bytes
 * every 15 seconds. Without a network they try again after pauses of up to 30 seconds.
 */
public final class AppSpaces {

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
     * Begins to read a space from the device into memory, and keeps it there until the result is closed. The result is there at once, so that a
     * caller who stops waiting can always close it.
     */
    public OpenSpace open(String name) {
        Store.checkName(Objects.requireNonNull(name, "name"));
        Period period = enter();
        /* A space with a listener is loaded, and is never unloaded. */
        CompletableFuture<Subscription> listening =
                period.opened.thenApplyAsync(spaces -> spaces.space(name).onChange("", change -> {}), THREADS);
        CompletableFuture<Spaces> loaded = listening.thenCompose(listener -> period.opened);
        return new OpenSpace(name, loaded, () -> {
            var unused =
                    listening.thenAcceptAsync(Subscription::close, THREADS).handle((done, failure) -> leave(period));
        });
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
        CompletableFuture<Void> sent = period.opened.thenComposeAsync(
                spaces ->
                        spaces.whenEdited().thenCompose(edited -> spaces.sync().sendAll(timeout)),
                THREADS);
        CompletableFuture<Void> result = new CompletableFuture<>();
        Futures.forward(
                CompletableFuture.anyOf(sent, result) // the result is first only if the caller has cancelled it
                        .handle((done, failure) -> leave(period))
                        .thenCompose(isLast -> isLast ? period.closed : sent)
                        .thenCompose(closed -> sent),
                result);
        return result;
    }

    /**
     * Tells the spaces that the network or the token has changed, like {@link Spaces#reconnect}. It does nothing while they are closed.
     * {@link NetworkChanges} calls it for the network.
     */
    public synchronized void reconnect() {
        if (latest != null && latest.users > 0) {
            var unused = latest.opened.thenAcceptAsync(Spaces::reconnect, THREADS);
        }
    }

    /**
     * Returns a future that completes when the spaces have no user and are closed, for example to delete the file after a logout. It fails like
     * {@link Spaces#close}.
     */
    public synchronized CompletableFuture<Void> whenClosed() {
        return latest == null ? CompletableFuture.completedFuture(null) : Futures.copyOf(latest.closed);
    }

    private synchronized Period enter() {
        if (latest == null || latest.opened.isCompletedExceptionally()) {
            latest = new Period(CompletableFuture.supplyAsync(this::openSpaces, THREADS));
        } else if (latest.users == 0) { // the file is free only when the closing has ended
            latest = new Period(latest.closed.handleAsync((closed, failure) -> openSpaces(), THREADS));
        }
        latest.users++;
        return latest;
    }

    private Spaces openSpaces() {
        return Objects.requireNonNull(opening.get(), "the supplier of the spaces has returned null");
    }

    /* Returns whether the caller was the last user. */
    private synchronized boolean leave(Period period) {
        if (--period.users > 0) {
            return false;
        }
        CompletableFuture<Void> closing = period.opened
                .handle((spaces, failure) -> Optional.ofNullable(spaces))
                .thenAcceptAsync(opened -> opened.ifPresent(Spaces::close), THREADS);
        Futures.forward(closing, period.closed);
        return true;
    }
}
