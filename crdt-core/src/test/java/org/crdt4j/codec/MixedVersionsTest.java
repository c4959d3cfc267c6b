// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replicas with different versions of a record, some of which pass on components that they do not know. */
@Tag("thresholds")
final class MixedVersionsTest {

    private static final class Old {
        record Item(String name, int amount) {}

        static final Codec CODEC = Codec.builder().register(Old.Item.class, 100).build();
    }

    private static final class New {
        record Item(String name, int amount, String note) {}

        static final Codec CODEC = Codec.builder()
                .register(
                        New.Item.class,
                        100,
                        ClassHistory.start("name", "amount").added("note", ""))
                .build();
    }

    private static void bring(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @Test
    void oldReplica_passesOnWhatItDoesNotKnow_alsoAfterARestart() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica first = Replica.builder("first").codec(New.CODEC).open();
                Replica last = Replica.builder("last").codec(New.CODEC).open()) {
            first.<String, New.Item>map("stock").put("a", new New.Item("tea", 1, "green"));
            try (Replica old =
                    Replica.builder("old").codec(Old.CODEC).storage(storage).open()) {
                bring(first, old);
                assertEquals(
                        Map.of("a", new Old.Item("tea", 1)), old.map("stock").view());
                old.<String, Old.Item>map("stock").put("b", new Old.Item("milk", 2));
                old.checkpoint();
            }
            try (Replica old =
                    Replica.builder("old").codec(Old.CODEC).storage(storage).open()) {
                bring(old, last);
            }
            assertEquals(
                    Map.of("a", new New.Item("tea", 1, "green"), "b", new New.Item("milk", 2, "")),
                    last.map("stock").view());
        }
    }

    /** Old and new replicas write at random; each restart chooses one of the versions, so that some replicas also go back. */
    static LongStream seeds() {
        return LongStream.rangeClosed(1, Scale.isFull() ? 10 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void rollingUpgrade_losesNothing(long seed) {
        Random random = new Random(seed);
        Map<Integer, New.Item> expected = new HashMap<>();
        InMemoryStorage[] storages = {new InMemoryStorage(), new InMemoryStorage(), new InMemoryStorage()};
        Replica[] replicas = new Replica[storages.length];
        boolean[] isNew = new boolean[storages.length];
        for (int step = 0; step < 200; step++) {
            int index = random.nextInt(storages.length);
            if (replicas[index] == null || random.nextInt(10) == 0) {
                if (replicas[index] != null) {
                    replicas[index].close();
                }
                isNew[index] = random.nextBoolean();
                replicas[index] = Replica.builder("r" + index)
                        .codec(isNew[index] ? New.CODEC : Old.CODEC)
                        .storage(storages[index])
                        .open();
            }
            for (Replica other : replicas) {
                if (other != null && other != replicas[index]) {
                    bring(other, replicas[index]);
                }
            }
            int key = random.nextInt(20);
            String note = isNew[index] && random.nextBoolean() ? "note " + step : "";
            Object item = isNew[index] ? new New.Item("tea", step, note) : new Old.Item("tea", step);
            replicas[index].map("stock").put(key, item);
            expected.put(key, new New.Item("tea", step, note));
        }
        try (Replica last = Replica.builder("last").codec(New.CODEC).open()) {
            for (Replica replica : replicas) {
                bring(replica, last);
                assertEquals(0, replica.stats().divergences());
                replica.close();
            }
            assertEquals(expected, last.map("stock").view(), "seed " + seed);
        }
    }

    @Test
    void oldReplica_cannotReadElementsThatItWouldTakeForEqual() {
        try (Replica first = Replica.builder("first").codec(New.CODEC).open();
                Replica old = Replica.builder("old").codec(Old.CODEC).open()) {
            first.<New.Item>set("set").add(new New.Item("tea", 1, "green"));
            first.<New.Item>set("set").add(new New.Item("tea", 1, "black"));
            first.<New.Item>set("plain").add(new New.Item("tea", 1, ""));
            List<byte[]> messages = first.deltasSince(old.version());
            messages.forEach(old::receive);
            assertEquals(
                    List.of(new Old.Item("tea", 1)),
                    List.copyOf(old.set("plain").snapshot()));
            assertThrows(IncompatibleTypeException.class, () -> old.set("set").size());
            assertEquals(first.version(), old.version(), "one object does not stop the others");
        }
    }
}
