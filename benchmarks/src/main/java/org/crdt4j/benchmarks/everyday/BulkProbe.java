// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.everyday;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

/** Measures one {@code putAll} into the empty map of a replica. The keys are records, whose hash codes lie close together. */
public final class BulkProbe {
    private static final int DAYS = 365;
    private static final Codec CODEC = Codec.builder().register(Slot.class, 100).build();

    /** A key: a room on a day of the year. */
    public record Slot(int room, int day) {}

    private BulkProbe() {}

    /** Runs the program. Its argument is the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), new Gson().toJson(measure(60_000, Duration.ofSeconds(25))));
    }

    /** Measures a number of keys, and a tenth of it. */
    static JsonArray measure(int keys, Duration length) {
        Turns turns = new Turns();
        for (int size : new int[] {keys / 10, keys}) {
            Map<Slot, String> slots = new HashMap<>();
            for (int number = 0; number < size; number++) {
                slots.put(new Slot(number / DAYS, number % DAYS), "free");
            }
            turns.add(Measure.BULK_PUT, size, "OURS", 1, () -> ours(slots, false));
            turns.add(Measure.BULK_PUT_REPORTED, size, "OURS", 1, () -> ours(slots, true));
            turns.add(Measure.BULK_PUT, size, "FLOOR", 1, () -> plain(slots));
        }
        return turns.run(length);
    }

    private static Runnable ours(Map<Slot, String> slots, boolean hasListener) {
        Replica replica = Replica.builder("bulk").codec(CODEC).open();
        AtomicLong sent = new AtomicLong();
        replica.onPush(message -> sent.addAndGet(message.length));
        ReplicatedMap<Slot, String> map = replica.map("slots");
        if (hasListener) {
            map.onChange(change -> {});
        }
        return () -> {
            try (replica) {
                map.putAll(slots);
                Turns.check(map.size() == slots.size() && sent.get() > slots.size(), "not all keys were sent");
            }
        };
    }

    private static Runnable plain(Map<Slot, String> slots) {
        Map<Slot, String> map = new HashMap<>();
        return () -> {
            map.putAll(slots);
            Turns.check(map.size() == slots.size(), "not all keys were put");
        };
    }
}
