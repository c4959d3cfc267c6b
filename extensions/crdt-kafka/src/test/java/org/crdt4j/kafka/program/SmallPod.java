// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka.program;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.KafkaObjectsBuilder;

/** A pod with default settings that writes or reads counters, sets, maps and records. Each type fills a quarter of the shards. */
public final class SmallPod {

    /** A line that begins with this follows each shard that was written or read. */
    public static final String DONE = "done with shard ";

    /** An order. */
    public record Order(int id, boolean paid, String city, Set<Integer> items) {}

    private enum Type {
        COUNTERS(29_000),
        SETS(1_250),
        MAPS(775),
        RECORDS(4_100);

        final int objectsInAShard;

        Type(int objectsInAShard) {
            this.objectsInAShard = objectsInAShard;
        }
    }

    private static final int ELEMENTS = 200;
    private static final int SHARDS_OF_A_TYPE = KafkaObjectsBuilder.DEFAULT_SHARDS / 4;

    private final KafkaObjects objects;

    private SmallPod(KafkaObjects objects) {
        this.objects = objects;
    }

    /** Takes the address of the broker, the name of the topics, and "write" or "read". */
    public static void main(String[] arguments) {
        Properties kafka = new Properties();
        kafka.put("bootstrap.servers", arguments[0]);
        try (KafkaObjects objects = KafkaObjects.builder(arguments[1], kafka)
                .instance("pod")
                .patience(Duration.ofMinutes(5))
                .open()) {
            SmallPod pod = new SmallPod(objects);
            IntStream shards = IntStream.range(0, objects.shards());
            if (arguments[2].equals("write")) {
                objects.confirm(() -> shards.forEach(pod::write)).join();
            } else {
                shards.forEach(pod::read);
            }
            System.out.println(objects.stats());
        }
    }

    /** Reads one shard of each type. */
    public static void readSample(KafkaObjects objects) {
        SmallPod pod = new SmallPod(objects);
        IntStream.range(0, 4).forEach(type -> pod.read(type * SHARDS_OF_A_TYPE));
    }

    private static Type typeOf(int shard) {
        return Type.values()[shard / SHARDS_OF_A_TYPE];
    }

    private IntStream idsIn(int shard) {
        return IntStream.iterate(0, id -> id + 1)
                .filter(id -> objects.shardOf(Integer.toString(id)) == shard)
                .limit(typeOf(shard).objectsInAShard);
    }

    private static Set<Integer> elements(int id) {
        return IntStream.range(id, id + ELEMENTS).boxed().collect(Collectors.toSet());
    }

    private static Map<Integer, Integer> entries(int id) {
        return elements(id).stream().collect(Collectors.toMap(key -> key, key -> id));
    }

    private static Order order(int id) {
        return new Order(id, true, "Cork", Set.of(id, id + 1, id + 2));
    }

    private void write(int shard) {
        idsIn(shard).forEach(id -> {
            String name = Integer.toString(id);
            switch (typeOf(shard)) {
                case COUNTERS -> objects.counter(name).increment(id);
                case SETS -> objects.<Integer>set(name).addAll(elements(id));
                case MAPS -> objects.<Integer, Integer>map(name).putAll(entries(id));
                case RECORDS -> objects.document(name).write(order(id));
            }
        });
        System.out.println(DONE + shard);
    }

    private void read(int shard) {
        idsIn(shard).forEach(id -> {
            String name = Integer.toString(id);
            boolean isRight = switch (typeOf(shard)) {
                case COUNTERS -> objects.counter(name).value() == id;
                case SETS -> objects.<Integer>set(name).elements().equals(elements(id));
                case MAPS -> objects.<Integer, Integer>map(name).snapshot().equals(entries(id));
                case RECORDS -> objects.document(name).read(Order.class).equals(order(id));
            };
            if (!isRight) {
                throw new AssertionError("object " + name + " of shard " + shard + " is wrong");
            }
        });
        System.out.println(DONE + shard);
    }
}
