// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.crdt4j.platform.Logger;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pools for futures and for nodes, and their record of failures. */
@SuppressWarnings("try") // a refusal of threads only has to last for its block
final class PoolsTest {

    private static final String NAME = "pools-test";

    private final ThreadFailure failure = new ThreadFailure(Logger.named("org.crdt4j.net"), "the test", "Run it again");
    private final Workers futures = Workers.forFutures(NAME, failure);
    private final Workers serial = Workers.onDemand(NAME, 1, failure, Duration.ZERO, null);
    private final List<String> done = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        futures.close();
    }

    @Test
    void stagesThatWaitForALaterFuture_allEnd() throws InterruptedException {
        CompletableFuture<Boolean> last = new CompletableFuture<>();
        CountDownLatch ended = new CountDownLatch(40);
        for (int stage = 0; stage < 40; stage++) {
            futures.execute(() -> {
                assertTrue(last.join());
                ended.countDown();
            });
        }
        futures.execute(() -> last.complete(true));
        assertTrue(ended.await(2, MINUTES));
    }

    @Test
    void withoutThreads_futuresCompleteOnTheSharedThread_alsoAfterOneHasThrown() {
        try (var unused = ThreadStarts.refuse(NAME::equals)) {
            futures.execute(() -> {
                throw new IllegalStateException("thrown by a test");
            });
            for (int future = 0; future < 20; future++) {
                futures.execute(() -> done.add(Thread.currentThread().getName()));
            }
            Await.until("all futures", () -> done.size() == 20);
        }
        assertEquals(List.of("crdt4j-delays"), done.stream().distinct().toList());
        assertEquals(Optional.empty(), failure.get());
    }

    @Test
    void stageThatWaitsOnTheSharedThread_endsAfterTheShortage() {
        CompletableFuture<String> later = new CompletableFuture<>();
        try (var unused = ThreadStarts.refuse(NAME::equals)) {
            futures.execute(() -> {
                done.add("begun");
                done.add(later.join());
            });
            futures.execute(() -> later.complete("ended"));
            Await.until("the first stage", () -> !done.isEmpty());
        }
        Await.until("its end", () -> done.contains("ended"));
    }

    @Test
    void tasksWithoutAThread_runInOrderAfterTheShortage() {
        try (var unused = ThreadStarts.refuse(NAME::equals)) {
            serial.execute(() -> done.add("first"));
            serial.execute(() -> done.add("second"));
            assertEquals(2, serial.waitingTasks());
            assertTrue(failure.takeIncident());
            assertFalse(failure.takeIncident());
        }
        Await.until("both tasks", () -> done.size() == 2);
        assertEquals(List.of("first", "second"), done);
        assertEquals(Optional.empty(), failure.get());
    }

    @Test
    void start_throwsWithoutAThread_andReportsTheErrorOfItsTask() {
        try (var unused = ThreadStarts.refuse(NAME::equals)) {
            assertThrows(OutOfMemoryError.class, () -> serial.start("refused work", () -> done.add("refused")));
        }
        serial.start("reading", () -> {
            throw new StackOverflowError();
        });
        Await.until("the report", () -> failure.get().isPresent());
        assertEquals(Optional.of("reading failed with java.lang.StackOverflowError"), failure.get());
        assertEquals(List.of(), done);
    }

    @Test
    void eachDistinctError_isLoggedOnce_andTheFirstStaysReported() {
        try (CapturedLog log = new CapturedLog()) {
            for (String work : List.of("notes", "invoice", "notes", "invoice", "mail")) {
                failure.survived(work, new AssertionError(work));
            }
            for (String work : List.of("notes", "invoice", "mail")) {
                assertEquals(1, log.with("the test: " + work + " has failed").size(), work);
            }
        }
        assertEquals(Optional.of("notes failed with java.lang.AssertionError: notes"), failure.get());
    }
}
