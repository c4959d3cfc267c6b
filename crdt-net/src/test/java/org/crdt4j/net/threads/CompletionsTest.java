// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.crdt4j.platform.Logger;
import org.crdt4j.testing.Await;
import org.crdt4j.threads.ThreadFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CompletionsTest {
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Completions completions =
            new Completions("completions", new ThreadFailure(Logger.named("org.crdt4j.net"), "test", "Restart"));
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void close() {
        released.complete(true);
        completions.close();
    }

    @Test
    void singleCompletion_runsInThePool() {
        CompletableFuture<Boolean> isVirtual = new CompletableFuture<>();

        completions.run(() -> isVirtual.complete(Thread.currentThread().isVirtual()));

        assertFalse(isVirtual.join());
    }

    @Test
    void blockingStagesBeyondThePool_getVirtualThreads_withTheClassLoaderOfTheApplication() {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        int stages = 2_000;

        for (int stage = 0; stage < stages; stage++) {
            completions.run(() -> {
                threads.add(Thread.currentThread());
                released.join();
            });
        }

        Await.until("all stages", () -> threads.size() == stages);
        assertTrue(threads.stream().filter(Thread::isVirtual).count() > stages / 2);
        threads.forEach(thread -> assertSame(loader, thread.getContextClassLoader()));
    }

    @Test
    void eachCompletionOfABurst_runsOnce() {
        AtomicIntegerArray runs = new AtomicIntegerArray(2_000);

        IntStream.range(0, runs.length()).forEach(index -> completions.run(() -> runs.incrementAndGet(index)));

        Await.until("all runs", () -> IntStream.range(0, runs.length()).allMatch(index -> runs.get(index) > 0));
        assertEquals(
                runs.length(), IntStream.range(0, runs.length()).map(runs::get).sum());
    }
}
