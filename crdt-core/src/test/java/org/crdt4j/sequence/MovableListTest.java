// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ListChange;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMovableList;
import org.junit.jupiter.api.Test;

class MovableListTest {

    private final AtomicLong millis = new AtomicLong(1_000);
    private final MovableList<String> alice = list(1);
    private final MovableList<String> bob = list(2);

    private MovableList<String> list(long replica) {
        HybridClock clock = new HybridClock(() -> Instant.ofEpochMilli(millis.incrementAndGet()));
        return new MovableList<>(ReplicaContext.of(ReplicaId.of(replica), clock));
    }

    private void exchange() {
        alice.join(bob.state());
        bob.join(alice.state());
        assertEquals(alice.value(), bob.value());
    }

    private void shared(String... values) {
        alice.addAll(0, List.of(values));
        exchange();
    }

    @Test
    void concurrentMovesOfOneItem_leaveItSingle_whereItWasMovedLast() {
        shared("a", "b", "c", "d");
        alice.move(0, 3);
        bob.move(0, 1);

        exchange();

        assertEquals(List.of("b", "a", "c", "d"), alice.value());
    }

    @Test
    void anyTwoVersions_keepTheirValues_andAreReportedAsWhatLiesBetween() {
        for (int seed = 0; seed < Scale.of(3); seed++) {
            Random random = new Random(seed);
            MovableList<String> list = list(1);
            List<String> model = new ArrayList<>(Collections.nCopies(150, "first"));
            list.addAll(0, model);
            List<Version> versions = new ArrayList<>();
            for (int step = 0; step < 200; step++) {
                int index = random.nextInt(model.size());
                int other = random.nextInt(model.size());
                switch (random.nextInt(4)) {
                    case 0 -> {
                        list.add(index, "added " + step);
                        model.add(index, "added " + step);
                    }
                    case 1 -> {
                        list.set(index, "set " + step);
                        model.set(index, "set " + step);
                    }
                    case 2 -> {
                        list.move(index, other);
                        model.add(other, model.remove(index));
                    }
                    default -> {
                        list.remove(index);
                        model.remove(index);
                    }
                }
                versions.add(new Version(list.frozenStore(), list.snapshot(), List.copyOf(model)));
                Version from = versions.get(random.nextInt(versions.size()));
                Version to = versions.get(random.nextInt(versions.size()));
                List<String> shown = new ArrayList<>(from.snapshot());
                assertEquals(from.values(), shown, "seed " + seed);
                Optional.ofNullable(list.change(from.store(), to.store())).ifPresent(change -> change.applyTo(shown));
                assertEquals(to.values(), shown, "seed " + seed);
            }
        }
    }

    private record Version(DotMap<String, DotFun<Item<String>>> store, List<String> snapshot, List<String> values) {}

    @Test
    void concurrentSetAndMove_bothCount() {
        shared("a", "b", "c");
        alice.set(0, "A");
        bob.move(0, 2);

        exchange();

        assertEquals(List.of("b", "c", "A"), alice.value());
    }

    @Test
    void concurrentSets_leaveTheLatest() {
        shared("a", "b");
        bob.set(1, "early");
        alice.set(1, "late");

        exchange();

        assertEquals(List.of("a", "late"), alice.value());
    }

    @Test
    void itemThatIsMovedWhileItIsRemoved_stays() {
        shared("a", "b", "c");
        alice.remove(0);
        bob.move(0, 2);
        alice.remove(0);

        exchange();

        assertEquals(List.of("c", "a"), alice.value());
    }

    @Test
    void movesToAllPlaces_areWhereAskedFor() {
        for (int from = 0; from < 4; from++) {
            for (int to = 0; to < 4; to++) {
                MovableList<String> list = list(1);
                list.addAll(0, List.of("a", "b", "c", "d"));
                List<String> expected = new ArrayList<>(list.value());
                expected.add(to, expected.remove(from));
                List<String> reported = new ArrayList<>(list.value());
                list.observe((ListChange<String> change) -> change.applyTo(reported));

                list.move(from, to);

                assertEquals(expected, list.value());
                assertEquals(expected, reported);
            }
        }
    }

    @Test
    void placesThatAreNotThere_areRefused_andChangeNothing() {
        shared("a");
        assertThrows(IndexOutOfBoundsException.class, () -> alice.move(0, 1));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.move(1, 0));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.set(1, "b"));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.add(2, "b"));
        assertThrows(NullPointerException.class, () -> alice.set(0, null));
        assertEquals(List.of("a"), alice.value());
        assertTrue(alice.move(0, 0).isBottom());
    }

    @Test
    void listOfAReplica_isThereAfterARestart_andInMaps() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica replica = Replica.builder("board").storage(storage).open()) {
            ReplicatedMovableList<String> tasks = replica.movableList("tasks");
            tasks.addAll(List.of("sand", "paint", "sell"));
            tasks.move(2, 0);
            tasks.set(1, "sand twice");
            assertEquals("paint", tasks.remove(2));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> replica.movableList("tasks").add(new Object()));
            replica.mapOf("boards", MovableList.<String>type()).update("garden", list -> list.add("dig"));
            replica.compact(List.of());
        }
        try (Replica replica = Replica.builder("board").storage(storage).open()) {
            ReplicatedMovableList<String> tasks = replica.movableList("tasks");
            assertEquals(List.of("sell", "sand twice"), tasks.snapshot());
            assertEquals(
                    List.of("dig"),
                    replica.mapOf("boards", MovableList.<String>type())
                            .read("garden", MovableList::value)
                            .orElseThrow());
            tasks.add(1, "show");
            assertEquals(List.of("sell", "show", "sand twice"), tasks.stream().toList());
        }
    }
}
