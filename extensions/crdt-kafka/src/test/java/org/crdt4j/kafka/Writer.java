// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes to 16 sets and counters of an instance until it is stopped, and knows which changes were confirmed. */
final class Writer {

    static final int OBJECTS = 16;
    private static final int ROUND = 20;

    final String name;
    private final KafkaObjects objects;
    private final Thread thread = new Thread(this::write);
    private final List<Integer> confirmed = new ArrayList<>();
    private volatile boolean stopped;
    private final AtomicInteger rounds = new AtomicInteger();

    private record Made(int number, CompletableFuture<Void> receipt) {}

    Writer(String name, KafkaObjects objects) {
        this.name = name;
        this.objects = objects;
        thread.setDaemon(true);
        thread.start();
    }

    private void write() {
        try {
            for (int next = 0; !stopped; next += ROUND) {
                List<Made> made = new ArrayList<>();
                for (int number = next; number < next + ROUND; number++) {
                    made.add(new Made(number, add(number)));
                }
                for (Made each : made) {
                    try {
                        each.receipt.join();
                        confirmed.add(each.number);
                    } catch (CompletionException lost) { // it was not confirmed, so it may be gone
                    }
                }
                rounds.incrementAndGet();
            }
        } catch (RuntimeException end) { // the instance was ended while this was at it
        }
    }

    private CompletableFuture<Void> add(int number) {
        String object = "set" + number % OBJECTS;
        return objects.confirm(() -> {
            objects.<String>set(object).add(name + "-" + number);
            objects.counter("count" + object).increment();
        });
    }

    /** Waits until it has written for some more rounds. */
    void awaitRounds(int more) {
        int wanted = rounds.get() + more;
        Await.until(() -> rounds.get() >= wanted || !thread.isAlive());
    }

    /** Stops it, and gives what was confirmed. */
    List<Integer> stop() throws InterruptedException {
        stopped = true;
        thread.join();
        return confirmed;
    }
}
