// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that changes after it was stored, or whose methods throw, costs at most its own object. */
final class FaultyValuesTest {

    private final class Key {
        final int number;

        Key(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            if (isBroken) {
                throw new ArithmeticException("no comparison");
            }
            return other instanceof Key key && key.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    @TempDir
    Path directory;

    private final InMemoryStorage storage = new InMemoryStorage();
    private boolean isBroken;

    private Replica open() {
        Codec codec = Codec.builder()
                .register(Key.class, 100, key -> key.number, (Integer number) -> new Key(number))
                .limits(Limits.defaults().withMaxMessageBytes(4_000))
                .build();
        return Replica.builder("eu").codec(codec).storage(storage).open();
    }

    /* Stores the list itself, as earlier releases did. */
    private static void addTwice(Replica replica, List<Object> reused) {
        replica.object("grants", AddWinsSet.type()).apply(set -> set.add(reused));
        reused.add("write");
        replica.object("grants", AddWinsSet.type()).apply(set -> set.add(reused));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void repeatedElement_makesOnlyItsSetUnreadable(int otherElements) {
        try (Replica replica = open()) {
            addTwice(replica, new ArrayList<>());
            for (int other = 0; other < otherElements; other++) {
                replica.set("grants").add("grant " + other);
            }
            replica.checkpoint();
            replica.update(all -> {
                all.set("grants").add("later");
                all.counter("orders").increment(17);
            });
        }
        for (int run = 0; run < 2; run++) {
            try (Replica again = open()) {
                assertEquals(17, again.counter("orders").value());
                assertEquals(1, again.unreadable().size());
                String reason = assertThrows(
                                IncompatibleTypeException.class,
                                () -> again.set("grants").size())
                        .getMessage();
                assertTrue(reason.contains("changed after it was stored"), reason);
                assertThrows(IllegalStateException.class, () -> again.exportTo(directory.resolve("backup")));
                again.checkpoint();
            }
        }
    }

    @Test
    void objectWhoseKeysCannotBeCompared_isWholeOnceTheClassIsCorrected() {
        try (Replica replica = open()) {
            replica.set("keys").addAll(List.of(new Key(1), new Key(2)));
            replica.set("keys").addAll(List.of(new Key(0), new Key(2), new Key(3)));
            replica.set("keys").remove(new Key(1));
        }
        isBroken = true;
        try (Replica broken = open()) {
            assertEquals(1, broken.unreadable().size());
            broken.counter("orders").increment();
            broken.checkpoint();
        }
        isBroken = false;
        try (Replica corrected = open()) {
            assertEquals(
                    Set.of(new Key(0), new Key(2), new Key(3)),
                    corrected.set("keys").snapshot());
            Invariants.check(corrected);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exportThatLacksAnObject_keepsTheEarlierBackup(boolean canBeEncoded) throws IOException {
        Path backup = directory.resolve("backup");
        Replica replica = open();
        replica.exportTo(backup);
        byte[] earlier = Files.readAllBytes(backup);
        replica.counter("orders").increment(17);
        List<Object> reused = new ArrayList<>();
        addTwice(replica, reused);
        reused.add(canBeEncoded ? "read" : new Object());

        String reason = assertThrows(IllegalStateException.class, () -> replica.exportTo(backup))
                .getMessage();

        assertTrue(reason.contains("'grants'"), reason);
        assertArrayEquals(earlier, Files.readAllBytes(backup));
        Replica restored = Replica.builder("restored").open();
        restored.importFrom(directory.resolve("backup.incomplete"));
        assertEquals(17, restored.counter("orders").value());

        replica.set("grants").delete();
        replica.exportTo(backup);
        assertEquals(List.of(), restored.importFrom(backup));
    }

    /* It acts like a list that another thread changes while it is encoded. */
    private static List<String> disturbedList(int times) {
        return new AbstractList<>() {
            private int reads;

            @Override
            public Object[] toArray() {
                if (++reads <= times) {
                    throw new ConcurrentModificationException();
                }
                return new Object[] {"home"};
            }

            @Override
            public String get(int index) {
                return "home";
            }

            @Override
            public int size() {
                return reads;
            }
        };
    }

    @Test
    void listThatChangesDuringItsPut_doesNotStopTheReplica() {
        try (Replica replica = open()) {
            replica.map("sessions").put("ann", List.of());
            replica.map("sessions").put("bob", List.of());
            assertThrows(
                    ConcurrentModificationException.class,
                    () -> replica.map("sessions").put("bob", disturbedList(1_000)));
            assertEquals(Optional.of(List.of()), replica.map("sessions").get("bob"));

            /* A type of the application holds its values themselves, so these are encoded after the change. */
            var uncopied = replica.object("sessions", LastWriterWinsMap.type());
            assertThrows(
                    ConcurrentModificationException.class,
                    () -> uncopied.apply(map -> map.put("bob", disturbedList(1_000))));
            uncopied.apply(map -> map.put("ann", disturbedList(3)));
        }
        assertEquals(Optional.of(List.of("home")), open().map("sessions").get("ann"));
    }
}
