// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An executor for listeners that drops tasks, or is slow to begin them. */
final class RepeatedOffersTest {
    private final List<Integer> heard = new ArrayList<>();
    private final List<Integer> written = new ArrayList<>();
    private final List<Runnable> queued = new ArrayList<>();
    private Executor executor = _ -> {};
    private long now;
    private final Replica replica = Replica.builder("eu")
            .ticker(() -> now)
            .listenerExecutor(task -> executor.execute(task))
            .open();

    @BeforeEach
    void listen() {
        replica.<Integer>set("orders")
                .onChange(event -> heard.addAll(event.change().added()));
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private void write(int count) {
        for (int left = count; left > 0; left--) {
            written.add(written.size());
            replica.set("orders").add(written.getLast());
        }
    }

    @Test
    void droppedTask_isMadeUpForByTheNextChange() {
        write(1);
        executor = Runnable::run;

        write(1);

        assertEquals(written, heard);
    }

    @Test
    void afterALongOverload_anyChangeOfTheNextSecondBringsAllCalls() {
        write(600);
        executor = Runnable::run;
        now += Duration.ofSeconds(1).toNanos();

        replica.counter("without a listener").increment();

        assertEquals(written, heard);
    }

    @Test
    void taskThatIsDroppedBetweenTwoPortions_isMadeUpForToo() {
        executor = queued::add;
        write(150);
        executor = _ -> {};
        queued.getFirst().run();
        assertEquals(100, heard.size());
        executor = Runnable::run;

        write(1);

        assertEquals(written, heard);
    }

    @Test
    void busyExecutor_getsFewTasks_andEachChangeIsHeardOnce() {
        executor = queued::add;
        write(600);
        assertEquals(2, queued.size());

        executor = Runnable::run;
        queued.forEach(Runnable::run);

        assertEquals(written, heard);
    }

    @Test
    void executorThatStaysBusy_getsATaskAMinute() {
        executor = queued::add;
        for (int second = 0; second < 600; second++) {
            write(1);
            now += Duration.ofSeconds(1).toNanos();
        }

        assertEquals(16, queued.size());
    }

    @Test
    void busyPool_hasOneTaskOfTheReplica_andKeepsThoseOfTheApplication() {
        CompletableFuture<Boolean> free = new CompletableFuture<>();
        Runnable own = () -> {};
        BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(3);
        try (var pool = new ThreadPoolExecutor(
                        1, 1, 0, TimeUnit.SECONDS, queue, new ThreadPoolExecutor.DiscardOldestPolicy());
                Replica busy = Replica.builder("us")
                        .ticker(() -> now)
                        .listenerExecutor(pool)
                        .open()) {
            try {
                pool.execute(free::join);
                pool.execute(own);
                busy.counter("visits").onChange(_ -> {});
                for (int second = 0; second < 600; second++) {
                    busy.counter("visits").increment();
                    now += Duration.ofSeconds(1).toNanos();
                }

                assertEquals(2, queue.size());
                assertEquals(own, queue.peek());
            } finally {
                free.complete(true);
            }
        }
    }

    @Test
    void fullExecutorThatRejectsTheRepetition_keepsItsTask() {
        executor = queued::add;
        write(1);
        executor = _ -> {
            throw new RejectedExecutionException("the queue is full");
        };
        write(5);

        queued.getFirst().run();

        assertEquals(written, heard);
    }
}
