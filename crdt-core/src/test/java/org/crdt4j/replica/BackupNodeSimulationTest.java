// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two backup nodes lack the class of the application, while messages are lost, objects are dropped and replicas restart. Each replica that can
 * read, and each one that is restored from an export, has to show what its version means according to a ledger.
 */
@Tag("slow")
@Tag("simulation")
final class BackupNodeSimulationTest {

    record Item(int number) {}

    private static final Codec WITH_ITEMS =
            Codec.builder().register(Item.class, 100).build();
    private static final int WRITERS = 3;
    private static final int REPLICAS = 5;

    /* The backup nodes can read only the last one. */
    private static final List<String> NAMES = List.of("a", "c", "d", "b/plain");

    @Test
    void exportsAndAnswersOfABackupNode_areWholeOrFail(@TempDir Path folder) {
        for (long seed : Scale.seeds(10, 100)) {
            try {
                new Run(seed, folder.resolve("night.crdt")).run();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Letter(int from, int to, byte[] message) {}

    /* an element that was added once, and the events that have removed it */
    private record Entry(String name, boolean isRival, Object element, Dot added, List<Dot> removals) {}

    private static final class Run {
        private final Random random;
        private final Path file;
        private final boolean hasSmallMessages;
        private final boolean hasRivals;
        private final boolean hasTransactions;
        private final int lossPercent;
        private final Storage[] storages = new Storage[REPLICAS];
        private final Replica[] replicas = new Replica[REPLICAS];
        private final List<Letter> underWay = new ArrayList<>();
        private final List<Entry> ledger = new ArrayList<>();
        private long millis = 1_800_000_000_000L;
        private int elements;

        Run(long seed, Path file) {
            this.file = file;
            random = new Random(seed * 0x9E37_79B9L);
            hasSmallMessages = random.nextBoolean();
            hasRivals = random.nextInt(3) == 0;
            hasTransactions = random.nextBoolean();
            lossPercent = 10 * random.nextInt(4);
            for (int index = 0; index < REPLICAS; index++) {
                storages[index] = new InMemoryStorage();
                open(index);
            }
        }

        private ReplicaBuilder builder(String name, Codec codec) {
            ReplicaBuilder builder = Replica.builder(name)
                    .codec(codec)
                    .random(random)
                    .time(() -> Instant.ofEpochMilli(millis))
                    .ticker(() -> millis * 1_000_000);
            return hasSmallMessages ? SmallMessages.of(builder) : builder;
        }

        private void open(int index) {
            replicas[index] = builder("r" + index, index < WRITERS ? WITH_ITEMS : Codec.standard())
                    .storage(storages[index])
                    .open();
            replicas[index].onPush(push -> {
                for (int to = 0; to < REPLICAS; to++) {
                    if (to != index && random.nextBoolean()) {
                        underWay.add(new Letter(index, to, push));
                    }
                }
            });
        }

        void run() {
            for (int step = 0; step < 120; step++) {
                millis += 1_000;
                step(random.nextInt(REPLICAS), random.nextInt(40));
            }
            Talk.among(replicas);
            Talk.among(replicas);
            for (int index = 0; index < REPLICAS; index++) {
                Replica restored = restore(replicas[index]);
                Replica newcomer = builder("new", WITH_ITEMS).open();
                Talk.among(replicas[index], newcomer);
                Talk.among(replicas[index], newcomer);
                for (Replica replica : List.of(replicas[index], restored, newcomer)) {
                    assertEquals(replicas[0].version(), replica.version(), replica.name() + " of " + index);
                    assertEquals(0, replica.stats().divergences());
                    Invariants.check(replica);
                }
                check(newcomer);
            }
        }

        private void step(int index, int choice) {
            int other = (index + 1 + random.nextInt(REPLICAS - 1)) % REPLICAS;
            if (choice < 14) {
                write(replicas[index % WRITERS], NAMES.get(random.nextInt(NAMES.size())));
            } else if (choice < 24) {
                exchange(index, other);
            } else if (choice < 27) {
                millis += Duration.ofHours(2).toMillis();
                replicas[index].digest();
            } else if (choice == 27) {
                replicas[index].checkpoint();
            } else if (choice == 28) {
                replicas[index].close();
                open(index);
            } else if (choice == 29) {
                restoreIfExported(replicas[WRITERS + index % 2]);
            } else if (choice == 30) {
                underWay.clear();
            } else {
                for (int left = random.nextInt(6); left > 0 && !underWay.isEmpty(); left--) {
                    deliver(underWay.remove(random.nextInt(Math.min(4, underWay.size()))), underWay);
                }
            }
        }

        private void exchange(int from, int to) {
            List<Letter> open = new ArrayList<>(List.of(new Letter(from, to, replicas[from].digest())));
            while (!open.isEmpty()) {
                deliver(open.removeFirst(), random.nextInt(20) == 0 ? underWay : open);
            }
        }

        private void deliver(Letter letter, List<Letter> replies) {
            if (random.nextInt(100) >= lossPercent) {
                Talk.replies(replicas[letter.to], letter.message)
                        .forEach(reply -> replies.add(new Letter(letter.to, letter.from, reply)));
                if (letter.to < WRITERS) {
                    check(replicas[letter.to]);
                }
            }
        }

        private void restoreIfExported(Replica backup) {
            try {
                backup.exportTo(file);
            } catch (IllegalStateException refusal) {
                assertTrue(refusal.getMessage().contains("has not received a whole copy"), refusal::getMessage);
                return;
            }
            imported(backup);
        }

        private Replica restore(Replica backup) {
            backup.exportTo(file);
            return imported(backup);
        }

        private Replica imported(Replica backup) {
            Replica restored = builder("restored", WITH_ITEMS).open();
            assertEquals(List.of(), restored.importFrom(file));
            assertTrue(restored.version().covers(backup.version()));
            check(restored);
            return restored;
        }

        private static boolean has(Replica replica, String name, boolean isRival) {
            return replica.state().objects().get(name, isRival ? "remove-wins-set" : "add-wins-set") != null;
        }

        private static SetHandle<Object> handle(ReplicaObjects objects, String name, boolean isRival) {
            return isRival ? objects.removeWinsSet(name) : objects.set(name);
        }

        private static Set<Object> content(Replica replica, String name, boolean isRival) {
            return has(replica, name, isRival) ? handle(replica, name, isRival).snapshot() : Set.of();
        }

        private static boolean isFree(Replica replica, String name, boolean isRival) {
            return has(replica, name, isRival) || !has(replica, name, !isRival);
        }

        private void write(Replica writer, String name) {
            boolean isRival = hasRivals && random.nextInt(3) == 0;
            String other = NAMES.get(random.nextInt(NAMES.size()));
            if (!isFree(writer, name, isRival) || !isFree(writer, other, false)) {
                return;
            }
            List<Consumer<Dot>> notes = new ArrayList<>();
            Consumer<ReplicaObjects> first = draw(writer, name, isRival, notes);
            if (hasTransactions && !other.equals(name) && random.nextBoolean()) {
                writer.update(first.andThen(draw(writer, other, false, notes)));
            } else {
                first.accept(writer);
            }
            long event = writer.version().get(writer.id());
            notes.forEach(note -> note.accept(new Dot(writer.id(), event)));
        }

        private Consumer<ReplicaObjects> draw(Replica writer, String name, boolean isRival, List<Consumer<Dot>> notes) {
            Set<Object> present = content(writer, name, isRival);
            List<Entry> entries = ledger.stream()
                    .filter(entry -> present.contains(entry.element))
                    .toList();
            int choice = entries.isEmpty() || isRival ? 0 : random.nextInt(5);
            if (choice < 2) {
                Object element = name.endsWith("plain") ? "plain " + ++elements : new Item(++elements);
                notes.add(event -> ledger.add(new Entry(name, isRival, element, event, new ArrayList<>())));
                return objects -> handle(objects, name, isRival).add(element);
            } else if (choice == 2) {
                Entry entry = entries.get(random.nextInt(entries.size()));
                notes.add(entry.removals::add);
                return objects -> objects.set(name).remove(entry.element);
            }
            entries.forEach(entry -> notes.add(entry.removals::add));
            return objects -> objects.set(name).delete();
        }

        private void check(Replica replica) {
            VersionVector version = replica.state().version();
            for (Entry entry : ledger) {
                boolean isShown = content(replica, entry.name, entry.isRival).contains(entry.element);
                if (entry.removals.stream().anyMatch(version::covers)) {
                    assertFalse(isShown, () -> replica.name() + " shows the removed " + entry);
                } else if (entry.removals.isEmpty() && version.covers(entry.added)) {
                    assertTrue(isShown, () -> replica.name() + " lacks " + entry);
                }
            }
        }
    }
}
