// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/** The heap of a small loaded space, after full collections. */
final class Heaps {

    private final Postgres database;
    private final long budget;

    Heaps(Postgres database, long budget) {
        this.database = database;
        this.budget = budget;
    }

    /** Seven writes to a set, a map and a counter. */
    static void writeSmall(Space space) {
        List.of("milk", "tea", "bread").forEach(space.<String>set("cart")::add);
        space.<String, String>map("profile").put("name", "Ann");
        space.<String, String>map("profile").put("city", "Dublin");
        space.counter("visits").increment();
        space.counter("visits").increment();
    }

    JsonArray small() {
        int count = fill("small/");
        long loaded = whileLoaded("small/", count) - used();
        return beside("spaces-small-heap", loaded / count, each(() -> {
            Map<String, Object> objects = new HashMap<>();
            objects.put("cart", new HashSet<>(List.of("milk", "tea", "bread")));
            objects.put("profile", new HashMap<>(Map.of("name", "Ann", "city", "Dublin")));
            objects.put("visits", new AtomicLong(2));
            return objects;
        }));
    }

    /* Writes spaces until many are unloaded, and returns how many fit into the budget. */
    private int fill(String prefix) {
        try (Spaces spaces = Postgres.spaces(database.here).memory(budget).open()) {
            int[] written = {0};
            while (written[0] == 0 || written[0] < 2 * spaces.stats().loaded()) {
                int more = 1 + written[0] / 8;
                spaces.space(prefix)
                        .confirm(() -> {
                            for (int index = 0; index < more; index++) {
                                writeSmall(spaces.space(prefix + written[0]++));
                            }
                        })
                        .join();
            }
            return spaces.stats().loaded();
        }
    }

    /* A space that was read has strings of its own, while those that were written here share the constants. */
    private long whileLoaded(String prefix, int count) {
        try (Spaces spaces = Postgres.spaces(database.here).open()) {
            for (int index = 0; index < count; index++) {
                spaces.space(prefix + index).readToken();
            }
            return used();
        }
    }

    private static long each(Supplier<Object> maker) {
        int count = 20_000;
        List<Object> all = new ArrayList<>(count);
        long before = used();
        while (all.size() < count) {
            all.add(maker.get());
        }
        long after = used();
        Reference.reachabilityFence(all);
        return (after - before) / count;
    }

    /** Returns the live heap. The least of several collections leaves out what threads in the background hold for a moment. */
    static long used() {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            System.gc();
            long live = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(pool -> !pool.getName().contains("Eden")) // has only what was allocated since
                    .mapToLong(pool -> pool.getUsage().getUsed())
                    .sum();
            least = Math.min(least, live);
        }
        return least;
    }

    private static JsonArray beside(String measure, long ours, long floor) {
        JsonArray entries = new JsonArray();
        entries.add(Results.entry(measure, 0, "OURS", ours));
        entries.add(Results.entry(measure, 0, "FLOOR", floor));
        return entries;
    }
}
