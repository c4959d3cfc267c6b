// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.KafkaObjectsBuilder;
import org.crdt4j.replica.ReplicatedCounter;

/** A process that works on more objects than its heap holds, one shard after the other, with all limits at their defaults. */
public final class ManyObjects {

    static final int SHARDS = KafkaObjectsBuilder.DEFAULT_SHARDS;

    /* one of so many objects that are read is changed */
    private static final int CHANGED = 100;

    private final KafkaObjects objects;
    private final int perShard;

    private ManyObjects(KafkaObjects objects, int perShard) {
        this.objects = objects;
        this.perShard = perShard;
    }

    /**
     * Makes counters, or reads and checks all of them and changes some.
     *
     * @param arguments HOST:PORT, the number of all objects, "fill" or "visit", the first shard and the one after the last
     */
    public static void main(String[] arguments) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", arguments[0]);
        int perShard = Integer.parseInt(arguments[1]) / SHARDS;
        boolean fills = arguments[2].equals("fill");
        int from = Integer.parseInt(arguments[3]);
        int to = Integer.parseInt(arguments[4]);
        long start = System.nanoTime();
        int mostOpen = 0;
        long opened;
        try (KafkaObjects objects = KafkaObjects.builder("many", properties)
                .together(object -> object.substring(0, object.indexOf('/')))
                .instance("worker")
                .open()) {
            ManyObjects work = new ManyObjects(objects, perShard);
            for (String group : work.groups().subList(from, to)) {
                objects.confirm(() -> work.on(group, fills)).join();
                mostOpen = Math.max(mostOpen, objects.stats().openShards());
            }
            opened = objects.stats().opened();
        }
        long collecting = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        System.out.printf(
                Locale.ROOT,
                "%s: %,d objects with %d MB of heap in %.0f s, %.0f s of them collecting garbage; %d shards opened, at most %d open%n",
                arguments[2],
                (long) perShard * (to - from),
                Runtime.getRuntime().maxMemory() >> 20,
                Samples.secondsSince(start),
                collecting / 1e3,
                opened,
                mostOpen);
    }

    /* a prefix for each shard */
    private List<String> groups() {
        Set<Integer> shards = new HashSet<>();
        List<String> groups = new ArrayList<>();
        for (int number = 0; groups.size() < SHARDS; number++) {
            if (shards.add(objects.shardOf(number + "/"))) {
                groups.add(number + "/");
            }
        }
        return groups;
    }

    private void on(String group, boolean fills) {
        for (int number = 0; number < perShard; number++) {
            ReplicatedCounter counter = objects.counter(group + number);
            if (fills) {
                counter.increment(number + 1L);
            } else if (counter.value() != number + 1L) {
                throw new IllegalStateException(group + number + " is " + counter.value());
            } else if (number % CHANGED == 0) {
                counter.increment();
            }
        }
    }
}
