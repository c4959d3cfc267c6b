// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.junit.jupiter.api.Test;

final class SerialQueueTest {

    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final SerialQueue queue = SerialQueue.on(turns::add);
    private final List<String> ran = new ArrayList<>();

    private void runTurns() {
        while (!turns.isEmpty()) {
            turns.remove().run();
        }
    }

    @Test
    void everyWayOfAddingKeepsTheOrder() {
        queue.executeHereIfIdle(() -> ran.add("at once"));
        queue.execute(() -> ran.add("first"));
        queue.executeHereIfIdle(() -> ran.add("second"));
        assertEquals(List.of("at once"), ran);

        queue.runAndWait(() -> {
            queue.execute(() -> ran.add("fourth"));
            ran.add("third");
        });
        runTurns();
        assertEquals(List.of("at once", "first", "second", "third", "fourth"), ran);
        assertTrue(queue.isIdle());
    }

    @Test
    void aBusyQueueLetsAnotherOneTakeItsTurn() {
        queue.execute(() -> queue.execute(() -> ran.add("busy")));
        SerialQueue.on(turns::add).execute(() -> ran.add("other"));
        runTurns();
        assertEquals(List.of("other", "busy"), ran);
    }

    @Test
    void aFailedTaskDoesNotStopTheQueue() {
        Runnable failing = () -> {
            throw new IllegalStateException("expected by the test");
        };
        assertThrows(IllegalStateException.class, () -> queue.executeHereIfIdle(failing));
        queue.execute(failing);
        queue.execute(() -> ran.add("next"));
        runTurns();
        assertEquals(List.of("next"), ran);
    }

    @Test
    void triggersAreMergedUntilTheTaskBegins() {
        Runnable[] trigger = new Runnable[1];
        trigger[0] = queue.coalescing(() -> {
            ran.add("run");
            if (ran.size() == 1) {
                trigger[0].run();
            }
        });
        trigger[0].run();
        trigger[0].run();
        runTurns();
        assertEquals(List.of("run", "run"), ran);
    }

    @Test
    void aDirectQueueDoesNotDeepenTheStack() {
        SerialQueue direct = SerialQueue.direct();
        int[] left = {200_000};
        direct.execute(new Runnable() {
            @Override
            public void run() {
                if (--left[0] > 0) {
                    direct.execute(this);
                }
            }
        });
        assertEquals(0, left[0]);
    }

    @Test
    void tasksOfManyThreadsNeverOverlap() {
        Workers workers = Workers.unlimited("test", new ThreadFailure("the test", "Run it again"));
        for (SerialQueue shared : List.of(SerialQueue.on(workers), SerialQueue.direct())) {
            int[] count = {0};
            Stream.<Consumer<Runnable>>of(shared::execute, shared::executeHereIfIdle, shared::runAndWait)
                    .map(add -> CompletableFuture.runAsync(
                            () -> Stream.<Runnable>generate(() -> () -> count[0]++)
                                    .limit(20_000)
                                    .forEach(add),
                            workers))
                    .toList()
                    .forEach(CompletableFuture::join);
            shared.runAndWait(() -> assertEquals(60_000, count[0]));
        }
        workers.close();
    }
}
