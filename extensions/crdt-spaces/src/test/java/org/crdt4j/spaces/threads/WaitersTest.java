// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class WaitersTest {

    private final Waiters<Integer, String> waiters = new Waiters<>();

    private CompletableFuture<String> add(int key) {
        CompletableFuture<String> future = new CompletableFuture<>();
        waiters.add(key, future);
        return future;
    }

    @Test
    void aFutureThatIsGivenUpIsForgottenAtOnce() {
        add(1).cancel(false);
        CompletableFuture<String> kept = add(2);
        add(3).completeExceptionally(new TimeoutException());
        assertEquals(List.of(2), waiters.keys(key -> true));
        kept.cancel(false);
        assertTrue(waiters.isEmpty());
    }

    @Test
    void theFirstOutcomeCountsEvenIfItsTaskRunsLast() {
        CompletableFuture<String> first = add(1);
        CompletableFuture<String> second = add(2);
        List<Runnable> tasks = new ArrayList<>();
        waiters.fail(key -> key == 1, key -> new IllegalStateException("refused"), tasks::add);
        waiters.complete(key -> true, "stored", Runnable::run);
        assertFalse(first.isDone());
        tasks.forEach(Runnable::run);
        assertEquals("refused", first.exceptionally(Throwable::getMessage).join());
        assertEquals("stored", second.join());
    }

    @Test
    void aCancellationIsPassedBack() {
        CompletableFuture<String> outer = new CompletableFuture<>();
        Waiters.passCancellation(outer, add(1));
        assertFalse(waiters.isEmpty());
        outer.completeExceptionally(new TimeoutException());
        assertTrue(waiters.isEmpty());
    }
}
