// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.platform.ObjectSizes;
import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.replica.message.Fingerprint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A large map or set keeps its fingerprint up to date, so a digest takes no snapshot of it. */
final class DigestsOfLargeMapsTest {

    private static final int KEYS = 100;

    private long millis;

    private record Kind(
            String name,
            int bytesOfEntry,
            BiConsumer<ReplicaObjects, Integer> put,
            BiConsumer<ReplicaObjects, Integer> remove,
            Consumer<ReplicaObjects> snapshot) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind> kinds() {
        return Stream.of(
                ofSet("set", 48, objects -> objects.set("o")),
                ofSet("remove-wins set", 96, objects -> objects.removeWinsSet("o")),
                ofSet("last-writer-wins set", 62, objects -> objects.lastWriterWinsSet("o")),
                new Kind(
                        "map",
                        62,
                        (objects, key) -> objects.map("o").put(key, "value"),
                        (objects, key) -> objects.map("o").remove(key),
                        objects -> objects.map("o").snapshot()),
                new Kind(
                        "expiring map",
                        168,
                        (objects, key) -> objects.expiringMap("o").put(key, "value", Duration.ofSeconds(1 + key)),
                        (objects, key) -> objects.expiringMap("o").remove(key),
                        objects -> objects.expiringMap("o").snapshot()),
                new Kind(
                        "counter map",
                        140,
                        (objects, key) -> objects.counterMap("o").increment(key),
                        (objects, key) -> objects.counterMap("o").remove(key),
                        objects -> objects.counterMap("o").snapshot()));
    }

    private static Kind ofSet(String name, int bytesOfEntry, Function<ReplicaObjects, ReplicatedSet<Integer>> set) {
        return new Kind(
                name,
                bytesOfEntry,
                (objects, key) -> set.apply(objects).add(key),
                (objects, key) -> set.apply(objects).remove(key),
                objects -> set.apply(objects).snapshot());
    }

    private Replica open(long id) {
        return Replica.builder("node")
                .id(ReplicaId.of(id))
                .time(() -> Instant.parse("2030-01-01T00:00:00Z").plusMillis(millis))
                .ticker(() -> millis * 1_000_000)
                .recentEventBytes(0)
                .open();
    }

    private static void fill(Replica replica, Kind kind, int keys) {
        for (int key = 0; key < keys; key++) {
            kind.put.accept(replica, key);
        }
    }

    /* Replicas of different releases compare their fingerprints. The number is that of 1.4.0. */
    @Test
    void hashOfADot_isThatOfEarlierReleases() {
        assertEquals(
                "16b03a330f7003bcb68eff62730f507f",
                Fingerprint.of(7, Fingerprint.hashName("cart"), new ReplicaId(3, 5), 11)
                        .toString());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @Tag("long")
    void writesBetweenDigests_addNothingToTheHeap(Kind kind) {
        int keys = 3_000;
        try (Replica replica = open(1)) {
            fill(replica, kind, keys);
            long filled = HeapSize.of(replica.state());
            for (int key = 0; key < keys; key++) {
                if (key % 500 == 0) {
                    replica.digest();
                }
                kind.put.accept(replica, key);
            }
            long busy = HeapSize.of(replica.state());
            assertTrue(busy < 1.05 * filled, () -> filled + " bytes when filled, and " + busy + " when busy");
            assumeTrue(ObjectSizes.ofObject(1, 0) == 16, "the limits are for compressed references");
            assertTrue(busy <= (long) keys * kind.bytesOfEntry, () -> busy / keys + " bytes for an entry with its key");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void keptFingerprint_isThatOfAllDots_afterEachKindOfChange(Kind kind) {
        for (long seed : Scale.seeds(4)) {
            Random random = new Random(seed);
            List<Replica> nodes = List.of(open(1), open(2), open(3));
            fill(nodes.get(0), kind, KEYS);
            if (random.nextBoolean()) {
                nodes.get(1).onChange("", change -> {});
            }
            try {
                for (int step = 0; step < 300; step++) {
                    change(kind, nodes, random);
                    nodes.forEach(Invariants::check);
                }
            } catch (IllegalStateException failure) {
                throw new AssertionError("seed " + seed, failure);
            } finally {
                nodes.forEach(Replica::close);
            }
        }
    }

    private void change(Kind kind, List<Replica> nodes, Random random) {
        int index = random.nextInt(nodes.size());
        Replica node = nodes.get(index);
        Replica peer = nodes.get((index + 1) % nodes.size());
        int key = random.nextInt(KEYS + 20);
        BiConsumer<ReplicaObjects, Integer> write = random.nextInt(3) == 0 ? kind.remove : kind.put;
        switch (random.nextInt(12)) {
            case 0 -> kind.snapshot.accept(node);
            case 1 -> node.update(tx -> write.accept(tx, key));
            case 2 ->
                assertThrows(
                        ArithmeticException.class,
                        () -> node.update(tx -> {
                            write.accept(tx, key);
                            throw new ArithmeticException("rolled back");
                        }));
            case 3 -> Talk.exchange(node, peer);
            case 4 -> nodes.forEach(each -> write.accept(each, key));
            case 5 -> {
                millis += 1_000;
                nodes.forEach(each -> each.parts().tick());
                node.compact(nodes.stream().map(Replica::version).toList());
            }
            case 6, 7 -> write.accept(node, key);
            default -> Talk.pushes(node, it -> write.accept(it, key)).forEach(peer::receive);
        }
    }

    /* With so many writers, the entries of a key are a tree, and a write hashes only those that it has changed. */
    @Test
    void keptFingerprint_followsACounterOfHundredsOfWriters() {
        Random random = new Random(163);
        List<Replica> writers = new ArrayList<>();
        try (Replica server = open(1)) {
            for (int key = 0; key < 70; key++) {
                server.counterMap("o").increment(key);
            }
            for (int step = 0; step < 1_000; step++) {
                if (step % 5 < 2) {
                    writers.add(open(random.nextLong()));
                }
                Replica writer = writers.get(step % 5 < 3 ? writers.size() - 1 : random.nextInt(writers.size()));
                server.receive(Talk.push(writer, it -> it.counterMap("o").increment(0)));
                if (step % 450 == 449) {
                    server.counterMap("o").remove(0);
                }
                if (step % 10 == 0) {
                    Invariants.check(server);
                }
            }
            assertEquals(100, server.counterMap("o").get(0));
        } finally {
            writers.forEach(Replica::close);
        }
    }
}
