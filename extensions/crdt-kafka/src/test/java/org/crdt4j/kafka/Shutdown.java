// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/** Closes an instance that has unconfirmed changes while a last request still writes, and knows which changes the instance has accepted. */
final class Shutdown {

    private static final int LAST_WRITES = 200;

    private final String name;
    private final KafkaObjects objects;
    private final AtomicInteger next = new AtomicInteger();
    private final Set<Integer> accepted = ConcurrentHashMap.newKeySet();
    private final FutureTask<Void> lastRequest = new FutureTask<>(this::writeUntilRefused, null);
    private final FutureTask<Void> closing;

    /** Opens the shards of all sets of a {@link Writer}, so that later changes need no broker. */
    Shutdown(String name, KafkaObjects objects) {
        this.name = name;
        this.objects = objects;
        closing = new FutureTask<>(objects::close, null);
        objects.confirm(() -> write(Writer.OBJECTS)).join();
    }

    /** Makes changes without waiting for their confirmation. */
    void write(int changes) {
        for (int left = changes; left > 0; left--) {
            int number = next.getAndIncrement();
            objects.<String>set(setOf(number)).add(name + "-" + number);
            accepted.add(number);
        }
    }

    private static String setOf(int number) {
        return "set" + number % Writer.OBJECTS;
    }

    private void writeUntilRefused() {
        try {
            write(LAST_WRITES);
        } catch (KafkaObjectsException refusal) {
            assertEquals(Reason.CLOSED, refusal.reason());
        }
    }

    /** Calls {@code close()} on another thread, and returns that thread when it waits or has ended. */
    Thread begin() {
        new Thread(lastRequest).start();
        Thread thread = new Thread(closing);
        thread.start();
        Await.until(() -> thread.getState() == Thread.State.TIMED_WAITING || closing.isDone());
        return thread;
    }

    /** Waits for the end of {@code close()}, and returns whether it has reported a loss. */
    boolean reportsLoss() throws InterruptedException, ExecutionException, TimeoutException {
        lastRequest.get(5, TimeUnit.MINUTES);
        try {
            closing.get(5, TimeUnit.MINUTES);
            return false;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof KafkaObjectsException loss && loss.reason() == Reason.UNREACHABLE) {
                return true;
            }
            throw failure;
        }
    }

    /** Returns the numbers of the accepted changes that an instance lacks which was opened after the end of {@code close()}. */
    List<Integer> missingAt(KafkaObjects fresh) {
        return IntStream.range(0, next.get())
                .filter(number -> accepted.contains(number)
                        && !fresh.<String>set(setOf(number)).contains(name + "-" + number))
                .boxed()
                .toList();
    }
}
