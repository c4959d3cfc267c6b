// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class TaskQueueTest {
    private volatile boolean lacksThreads;
    private final ThreadFactory threads = task -> {
        if (lacksThreads) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        return Threads.named("queue").newThread(task);
    };
    private final Supervisor supervisor = new Supervisor(threads, () -> {});
    private final TaskQueue queue = supervisor.serialQueue("a test", 1);
    private final List<String> done = new CopyOnWriteArrayList<>();

    private void finish() {
        queue.close();
        queue.awaitEnd(Duration.ofMinutes(2));
    }

    @Test
    void tasksWithoutAThread_runInOrderAfterTheRetry() {
        lacksThreads = true;
        queue.execute(() -> done.add("first"));
        queue.execute(() -> done.add("second"));
        assertFalse(queue.offerIfThreadComes(() -> done.add("left to the caller")));
        assertTrue(supervisor.takeIncident());
        supervisor.retryStarts();
        assertTrue(supervisor.takeIncident(), "the retry has failed too");

        lacksThreads = false;
        supervisor.retryStarts();
        Await.until("both tasks", () -> done.size() == 2);
        finish();
        assertEquals(List.of("first", "second"), done);
        assertEquals(Optional.empty(), supervisor.failure());
    }

    @Test
    void taskWithoutHeap_isRepeatedBeforeTheNextOne() {
        AtomicInteger attempts = new AtomicInteger();
        queue.execute(() -> {
            if (attempts.incrementAndGet() == 1) {
                throw new OutOfMemoryError("Java heap space");
            }
            done.add("first");
        });
        queue.execute(() -> done.add("second"));
        finish();
        assertEquals(List.of("first", "second"), done);
        assertEquals(Optional.empty(), supervisor.failure());
    }

    @Test
    void taskWithAnotherError_isReported_andTheNextOneRuns() {
        queue.execute(() -> {
            throw new StackOverflowError();
        });
        queue.execute(() -> done.add("second"));
        finish();
        assertEquals(List.of("second"), done);
        assertEquals(Optional.of("a test was interrupted by java.lang.StackOverflowError"), supervisor.failure());
        assertThrows(RejectedExecutionException.class, () -> queue.execute(() -> done.add("too late")));
    }

    @Test
    void blockedTasksOfAParallelQueue_holdUpNoOther() {
        TaskQueue parallel = supervisor.parallelQueue("a test", threads, 10_000);
        CompletableFuture<Boolean> last = new CompletableFuture<>();
        for (int task = 0; task < 20; task++) {
            parallel.execute(() -> done.add("saw " + last.join()));
        }
        parallel.execute(() -> last.complete(true));
        Await.until("all tasks", () -> done.size() == 20);
        parallel.close();
    }
}
