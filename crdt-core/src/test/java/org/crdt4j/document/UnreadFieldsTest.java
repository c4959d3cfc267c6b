// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.junit.jupiter.api.Test;

/** Content that a changed class does not read is named once in the log, and in the hidden parts. */
final class UnreadFieldsTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Tool(int id, String maker) {}

    private static void assertReported(
            ReplicatedDocument document, Class<? extends Record> type, int lines, FieldPath... paths) {
        List<String> logged = LoggedAdvice.during(() -> document.read(type));
        assertEquals(lines, logged.size(), logged::toString);
        assertEquals(
                List.of(),
                LoggedAdvice.during(() ->
                        assertEquals(Set.of(paths), document.hiddenParts(type).keySet())));
    }

    @Test
    void renamedNumber_isStillReportedAfterAnEditOfAnotherComponent() {
        record Numbered(int number, String maker) {}
        ann.write(new Tool(3, "Acme"));

        ann.updateOrCreate(Numbered.class, it -> new Numbered(it.number(), "Bolt"));

        assertEquals(
                Set.of(FieldPath.of(Kind.REGISTER, "id")),
                ann.hiddenParts(Numbered.class).keySet());
    }

    @Test
    void componentOfAnotherKind_isReportedWhenItsFieldArrives_andIsKept() {
        record Old(@MergeAs(Kind.REGISTER) List<String> steps) {}
        record New(@MergeAs(Kind.LIST) List<String> steps) {}
        bob.write(new New(List.of("paint")));
        assertReported(bob, New.class, 0);
        bothHave(new Old(List.of("sand")));

        assertReported(bob, New.class, 1, FieldPath.of(Kind.REGISTER, "steps"));
        bob.write(new New(List.of()));
        assertEquals(new Old(List.of("sand")), bob.read(Old.class));
    }

    @Test
    void renamedComponent_isReportedAtAnyDepth() {
        @MergeAs(Kind.DOCUMENT)
        record Renamed(int id, String brand) {}
        record Old(Optional<Tool> spare, @MergeById("id") List<Tool> tools, Set<String> tags) {}
        record New(Optional<Renamed> spare, @MergeById("id") List<Renamed> tools, Set<String> labels) {}
        ann.write(new Old(Optional.of(new Tool(1, "Acme")), List.of(new Tool(2, "Acme")), Set.of("red")));

        assertReported(
                ann,
                New.class,
                2,
                FieldPath.of(Kind.REGISTER, "spare", "maker"),
                FieldPath.of(Kind.REGISTER, "tools", "2", "maker"),
                FieldPath.of(Kind.SET, "tags"));
    }

    @Test
    void entriesOfAMapThatMergesDifferently_areRefusedAndListed() {
        record Old(
                @MergeByKey Map<String, Integer> stock,
                @MergeByKey Map<String, Tool> tools) {}
        record New(
                @MergeByKey(MapKind.COUNTERS) Map<String, Integer> stock,
                @MergeById("id") List<Tool> tools) {}
        ann.write(new Old(Map.of("nails", 3), Map.of("saw", new Tool(1, "Acme"))));

        assertThrows(IncompatibleTypeException.class, () -> ann.read(New.class));
        assertEquals(
                Set.of(FieldPath.of(Kind.REGISTER, "stock", "nails"), FieldPath.of(Kind.DOCUMENT, "tools", "saw")),
                ann.hiddenParts(New.class).keySet());
    }

    @Test
    void versionThatLacksOrAddsAComponent_getsNoReport() {
        record Older(int id, Set<String> tags, Optional<Integer> weight) {}
        record Newer(int id, String maker, String owner) {}
        ann.write(new Tool(1, "Acme"));

        assertReported(ann, Older.class, 0);
        assertReported(ann, Newer.class, 0);
    }

    @Test
    void declaredChanges_getNoReport() {
        record Changed(int number, String owner) {}
        ClassHistory history = ClassHistory.start("id", "maker")
                .inDocuments()
                .renamed("id", "number")
                .removed("maker", "")
                .added("owner", null);
        Replica oslo = Replica.builder("oslo")
                .codec(Codec.builder().register(Changed.class, 100, history).build())
                .open();
        oslo.document("tool").write(new Tool(1, "Acme"));

        assertReported(oslo.document("tool"), Changed.class, 0);
    }

    @Test
    void checkWithoutAnException_agreesWithReading() {
        record Classes(
                String text,
                byte small,
                int number,
                long large,
                Kind constant,
                Instant time,
                List<Integer> sizes,
                Set<Kind> kinds,
                TreeSet<String> sorted,
                Map<String, String> notes) {}
        List<Object> values = List.of(
                "SET",
                "other",
                127,
                128,
                -128,
                -129,
                1L << 31,
                true,
                Instant.EPOCH,
                List.of(),
                List.of(1L),
                List.of("a"),
                Set.of("SET"),
                Set.of(1),
                Map.of("a", "b"));
        for (var component : Classes.class.getRecordComponents()) {
            ValueForm form = ValueForm.of(component.getGenericType(), DeclaredChanges.NONE);
            for (Object value : values) {
                assertEquals(!form.fitsAll(List.of(value)), form.refuses(value), value + " as " + component);
            }
        }
    }
}
