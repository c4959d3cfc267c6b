// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.systems.Application;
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
@Tag("long")
final class LedgersOnShardsTest {

    private static final Duration STEP = Duration.ofHours(2);
    private static final int STEPS_OF_A_TAKEOVER = 3;
    private static final List<String> OBJECTS = List.of("positions", "payments", "feed", "stock");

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
        for (String object : OBJECTS) {
            instances.forEach(instance -> assertEquals(Optional.empty(), instance.objects.plainValue(object), object));
        }
    }

    /* The upkeep trusts the clock of its instance, so no ledger says which events are kept. */
    @Test
    void underClocksThatJump_instancesAgree_andEachWriteHolds() throws InterruptedException {
        System.out.println("-Dcrdt4j.seed=" + seed);
        for (String instance : List.of("a", "b")) {
            instances.add(new Instance(instance));
        }
        Map<String, Integer> prices = new HashMap<>();
        for (step = 1; step <= 24; step++) {
            time.updateAndGet(last -> last.plus(STEP));
            Instance writer = instances.get(random.nextInt(instances.size()));
            writer.clockError = ClockErrors.draw(random);
            if (step % 8 == 0) {
                writer.restart();
                exchange();
            }
            consumeAndKeepUp(writer);
            String article = "article-" + random.nextInt(2);
            if (random.nextInt(3) == 0) {
                writer.objects.map("prices").remove(article);
                prices.remove(article);
            } else {
                writer.objects.map("prices").put(article, step);
                prices.put(article, step);
            }
            exchange();
            for (Instance reader : instances) {
                assertEquals(prices, reader.objects.map("prices").snapshot(), reader::toString);
                for (String object : OBJECTS) {
                    assertEquals(
                            writer.objects.plainValue(object),
                            reader.objects.plainValue(object),
                            object + " at " + reader);
                }
            }
        }
    }

    private void consumeAndKeepUp(Instance instance) {
        for (Application application : List.of(new Rides(), new Payments(), new Forum(), new Warehouse())) {
            application.produce(step, instance.now(), random, event -> application.consume(instance.objects, event));
        }
        for (Application application :
                List.of(new Rides(), new Forum())) { // the others compare their upkeep with a ledger
            new Traffic(application, random).upkeep(instance, (key, subject) -> {});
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

    /** A process. Its upkeep follows an exchange, so it is complete then. */
    private final class Instance implements Site {
        private final String instance;
        private KafkaObjects objects;
        private volatile Duration clockError = Duration.ZERO;

        Instance(String instance) {
            this.instance = instance;
            open();
        }

        private void open() {
            objects = SharedBroker.builder(name)
                    .instance(instance)
                    .shards(2)
                    .replicas(replica -> replica.time((InstantSource) this::now))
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
            return rightTime().plus(clockError);
        }

        @Override
        public Instant rightTime() {
            return time.get();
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
