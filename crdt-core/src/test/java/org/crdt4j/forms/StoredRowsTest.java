// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.document.Document;
import org.crdt4j.forms.PlainTypes.ByStates;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the rows of columns and the serial forms with renames that {@link #main} printed with the jars of 0.7.0. Never change that file, or the
 * classes that it describes. If this test fails, users lose data.
 */
final class StoredRowsTest {
    record OldTask(String title, int room) {}

    record Task(String name, int room) {}

    private static final Codec OLDER =
            Codec.builder().register(OldTask.class, 101).build();
    private static final Codec CODEC = Codec.builder()
            .register(Product.class, 100)
            .register(
                    Task.class,
                    101,
                    ClassHistory.start("title", "room").inDocuments().renamed("title", "name"))
            .build();
    private static final Task PAINT = new Task("paint", 2);
    private static final Map<String, Stored> CASES = cases();

    /** The bytes that the running classes write, and the check of those that the release wrote for the same changes. */
    private record Stored(Supplier<byte[]> bytes, Consumer<byte[]> check) {}

    public static void main(String[] arguments) {
        CASES.forEach((name, stored) -> System.out.println(
                name + "\t" + Base64.getEncoder().encodeToString(stored.bytes().get())));
    }

    static List<String[]> recorded() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/serial-forms/0.7.0/rows.txt")).stream()
                .map(line -> line.split("\t"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void storedByTheRelease_hasItsValue_andCanBeChanged(String name, String bytes) {
        CASES.get(name).check().accept(Base64.getDecoder().decode(bytes));
    }

    private static Map<String, Stored> cases() {
        Map<String, Stored> cases = new TreeMap<>();
        PlainTypes.stateBased()
                .forEach(subject -> cases.put("copied row " + subject.type().name(), copied(subject)));
        cases.put("row of two places", ofTwoPlaces());
        cases.put("row with two versions of a class", withClasses());
        for (String host : List.of("java", "kryo", "kryo-registered", "versioned")) {
            cases.put("renamed document, " + host, renamed(Host.named(host)));
            cases.put("renamed documents in a map, " + host, renamedInAMap(Host.named(host)));
        }
        return cases;
    }

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> Stored copied(
            ByStates<T, D, C> subject) {
        Random random = new Random(1);
        T object = subject.type().create(PlainTypes.context(1));
        subject.change(object, random);
        Column<T> column = CODEC.column(subject.type(), "eu");
        return new Stored(() -> column.copy(CODEC.save(object)), row -> {
            // A column hides the entries whose leases have ended, as the recorded ones have.
            assertEquals(
                    object instanceof ExpiringMap<?, ?> ? Map.of() : object.value(),
                    column.read(row).value());
            byte[] changed = column.update(row, it -> subject.change(it, random));
            assertEquals(
                    column.read(changed).value(),
                    column.read(column.merge(row, changed)).value());
        });
    }

    private static Stored ofTwoPlaces() {
        var eu = CODEC.column(PnCounter.type(), "eu");
        var us = CODEC.column(PnCounter.type(), "us");
        return new Stored(
                () -> eu.merge(eu.update(null, it -> it.increment(5)), us.update(null, it -> it.decrement(2))), row -> {
                    byte[] here = eu.update(row, it -> it.increment(10));
                    byte[] there = us.update(row, it -> it.increment(100));
                    assertEquals(
                            eu.identityOf(row).orElseThrow(),
                            eu.identityOf(here).orElseThrow());
                    assertNotEquals(eu.identityOf(here), us.identityOf(there));
                    assertEquals(113, eu.read(eu.merge(here, there)).value().longValue());
                });
    }

    private static Stored withClasses() {
        var older = OLDER.column(AddWinsSet.<OldTask>type(), "eu");
        var newer = CODEC.column(AddWinsSet.<Task>type(), "eu");
        Task sweep = new Task("sweep", 3);
        return new Stored(
                () -> newer.update(older.update(null, it -> it.add(new OldTask("paint", 2))), it -> it.add(sweep)),
                row -> {
                    assertEquals(Set.of(PAINT, sweep), newer.read(row).value());
                    assertEquals(
                            Set.of(new OldTask("sweep", 3)),
                            older.read(newer.update(row, it -> it.remove(PAINT)))
                                    .value());
                });
    }

    private static Stored renamed(Host host) {
        Document original = CODEC.create(Document.type());
        original.write(PAINT);
        return new Stored(() -> host.write().apply(original), bytes -> {
            Document read = (Document) host.read().apply(bytes);
            assertEquals(PAINT, read.read(Task.class));
            read.write(new Task("dust", 1));
            assertEquals(
                    new OldTask("dust", 1),
                    OLDER.load(Document.type(), CODEC.save(read)).read(OldTask.class));
        });
    }

    private static Stored renamedInAMap(Host host) {
        var original = CODEC.create(ObservedRemoveMap.of(Document.type()));
        original.update("monday", it -> it.write(PAINT));
        return new Stored(() -> host.write().apply(original), bytes -> {
            var read = (ObservedRemoveMap<?, ?, ?, ?>) host.read().apply(bytes);
            assertEquals(PAINT, ((Document) read.get("monday").orElseThrow()).read(Task.class));
        });
    }
}
