// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.replica.ReplicatedCounter;

/** The time from a change to the listener of another instance, one change at a time. Instances and plain clients take turns. */
final class Latency {

    private static final int CHANGES = 250;
    private static final int WARM_UP = 12;
    private static final int ROUNDS = 12;
    private static final int MESSAGE_BYTES = 74;

    private final BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();
    private final Samples ours = new Samples();
    private final Samples plain = new Samples();
    private final Samples readingBack = new Samples();

    void run(LocalBroker broker, PrintStream out) throws IOException, InterruptedException {
        Topic topic = new Topic(broker);
        Topic forOne = new Topic(broker);
        Topic forTwo = new Topic(broker);
        try (KafkaObjects a = topic.builder().instance("a").open();
                KafkaObjects b = topic.builder().instance("b").open();
                PlainClient one = new PlainClient(forOne);
                PlainClient sender = new PlainClient(forTwo);
                PlainClient receiver = new PlainClient(forTwo)) {
            ReplicatedCounter counter = a.counter("counter");
            b.counter("counter").onChange(change -> arrive());
            one.follow(count -> arrive());
            sender.follow(count -> {});
            receiver.follow(count -> arrive());
            for (int round = -WARM_UP; round < ROUNDS; round++) {
                if (round == 0) {
                    List.of(ours, plain, readingBack).forEach(Samples::clear);
                }
                measure(counter::increment, ours);
                measure(() -> one.send(0, new byte[MESSAGE_BYTES]), plain);
                measure(() -> sender.send(0, new byte[MESSAGE_BYTES]), readingBack);
            }
        }
        print(out, "change to listener, two instances: ", ours);
        print(out, "record to consumer, plain clients: ", plain);
        print(out, "the same, the sender reads as well:", readingBack);
        out.printf(Locale.ROOT, "instances to plain clients:         %.2f%n", ours.median() / plain.median());
        out.printf(
                Locale.ROOT,
                "bytes in the log a change, alone:   %d%n",
                topic.bytes("changes") / ((WARM_UP + ROUNDS) * CHANGES));
    }

    private void arrive() {
        arrivals.add(System.nanoTime());
    }

    private void measure(Runnable change, Samples millis) throws InterruptedException {
        for (int count = 0; count < CHANGES; count++) {
            TimeUnit.MILLISECONDS.sleep(1); // the consumers have asked for more by then
            long start = System.nanoTime();
            change.run();
            millis.add((arrivals.take() - start) / 1e6);
        }
    }

    private static void print(PrintStream out, String what, Samples millis) {
        out.printf(Locale.ROOT, "%s %.2f ms, 99 %% within %.2f ms%n", what, millis.median(), millis.percentile(99));
    }
}
