// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store remembers the classes of the versions that have opened it, and refuses one that would read their values wrongly. */
final class StoredClassesTest {
    private static final Flight FLIGHT = new Flight("DUB", "MAD");
    private static final Codec RELEASED = codec(Flight.class);
    private static final Codec SWAPPED = codec(Swapped.class);
    private static final Codec DECLARED = Codec.builder()
            .register(Swapped.class, 100, ClassHistory.start("from", "to"))
            .build();

    record Flight(String from, String to) {}

    record Swapped(String to, String from) {}

    record WithGate(String from, String to, String gate, String seat) {}

    record WithSeat(String from, String to, String seat, String gate) {}

    private final Store store = new MemoryStore();
    private final Processes processes = new Processes(store);

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        processes.close();
    }

    private static Codec codec(Class<?> type) {
        return Codec.builder().register(type, 100).build();
    }

    private Spaces open(Codec codec) {
        return processes.start(builder -> builder.codec(codec).keepHistory()).spaces();
    }

    private Space write(Spaces spaces) {
        Space space = spaces.space("trips");
        stored(space, () -> space.register("flight").assign(FLIGHT));
        return space;
    }

    private String assertRefused(Codec codec) {
        byte[] before = description();
        String message =
                assertThrows(IncompatibleTypeException.class, () -> open(codec)).getMessage();
        assertArrayEquals(before, description());
        return message;
    }

    private byte[] description() {
        return store.mark(Secrets.SPACE, "classes");
    }

    private void setDescription(byte[] bytes) {
        store.mark(Secrets.SPACE, 0, "classes", description(), Collections.singletonMap("classes", bytes));
    }

    @Test
    void undeclaredChange_isRefusedWithTheRemedy_andEndsWhenItIsDeclared() {
        try (Spaces released = open(RELEASED)) {
            Space space = write(released);
            space.history().label("booked");
            stored(space, () -> space.register("flight").assign(new Flight("MAD", "ORK")));
        }
        String message = assertRefused(SWAPPED);
        assertTrue(message.contains("register(Swapped.class, 100, ClassHistory.start(\"from\", \"to\")"), message);

        Space space = open(DECLARED).space("trips");
        assertEquals(
                Optional.of(new Swapped("ORK", "MAD")), space.register("flight").value());
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")),
                space.history().at("booked").register("flight").value());
        assertEquals(
                Optional.of(new Flight("MAD", "ORK")),
                open(RELEASED).space("trips").register("flight").value());
    }

    @Test
    void secondServer_isRefusedBeforeEitherWrites_andHoldsNoIdentity() {
        Spaces first = open(RELEASED);
        for (int attempt = 0; attempt < 3; attempt++) {
            assertRefused(SWAPPED);
        }
        assertEquals(2, store.identities().size());
        assertEquals(Optional.of(FLIGHT), write(first).register("flight").value());
    }

    @Test
    void codecThatIsSetForTheReplicas_isComparedToo() {
        open(RELEASED);
        assertThrows(
                IncompatibleTypeException.class,
                () -> processes.start(builder -> builder.replicas(replica -> replica.codec(SWAPPED))));
    }

    @Test
    void description_survivesVersionsThatKnowLess() {
        open(codec(WithGate.class)).close();
        open(RELEASED).close();
        open(Codec.standard()).close();
        assertRefused(codec(WithSeat.class));
    }

    @Test
    void storeWithoutDescription_opens_andIsDescribedFromThenOn() {
        write(open(RELEASED));
        setDescription(null);
        assertEquals(
                Optional.of(FLIGHT),
                open(RELEASED).space("trips").register("flight").value());
        assertRefused(SWAPPED);
    }

    @Test
    void descriptionOfAWrongVersion_isReplacedWhenItIsDeclaredWrong() {
        try (Spaces released = open(RELEASED)) {
            write(released);
        }
        setDescription(null);
        open(SWAPPED).close();
        assertRefused(RELEASED);

        Codec corrected = Codec.builder()
                .register(Flight.class, 100)
                .ignoreStoredOrder(100, "to", "from")
                .build();
        assertEquals(
                Optional.of(FLIGHT),
                open(corrected).space("trips").register("flight").value());
        open(RELEASED);
        assertRefused(SWAPPED);
    }

    @Test
    void description_isOneMarkThatDoesNotGrowWithStartsOrSpaces() {
        open(Codec.standard());
        assertNull(description());
        open(RELEASED);
        byte[] first = description();
        write(open(RELEASED));
        assertArrayEquals(first, description());
        assertEquals(
                List.of(Secrets.SPACE),
                store.marksNamed("classes", "", 10).stream()
                        .map(Store.Mark::space)
                        .toList());
    }

    @Test
    void descriptionOfANewerFormat_isRefusedAndKept() {
        setDescription(new byte[] {2, 0});
        assertThrows(CorruptDataException.class, () -> open(RELEASED));
        assertArrayEquals(new byte[] {2, 0}, description());
    }

    @Test
    void exportOfASpace_describesAlsoTheClassesThatItsProcessLacks() {
        write(open(RELEASED));
        Path file = directory.resolve("trips.crdt");
        open(Codec.standard()).space("trips").exportTo(file);
        Replica importer = Replica.builder("importer").codec(SWAPPED).open();
        assertThrows(IncompatibleTypeException.class, () -> importer.importFrom(file));
    }

    @Test
    void importWithAConflict_changesNothing_alsoAtAProcessThatLacksTheClass() {
        Path file = directory.resolve("trips.crdt");
        try (Replica exporter = Replica.builder("exporter").codec(SWAPPED).open()) {
            exporter.counter("bookings").increment();
            exporter.register("flight").assign(new Swapped("MAD", "DUB"));
            exporter.exportTo(file);
        }
        for (Codec codec : List.of(RELEASED, Codec.standard())) {
            Space space = open(codec).space("trips");
            assertThrows(IncompatibleTypeException.class, () -> space.importFrom(file));
            assertEquals(List.of(), space.names("", "", 10));
        }
        assertEquals(List.of(), store.list("", "", 1));
    }
}
