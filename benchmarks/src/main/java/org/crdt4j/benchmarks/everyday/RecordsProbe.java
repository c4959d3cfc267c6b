// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.openjdk.jol.info.GraphStats;

/** Measures the heap and a change of the same records as documents, as the values of a replica's map, and in a {@code HashMap}. */
public final class RecordsProbe {
    private static final Codec CODEC = Codec.builder().register(Item.class, 100).build();

    /** The record. */
    public record Item(String name, int price, boolean isOffered) {

        static Item first() {
            return new Item("tea", 5, true);
        }

        Item dearer() {
            return new Item(name, price + 1, isOffered);
        }
    }

    private final JsonArray entries = new JsonArray();
    private final Turns turns = new Turns();
    private final List<String> keys;

    private RecordsProbe(int records) {
        keys = IntStream.range(0, records).mapToObj(number -> "item/" + number).toList();
    }

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(10_000, Duration.ofSeconds(20))));
    }

    static JsonArray measure(int records, Duration length) {
        RecordsProbe probe = new RecordsProbe(records);
        try (Replica documents = open();
                Replica values = open()) {
            probe.add(
                    "DOCUMENT",
                    documents,
                    key -> documents.document(key).write(Item.first()),
                    key -> documents.document(key).updateOrCreate(Item.class, Item::dearer));
            ReplicatedMap<String, Item> map = values.map("items");
            probe.add(
                    "OURS",
                    values,
                    key -> map.put(key, Item.first()),
                    key -> map.put(key, map.get(key).orElseThrow().dearer()));
            Map<String, Item> plain = new HashMap<>();
            probe.add(
                    "FLOOR",
                    plain,
                    key -> plain.put(key, Item.first()),
                    key -> plain.computeIfPresent(key, (same, item) -> item.dearer()));
            probe.entries.addAll(probe.turns.run(length));
        }
        return probe.entries;
    }

    /* The buffer of recent events has a fixed size, so it is no cost of a record. */
    private static Replica open() {
        Replica replica =
                Replica.builder("shop").codec(CODEC).recentEventBytes(0).open();
        replica.onPush(message -> Turns.check(message.length > 0, "a message is empty"));
        return replica;
    }

    /* The first record is written before the count begins, since it also creates what all of them share. */
    private void add(String contender, Object holder, Consumer<String> write, Consumer<String> change) {
        write.accept("first");
        long before = GraphStats.parseInstance(holder, keys).totalSize();
        keys.forEach(write);
        long after = GraphStats.parseInstance(holder, keys).totalSize();
        entries.add(Results.entry("record-heap", 0, contender, (after - before) / keys.size()));
        turns.add("record-change", 0, contender, keys.size(), () -> () -> keys.forEach(change));
    }
}
