// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.KafkaObjectsBuilder;

/** The time of the first read of an object, which opens its shard of 100,000 registers. */
final class Opening {

    private static final int OBJECTS = 100_000;
    private static final int ROUNDS = 7;
    private static final String WRITER = "writer";

    private final Topic topic;

    Opening(LocalBroker broker) {
        topic = new Topic(broker);
    }

    private KafkaObjectsBuilder writingStatesAfter(long changes) {
        return topic.builder().writeStates(changes, Duration.ofDays(1));
    }

    void run(PrintStream out) throws IOException, InterruptedException {
        try (KafkaObjects writer =
                writingStatesAfter(Long.MAX_VALUE).instance(WRITER).open()) {
            for (int number = 0; number < OBJECTS; number++) {
                writer.<String>register("object/" + number).assign("value " + number);
            }
        }
        Samples fromChanges = new Samples();
        for (int round = 0; round < ROUNDS; round++) {
            fromChanges.add(seconds(writingStatesAfter(Long.MAX_VALUE)));
        }
        try (KafkaObjects keeper = writingStatesAfter(1).open()) {
            while (keeper.stats().statesWritten() == 0) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
        Samples fresh = new Samples();
        Samples lasting = new Samples();
        for (int round = 0; round < ROUNDS; round++) {
            fresh.add(seconds(writingStatesAfter(Long.MAX_VALUE)));
            lasting.add(seconds(writingStatesAfter(Long.MAX_VALUE).instance(WRITER)));
        }
        out.println("seconds to open, new identity:      " + fresh.range("%.2f"));
        out.println("seconds to open, lasting identity:  " + lasting.range("%.2f"));
        out.println("seconds to open from changes alone: " + fromChanges.range("%.2f"));
        out.printf(Locale.ROOT, "bytes of the states in their log:   %,d%n", topic.bytes("states"));
    }

    private static double seconds(KafkaObjectsBuilder builder) {
        try (KafkaObjects objects = builder.open()) {
            long start = System.nanoTime();
            Optional<String> value = objects.<String>register("object/0").value();
            double seconds = Samples.secondsSince(start);
            int found = objects.shardStats().values().iterator().next().objects();
            if (value.isEmpty() || found != OBJECTS) {
                throw new IllegalStateException("the shard has " + found + " of " + OBJECTS + " objects");
            }
            return seconds;
        }
    }
}
