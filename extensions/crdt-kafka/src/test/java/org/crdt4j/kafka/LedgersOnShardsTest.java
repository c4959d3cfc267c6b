// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.systems.Forum;
import org.crdt4j.systems.Outbox;
import org.crdt4j.systems.Payments;
import org.crdt4j.systems.Rides;
import org.crdt4j.systems.Site;
import org.crdt4j.systems.Traffic;
import org.crdt4j.systems.Warehouse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rides, payments, a feed and a stock in the shards of two instances, which are compared with the ledgers of their events after each step. */
@Tag("slow")
final class LedgersOnShardsTest {

    private static final Duration STEP = Duration.ofHours(2);
    private static final int STEPS_OF_A_TAKEOVER = 3;

    private final long seed = Long.getLong("crdt4j.seed", 1);
    private final Random random = new Random(seed);
    private final String name = SharedBroker.name();
    private final AtomicReference<Instant> time = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final List<Traffic> traffics = Stream.of(new Rides(), new Payments(), new Forum(), new Warehouse())
            .map(application -> new Traffic(application, new Random(random.nextLong())))
            .toList();
    private final Outbox outbox = new Outbox();
    private final List<Instance> instances = new ArrayList<>();
    private int step;
    private int lastStart;

    @AfterEach
    void close() {
        instances.forEach(instance -> instance.objects.close());
    }

    @Test
    void readsListenersAndActions_followTheLedgers_alsoAfterARestartAndADeletion() throws InterruptedException {
        System.out.println("-Dcrdt4j.seed=" + seed);
        for (String instance : List.of("a", "b")) {
            instances.add(new Instance(instance));
        }
        run(13, true);
        instances.get(0).restart();
        run(7, true);
        run(5, false);
        outbox.checkEnd(instances.get(0), traffics);
        System.out.println(traffics + ", " + outbox);

        for (Traffic traffic : traffics) {
            traffic.delete(instances.get(random.nextInt(instances.size())));
        }
        run(1, false);
        for (String object : List.of("positions", "payments", "feed", "stock")) {
            instances.forEach(instance -> assertEquals(Optional.empty(), instance.objects.plainValue(object), object));
        }
    }

    private void run(int steps, boolean hasNewEvents) throws InterruptedException {
        for (int left = steps; left > 0; left--) {
            step++;
            Instant now = time.updateAndGet(last -> last.plus(STEP));
            for (Traffic traffic : traffics) {
                if (hasNewEvents) {
                    traffic.produce(now);
                }
                traffic.deliver(now, instances);
            }
            exchange();
            Collections.shuffle(instances, random);
            boolean isCalm = step > lastStart + STEPS_OF_A_TAKEOVER;
            for (Instance instance : instances) {
                traffics.forEach(traffic -> traffic.upkeep(instance, (key, subject) -> outbox.add(key, isCalm)));
            }
            exchange();
            for (Instance instance : instances) {
                for (Traffic traffic : traffics) {
                    traffic.check(instance, outbox, step);
                }
            }
        }
    }

    private void exchange() throws InterruptedException {
        for (Instance from : instances) {
            for (Instance to : instances) {
                assertTrue(to.objects.await(from.objects.version(), Duration.ofMinutes(2)), "step " + step);
            }
        }
        traffics.forEach(traffic -> traffic.exchanged(instances));
    }

    /** A process with the right time. Its upkeep follows an exchange, so it is complete then. */
    private final class Instance implements Site {
        private final String instance;
        private KafkaObjects objects;

        Instance(String instance) {
            this.instance = instance;
            open();
        }

        private void open() {
            objects = SharedBroker.builder(name)
                    .instance(instance)
                    .shards(2)
                    .replicas(replica -> replica.time((InstantSource) time::get))
                    .open();
            traffics.forEach(traffic -> traffic.started(this));
            lastStart = step;
        }

        void restart() {
            objects.close();
            open();
        }

        @Override
        public ReplicaObjects objects() {
            return objects;
        }

        @Override
        public void atomically(String object, Consumer<ReplicaObjects> changes) {
            objects.update(object, changes);
        }

        @Override
        public Instant now() {
            return time.get();
        }

        @Override
        public Instant rightTime() {
            return now();
        }

        @Override
        public Instant completeAsOf() {
            return now();
        }

        @Override
        public String toString() {
            return instance + " in step " + step;
        }
    }
}
