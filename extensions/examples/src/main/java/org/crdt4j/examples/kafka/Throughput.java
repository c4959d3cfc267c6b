// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedCounter;

/** Changes a second: two instances increment the same counters of one shard, until each has all changes and its own are confirmed. */
final class Throughput {

    private static final int COUNTERS = 1_000;
    private static final int CHANGES = 100_000; // of each of the two
    private static final int WARM_UP = 6;
    private static final int ROUNDS = 7;
    private static final Executor THREADS = task -> new Thread(task).start();

    private final LocalBroker broker;
    private final Samples ours = new Samples();
    private final Samples plain = new Samples();
    private final Samples replicas = new Samples();
    private final Samples logBytes = new Samples();
    private long bundles;

    Throughput(LocalBroker broker) {
        this.broker = broker;
    }

    void run(PrintStream out) throws IOException {
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            if (round == 0) {
                List.of(ours, plain, replicas, logBytes).forEach(Samples::clear);
            }
            throughInstances();
            throughPlainClients(throughReplicas());
        }
        out.println("changes a second, two instances:    " + ours.range("%,.0f") + "; bundles: " + bundles);
        out.println("records a second, plain clients:    " + plain.range("%,.0f"));
        out.println("changes a second, without Kafka:    " + replicas.range("%,.0f"));
        out.printf(Locale.ROOT, "instances to plain clients:         %.2f%n", ours.median() / plain.median());
        out.println("bytes in the log a change, batched: " + logBytes.range("%.1f"));
    }

    private static void both(IntConsumer work) {
        CompletableFuture.allOf(
                        CompletableFuture.runAsync(() -> work.accept(0), THREADS),
                        CompletableFuture.runAsync(() -> work.accept(1), THREADS))
                .join();
    }

    private static List<ReplicatedCounter> counters(ReplicaObjects objects) {
        return IntStream.range(0, COUNTERS)
                .mapToObj(number -> objects.counter("counter-" + number))
                .toList();
    }

    private static void increment(ReplicaObjects objects) {
        List<ReplicatedCounter> counters = counters(objects);
        for (int change = 0; change < CHANGES; change++) {
            counters.get(change % COUNTERS).increment();
        }
    }

    private static void check(ReplicaObjects objects) {
        long sum =
                counters(objects).stream().mapToLong(ReplicatedCounter::value).sum();
        if (sum != 2L * CHANGES) {
            throw new IllegalStateException("counted " + sum + " of " + 2 * CHANGES + " changes");
        }
    }

    private void throughInstances() throws IOException {
        Topic topic = new Topic(broker);
        try (KafkaObjects a = topic.builder().instance("a").open();
                KafkaObjects b = topic.builder().instance("b").open()) {
            List<KafkaObjects> instances = List.of(a, b);
            instances.forEach(each ->
                    each.confirm(() -> each.counter("opened").increment()).join());
            long start = System.nanoTime();
            both(side -> {
                KafkaObjects instance = instances.get(side);
                instance.confirm(() -> increment(instance)).join();
            });
            both(side -> instances
                    .get(side)
                    .awaitAsync(instances.get(1 - side).version(), Duration.ofMinutes(1))
                    .join());
            ours.add(2 * CHANGES / Samples.secondsSince(start));
            instances.forEach(Throughput::check);
            bundles += a.stats().bundles() + b.stats().bundles();
            logBytes.add(topic.bytes("changes") / (2.0 * CHANGES));
        }
    }

    /* returns the messages of each side */
    private List<List<byte[]>> throughReplicas() {
        List<List<byte[]>> messages = List.of(new ArrayList<>(), new ArrayList<>());
        try (Replica a = Replica.builder("a").open();
                Replica b = Replica.builder("b").open()) {
            List<Replica> sides = List.of(a, b);
            both(side -> sides.get(side).onPush(messages.get(side)::add));
            long start = System.nanoTime();
            both(side -> increment(sides.get(side)));
            both(side -> messages.get(1 - side).forEach(sides.get(side)::receive));
            replicas.add(2 * CHANGES / Samples.secondsSince(start));
            sides.forEach(Throughput::check);
        }
        return messages;
    }

    private void throughPlainClients(List<List<byte[]>> messages) {
        Topic topic = new Topic(broker);
        Semaphore received = new Semaphore(0);
        try (PlainClient a = new PlainClient(topic);
                PlainClient b = new PlainClient(topic)) {
            List<PlainClient> clients = List.of(a, b);
            clients.forEach(each -> each.follow(received::release));
            long start = System.nanoTime();
            both(side -> {
                for (int change = 0; change < CHANGES; change++) {
                    clients.get(side).send(change, messages.get(side).get(change));
                }
            });
            received.acquireUninterruptibly(4 * CHANGES);
            plain.add(2 * CHANGES / Samples.secondsSince(start));
        }
    }
}
