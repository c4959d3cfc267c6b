// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.store.SyncRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas create a few names with three types, while messages are lost, objects are dropped and replicas restart. */
@Tag("simulation")
final class TypeConflictSimulationTest {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> TYPES = List.of("add-wins-set", "remove-wins-set", "grow-only-set");

    @Test
    void everyReplicaEndsWithAllThatWasAddedAndNotRemoved(@TempDir Path folder) {
        for (long seed : Scale.seeds(40)) {
            try {
                new Run(seed).run(folder.resolve("export.crdt"));
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Letter(int from, int to, byte[] message) {}

    private static final class Run {
        private final Random random;
        private final List<InMemoryStorage> storages =
                IntStream.range(0, 4).mapToObj(index -> new InMemoryStorage()).toList();
        private final Replica[] replicas = new Replica[storages.size()];
        private final List<Letter> underWay = new ArrayList<>();
        private final Map<List<String>, Set<Integer>> expected = new HashMap<>();
        private int elements;

        Run(long seed) {
            random = new Random(seed);
            IntStream.range(0, replicas.length).forEach(this::open);
        }

        /* the last replica may come back as a program that lacks a type */
        private void open(int index) {
            open(index, index == replicas.length - 1 && random.nextBoolean());
        }

        private void open(int index, boolean lacksType) {
            SyncRules rules = new SyncRules() {
                @Override
                public boolean hasType(String name) {
                    return !(lacksType && name.equals(TYPES.get(0)));
                }
            };
            replicas[index] = SmallMessages.of(Replica.builder("r" + index))
                    .random(random)
                    .retention(Duration.ZERO)
                    .rules(rules)
                    .storage(storages.get(index))
                    .open();
            replicas[index].onPush(push -> send(index, push));
        }

        private void send(int from, byte[] message) {
            underWay.add(new Letter(from, (from + 1 + random.nextInt(replicas.length - 1)) % replicas.length, message));
        }

        void run(Path export) {
            for (int step = 0; step < 150; step++) {
                step(random.nextInt(replicas.length), random.nextInt(20));
            }
            Talk.among(replicas);
            Talk.among(replicas);
            replicas[replicas.length - 1].exportTo(export);
            replicas[replicas.length - 1].close();
            open(replicas.length - 1, false);
            Talk.among(replicas);
            Replica newcomer =
                    SmallMessages.of(Replica.builder("new")).random(random).open();
            Talk.among(replicas[0], newcomer);
            check(newcomer);
            Replica restored = Replica.builder("restored").random(random).open();
            assertEquals(List.of(), restored.importFrom(export));
            check(restored);
            List.of(replicas).forEach(this::check);
        }

        private void step(int index, int choice) {
            if (choice < 6) {
                write(
                        replicas[index],
                        NAMES.get(random.nextInt(NAMES.size())),
                        TYPES.get(random.nextInt(TYPES.size())));
            } else if (choice < 9) {
                send(index, replicas[index].digest());
            } else if (choice == 9) {
                replicas[index].advanceCheckpoint();
            } else if (choice == 10) {
                replicas[index].close();
                open(index);
            } else {
                for (int left = random.nextInt(12); left > 0 && !underWay.isEmpty(); left--) {
                    deliver(underWay.remove(random.nextInt(Math.min(3, underWay.size()))));
                }
            }
        }

        private void deliver(Letter letter) {
            if (random.nextInt(8) > 0) {
                Talk.replies(replicas[letter.to], letter.message)
                        .forEach(reply -> underWay.add(new Letter(letter.to, letter.from, reply)));
            }
        }

        private static boolean isOfAnotherType(Replica replica, String name, String type) {
            return replica.state().objects().get(name) != null
                    && replica.state().objects().get(name, type) == null;
        }

        private static SetHandle<Integer> handle(Replica replica, String name, String type) {
            return switch (TYPES.indexOf(type)) {
                case 0 -> replica.set(name);
                case 1 -> replica.removeWinsSet(name);
                default -> replica.growOnlySet(name);
            };
        }

        /* twenty elements make a row that travels in pieces */
        private void write(Replica replica, String name, String type) {
            if (isOfAnotherType(replica, name, type)
                    || !replica.state().settings().rules().hasType(type)
                    || !replica.unreadable().isEmpty()) {
                return;
            }
            Set<Integer> model = expected.computeIfAbsent(List.of(name, type), key -> new HashSet<>());
            SetHandle<Integer> set = handle(replica, name, type);
            if (type.equals(TYPES.get(0)) && random.nextBoolean()) {
                model.removeAll(set.snapshot());
                replica.set(name).delete();
                return;
            }
            for (int left = random.nextInt(4) == 0 ? 20 : 1; left > 0; left--) {
                model.add(elements);
                set.add(elements++);
            }
        }

        private void check(Replica replica) {
            expected.forEach((object, model) -> assertEquals(
                    model,
                    isOfAnotherType(replica, object.get(0), object.get(1))
                            ? Set.of()
                            : handle(replica, object.get(0), object.get(1)).snapshot(),
                    replica.name() + " " + object));
            assertEquals(replicas[0].version(), replica.version());
            assertEquals(replicas[0].typeConflicts(), replica.typeConflicts());
            assertEquals(0, replica.stats().divergences());
            Invariants.check(replica);
        }
    }
}
