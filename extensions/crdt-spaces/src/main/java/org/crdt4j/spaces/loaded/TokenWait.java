// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.threads.Workers;

/** A wait for a token. It keeps the space loaded, and goes on if its replica is replaced. Thread-safe. */
final class TokenWait {

    private static final Duration GRACE = Duration.ofSeconds(1);

    private final LoadedSpaces spaces;
    private final Executor callbacks;
    private final String space;
    private final ReadToken token;
    private final long nanos;
    private final long start = System.nanoTime();
    private final CompletableFuture<Boolean> seen = new CompletableFuture<>();

    private TokenWait(LoadedSpaces spaces, Executor callbacks, String space, ReadToken token, Duration timeout) {
        this.spaces = spaces;
        this.callbacks = callbacks;
        this.space = space;
        this.token = token;
        this.nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    }

    static CompletableFuture<Boolean> begin(
            LoadedSpaces spaces, Executor callbacks, String space, ReadToken token, Duration timeout) {
        Subscription pin = spaces.cache.pin(space);
        TokenWait wait = new TokenWait(spaces, callbacks, space, token, timeout);
        var unused = wait.seen.whenComplete((result, failure) -> pin.close());
        wait.ask();
        if (!wait.seen.isDone()) { // the replica uses the common pool of the JDK, which a lack of heap can stop
            var unusedToo = Workers.shared()
                    .completeOnTimeout(
                            wait.seen, false, Duration.ofNanos(wait.nanos).plus(GRACE));
        }
        return wait.seen;
    }

    private void ask() {
        try {
            spaces.use(space, this::ask);
        } catch (RuntimeException failure) {
            seen.completeExceptionally(failure);
        }
    }

    private boolean ask(LoadedSpace loaded) {
        Duration left = Duration.ofNanos(nanos - (System.nanoTime() - start));
        CompletableFuture<Boolean> here = loaded.replica().awaitAsync(token, left);
        if (here.isDone() && !here.isCompletedExceptionally()) {
            end(here.join(), loaded);
            return true;
        }
        spaces.reader.request(space); // the next poll may be a second away
        var unusedCancel = seen.whenComplete((result, failure) -> here.cancel(false));
        var unused = here.whenCompleteAsync(
                (isCovered, failure) -> {
                    if (failure == null) {
                        end(isCovered, loaded);
                    } else if (!seen.isDone()) { // the replica was closed
                        ask();
                    }
                },
                callbacks);
        return true;
    }

    /* The replica has events with the numbers of the token, but they may be those of a later holder of the replica ID. */
    private void end(boolean isCovered, LoadedSpace loaded) {
        try {
            seen.complete(isCovered && !loaded.isLost(token));
        } catch (StoreException unreachable) {
            seen.complete(false);
        } catch (RuntimeException failure) {
            seen.completeExceptionally(failure);
        }
    }
}
