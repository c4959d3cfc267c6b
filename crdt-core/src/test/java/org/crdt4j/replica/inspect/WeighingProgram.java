// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaHeap;

/**
 * Prints the measured heap of some replicas as a share of what they really take. It needs a process of its own, whose collector frees all
 * garbage at once.
 */
final class WeighingProgram {
    private static final int ITEMS = 5_000;
    private static final List<String> STATES = List.of("free", "booked", "closed");

    record Cart(String owner, int items, boolean isPaid) {}

    private WeighingProgram() {}

    public static void main(String[] arguments) {
        Map<String, ObjIntConsumer<Replica>> writes = new LinkedHashMap<>();
        writes.put("flags", lists(index -> index % 3 == 0));
        writes.put("small numbers", lists(index -> index % 100));
        writes.put("large numbers", lists(index -> index + 1_000));
        writes.put("constants", lists(index -> STATES.get(index % STATES.size())));
        writes.put("strings", lists(index -> "item " + index));
        writes.put("ids", lists(index -> new UUID(index, index)));
        writes.put("prices", lists(index -> BigDecimal.valueOf(index + 1_000, 2)));
        writes.put(
                "times",
                lists(index ->
                        LocalDateTime.of(2020, 1, 1, 1, 1).plusDays(index).plusSeconds(index)));
        writes.put("set", (replica, item) -> replica.set("set").add("element " + item));
        writes.put("map", (replica, item) -> replica.map("map").put("key " + item, item));
        writes.put("counters", (replica, item) -> replica.counter("c/" + item).increment());
        writes.put(
                "records", (replica, item) -> replica.document("cart/" + item).write(new Cart("u" + item, 3, true)));
        writes.forEach((name, write) -> {
            copyOf(filled(write, ITEMS)).close(); // loads the classes, and lets the shared buffers grow
            print(name, write);
        });
    }

    /** Writes a list of 1,000 elements for every 50th item. */
    private static ObjIntConsumer<Replica> lists(IntFunction<Object> element) {
        return (replica, item) -> {
            if (item % 50 == 0) {
                replica.register("list/" + item)
                        .assign(IntStream.range(0, 1_000).mapToObj(element).toList());
            }
        };
    }

    private static Replica filled(ObjIntConsumer<Replica> write, int items) {
        Replica replica = Replica.builder("writer").open();
        for (int item = 0; item < items; item++) {
            write.accept(replica, item);
        }
        return replica;
    }

    private static void print(String name, ObjIntConsumer<Replica> write) {
        System.out.println(name + ", written = " + shareOf(() -> filled(write, ITEMS)));
        System.out.println(name + ", received = " + shareOf(() -> copyOf(filled(write, ITEMS))));
    }

    private static Replica copyOf(Replica writer) {
        try (writer) {
            Replica reader = Replica.builder("reader").open();
            writer.deltasSince(reader.version()).forEach(reader::receive);
            return reader;
        }
    }

    private static double shareOf(Supplier<Replica> filling) {
        long before = usedHeap();
        try (Replica replica = filling.get()) {
            long real = usedHeap() - before;
            return (double) ReplicaHeap.of(replica) / real;
        }
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
