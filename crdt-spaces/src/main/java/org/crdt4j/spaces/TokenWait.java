// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Subscription;

/** A wait for a token. It keeps the space loaded, and goes on if its replica is replaced. Thread-safe. */
final class TokenWait {

    private final Engine engine;
    private final String space;
    private final ReadToken token;
    private final long nanos;
    private final long start = System.nanoTime();
    private final CompletableFuture<Boolean> seen = new CompletableFuture<>();

    private TokenWait(Engine engine, String space, ReadToken token, Duration timeout) {
        this.engine = engine;
        this.space = space;
        this.token = token;
        this.nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    }

    static CompletableFuture<Boolean> begin(Engine engine, String space, ReadToken token, Duration timeout) {
        Subscription pin = engine.cache.pin(space);
        TokenWait wait = new TokenWait(engine, space, token, timeout);
        var unused = wait.seen.whenComplete((result, failure) -> pin.close());
        wait.ask();
        return wait.seen;
    }

    private void ask() {
        try {
            Caller.use(engine, space, this::ask);
        } catch (RuntimeException failure) {
            seen.completeExceptionally(failure);
        }
    }

    private boolean ask(Resident resident) {
        Duration left = Duration.ofNanos(nanos - (System.nanoTime() - start));
        CompletableFuture<Boolean> here = resident.replica.awaitAsync(token, left);
        if (!here.isDone()) {
            engine.reader.request(space); // the next poll may be a second away
        }
        var unusedCancel = seen.whenComplete((result, failure) -> here.cancel(false));
        var unused = here.whenComplete((result, failure) -> {
            if (failure == null) {
                seen.complete(result);
            } else if (!seen.isDone()) { // the replica was closed
                engine.threads.receipts.execute(this::ask);
            }
        });
        return true;
    }
}
