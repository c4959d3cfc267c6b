// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/**
 * The heap of loaded spaces, after full collections. A process writes spaces until it has unloaded many, so what it keeps is also to be
 * compared with its budget.
 */
final class Heaps {

    private static final int INCREMENTS = 5_000;
    private static final int EDITS = 2_000;
    private static final String PASTED = "A paragraph of some fifty characters, over again. ".repeat(2_000);

    private record Kept(long bytes, int spaces) {}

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
        Kept kept = fill("small/", budget, Heaps::writeSmall);
        JsonArray entries = beside(Measure.SPACES_BUDGET_SMALL, kept.bytes, budget);
        long loaded = whileLoaded("small/", kept.spaces) - used();
        entries.addAll(beside(Measure.SPACES_SMALL_HEAP, loaded / kept.spaces, each(() -> {
            Map<String, Object> objects = new HashMap<>();
            objects.put("cart", new HashSet<>(List.of("milk", "tea", "bread")));
            objects.put("profile", new HashMap<>(Map.of("name", "Ann", "city", "Dublin")));
            objects.put("visits", new AtomicLong(2));
            return objects;
        })));
        return entries;
    }

    JsonArray counters() {
        long less = budget / 8; // a counter takes long to become busy
        Kept kept = fill("counter/", less, space -> {
            ReplicatedCounter visits = space.counter("visits");
            for (int count = 0; count < INCREMENTS; count++) {
                visits.increment();
            }
        });
        JsonArray entries = beside(Measure.SPACES_BUDGET_COUNTERS, kept.bytes, less);
        long floor = each(() -> new HashMap<>(Map.of("visits", new AtomicLong(INCREMENTS))));
        entries.addAll(beside(Measure.SPACES_COUNTER_HEAP, kept.bytes / kept.spaces, floor));
        return entries;
    }

    /** Texts of 100,000 characters, cut into pieces by edits at random places. */
    JsonArray texts() {
        Random random = new Random(1);
        Kept kept = fill("text/", budget, space -> {
            ReplicatedText text = space.text("body");
            text.insert(0, PASTED);
            for (int edit = 0; edit < EDITS; edit++) {
                text.insert(random.nextInt(PASTED.length()), "x");
            }
        });
        return beside(Measure.SPACES_BUDGET_TEXTS, kept.bytes, budget);
    }

    private Kept fill(String prefix, long bytes, Consumer<Space> write) {
        Kept open = whileOpen(prefix, bytes, write);
        return new Kept(open.bytes - used(), open.spaces);
    }

    private Kept whileOpen(String prefix, long bytes, Consumer<Space> write) {
        try (Spaces spaces = Postgres.spaces(database.here).memory(bytes).open()) {
            int[] written = {0};
            while (written[0] == 0 || written[0] < 2 * spaces.stats().loaded()) {
                int more = 1 + written[0] / 8;
                spaces.space(prefix)
                        .confirm(() -> {
                            for (int index = 0; index < more; index++) {
                                write.accept(spaces.space(prefix + written[0]++));
                            }
                        })
                        .join();
            }
            return new Kept(used(), spaces.stats().loaded());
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

    private static JsonArray beside(Measure measure, long ours, long floor) {
        JsonArray entries = new JsonArray();
        entries.add(Results.entry(measure, 0, "OURS", ours));
        entries.add(Results.entry(measure, 0, "FLOOR", floor));
        return entries;
    }
}
