// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;

/**
 * Checks that a change of all elements at once is linear. {@link CostLaws} cannot tell, because it makes one small change.
 *
 * <p>Each change gets all keys in another order, and is made in one transaction with a listener. It is measured at the writer, at a peer
 * with a listener, and in reopening the writer's storage. The measures are calls of {@code equals} on the keys and allocated bytes. Work
 * that causes neither is left to the benchmark of growth.
 *
 * @param <H> the handle of the object
 */
final class BulkCosts<H> {

    /** A key with the dense hash codes of a record, which counts how often it is compared. */
    record Slot(int room, int day) implements Serializable {
        private static final LongAdder COMPARISONS = new LongAdder();

        @Override
        public boolean equals(Object other) {
            COMPARISONS.increment();
            return other instanceof Slot slot && slot.room == room && slot.day == day;
        }

        @Override
        public int hashCode() {
            return 31 * room + day;
        }
    }

    private record Spent(long comparisons, long bytes) {}

    private static final long SEED = 1;
    private static final int DAYS = 60;
    private static final int SMALL = 150;

    /* This is above the size up to which reports and operations hold the immutable copies of the JDK. */
    private static final int LARGE = 1_200;

    /* These are for each element. The types compare a key up to 9 times, and one copy of the JDK would add about 200. */
    private static final int MAX_COMPARISONS = 25;
    private static final int SLACK_BYTES = 500;

    private static final Codec CODEC = Codec.builder().register(Slot.class, 100).build();

    private final Function<ReplicaObjects, H> handle;
    private final Map<String, BiConsumer<H, List<Slot>>> changes = new LinkedHashMap<>();

    BulkCosts(Function<ReplicaObjects, H> handle) {
        this.handle = handle;
    }

    /** Adds a change of all keys. The changes are made one after the other, and each has to change the value. */
    BulkCosts<H> all(String description, BiConsumer<H, List<Slot>> change) {
        changes.put(description, change);
        return this;
    }

    /** Adds a change that is made for each key. */
    BulkCosts<H> each(String description, BiConsumer<H, Slot> change) {
        return all(description, (object, slots) -> slots.forEach(slot -> change.accept(object, slot)));
    }

    void check() {
        measure(2); // loading classes allocates too
        Map<String, Spent> small = measure(SMALL);
        List<String> findings = new ArrayList<>();
        measure(LARGE).forEach((job, large) -> {
            if (large.comparisons > MAX_COMPARISONS) {
                findings.add(job + ": " + large.comparisons + " calls of equals");
            }
            if (large.bytes > 2 * small.get(job).bytes + SLACK_BYTES) {
                findings.add(job + ": " + small.get(job).bytes + " B -> " + large.bytes + " B");
            }
        });
        assertEquals(List.of(), findings, "the costs for each element, with seed " + SEED);
    }

    private Map<String, Spent> measure(int size) {
        Random random = new Random(SEED);
        List<Slot> slots = new ArrayList<>(IntStream.range(0, size)
                .mapToObj(number -> new Slot(number / DAYS, number % DAYS))
                .toList());
        Map<String, Spent> costs = new LinkedHashMap<>();
        InMemoryStorage storage = new InMemoryStorage();
        AtomicInteger reports = new AtomicInteger();
        try (Replica writer = open("writer", storage, reports);
                Replica peer = open("peer", new InMemoryStorage(), reports)) {
            List<byte[]> pushes = new ArrayList<>();
            writer.onPush(pushes::add);
            changes.forEach((description, change) -> {
                Collections.shuffle(slots, random);
                Runnable write = () -> writer.update(objects -> change.accept(handle.apply(objects), slots));
                costs.put(description, spent(size, write));
                assertTrue(reports.getAndSet(0) > 0, "the writer reports " + description);
                costs.put(description + ", at a peer", spent(size, () -> pushes.forEach(peer::receive)));
                assertTrue(reports.getAndSet(0) > 0, "the peer reports " + description);
                assertEquals(writer.version(), peer.version());
                pushes.clear();
            });
        }
        costs.put(
                "reopening", spent(size, () -> open("writer", storage, reports).close()));
        return costs;
    }

    private static Replica open(String name, InMemoryStorage storage, AtomicInteger reports) {
        Replica replica = Replica.builder(name)
                .codec(CODEC)
                .storage(storage)
                .ticker(() -> 0)
                .listenerExecutor(Runnable::run)
                .open();
        replica.onChange("", change -> reports.incrementAndGet());
        return replica;
    }

    private static Spent spent(int size, Runnable job) {
        Slot.COMPARISONS.reset();
        long bytes = Cost.of(job).allocated();
        return new Spent(Slot.COMPARISONS.sum() / size, bytes / size);
    }
}
