// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An export describes its classes, and is not imported by a replica that would read one of its values wrongly. */
final class ExportedClassesTest {
    private static final Flight FLIGHT = new Flight("DUB", "MAD");

    record Flight(String from, String to) {}

    record Swapped(String to, String from) {}

    record Trip(String traveller, Object flight) {}

    @TempDir
    Path directory;

    private static Codec.Builder codec(Class<?> flight) {
        return Codec.builder().register(flight, 100).register(Trip.class, 101);
    }

    private static Replica open(Codec.Builder codec) {
        return Replica.builder("importer").codec(codec.build()).open();
    }

    private Path export(Consumer<Replica> changes) {
        Path file = directory.resolve("flights.crdt");
        try (Replica exporter = open(codec(Flight.class))) {
            exporter.counter("bookings").increment(3);
            changes.accept(exporter);
            exporter.exportTo(file);
        }
        return file;
    }

    static Stream<Named<Consumer<Replica>>> placements() {
        return Stream.of(
                Named.of("value", it -> it.register("x").assign(FLIGHT)),
                Named.of("element", it -> it.set("x").add(FLIGHT)),
                Named.of("key", it -> it.map("x").put(FLIGHT, 1)),
                Named.of("item", it -> it.list("x").add(FLIGHT)),
                Named.of("nested", it -> it.register("x").assign(new Trip("Ann", List.of(FLIGHT)))),
                Named.of(
                        "document",
                        it -> it.document("x").update(root -> root.at("flight").assign(FLIGHT))),
                Named.of("object in pieces", it -> {
                    it.set("x").addAll(IntStream.range(0, 20_000).boxed().toList());
                    it.set("x").add(FLIGHT);
                }));
    }

    @ParameterizedTest
    @MethodSource("placements")
    void valueOfAConflictingClass_refusesTheWholeFile(Consumer<Replica> placement) {
        Path file = export(placement);
        Replica importer = open(codec(Swapped.class));
        IncompatibleTypeException refusal =
                assertThrows(IncompatibleTypeException.class, () -> importer.importFrom(file));
        assertTrue(refusal.getMessage().contains("Flight[from, to] in " + file), refusal::getMessage);
        assertTrue(refusal.getMessage().contains("ClassHistory.start(\"from\", \"to\")"), refusal::getMessage);
        assertEquals(Set.of(), importer.names());
        assertTrue(importer.version().isEmpty());
    }

    @Test
    void declaredChange_isImported() {
        Path file = export(it -> it.register("x").assign(FLIGHT));
        Replica importer = open(Codec.builder().register(Swapped.class, 100, ClassHistory.start("from", "to")));
        assertEquals(List.of(), importer.importFrom(file));
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")), importer.register("x").value());
    }

    @Test
    void fileWhoseConflictingValuesWereRemoved_isImported() {
        Path file = export(it -> {
            it.register("x").assign(FLIGHT);
            it.register("x").delete();
            it.register("trip").assign(new Trip("Ann", "none"));
        });
        Replica importer = open(codec(Swapped.class));
        assertEquals(List.of(), importer.importFrom(file));
        assertEquals(Set.of("bookings", "trip"), importer.names());
    }

    @Test
    void orderThatIsDeclaredWrong_isImportedAsItIs() {
        Path file = export(it -> it.register("x").assign(FLIGHT));
        Replica importer = open(codec(Swapped.class).ignoreStoredOrder(100, "from", "to"));
        assertEquals(List.of(), importer.importFrom(file));
        assertEquals(
                Optional.of(new Swapped("DUB", "MAD")), importer.register("x").value());
    }

    @Test
    void classThatOnlyTheExporterKnows_isNoConflict() {
        Path file = export(it -> it.register("x").assign(FLIGHT));
        Replica importer = open(Codec.builder());
        importer.importFrom(file);
        assertEquals(3, importer.counter("bookings").value());
    }
}
