// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.document.Document;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.hooks.Renames;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain document follows the histories of its codec. */
class PlainHistoriesTest {

    enum OldState {
        DONE
    }

    enum State {
        COMPLETED
    }

    record OldTask(String title, int room, OldState state) {}

    record Task(String name, State state, int rank) {}

    private static final Codec OLDER = Codec.standard();
    private static final Codec NEWER = Codec.builder()
            .register(
                    Task.class,
                    100,
                    ClassHistory.start("title", "room", "state")
                            .inDocuments()
                            .renamed("title", "name")
                            .added("rank", 3)
                            .removed("room", -1))
            .register(State.class, 101, EnumHistory.start().renamed("DONE", State.COMPLETED))
            .build();
    private static final OldTask PAINT = new OldTask("paint", 2, OldState.DONE);
    private static final Task SWEEP = new Task("sweep", State.COMPLETED, 0);

    private static OldTask atOlderVersion(byte[] bytes) {
        return OLDER.load(Document.type(), bytes).read(OldTask.class);
    }

    @Test
    void everyCopy_readsOldData_andWritesForTheOldVersion() {
        var first = new Document();
        first.write(PAINT);
        byte[] saved = OLDER.save(first);
        Document loaded = NEWER.load(Document.type(), saved);
        var merged = new Document();
        NEWER.mergeInto(merged, saved);
        var deserialized = (Document) Host.named("java").copy().apply(loaded);
        for (Document copy : List.of(
                loaded,
                loaded.fork(),
                loaded.fork(ReplicaId.of(1)),
                merged,
                new Document().merge(loaded),
                NEWER.create(Document.type()).merge(deserialized),
                NEWER.column(Document.type(), "eu").read(saved))) {
            assertEquals(new Task("paint", State.COMPLETED, 3), copy.read(Task.class));
            copy.write(SWEEP);
            assertEquals(SWEEP, copy.read(Task.class));
            assertEquals(new OldTask("sweep", 2, OldState.DONE), atOlderVersion(NEWER.save(copy)));
        }
    }

    @Test
    void newAndNestedDocuments_writeForTheOldVersion() {
        var expected = new OldTask("sweep", -1, OldState.DONE);
        assertEquals(
                expected, atOlderVersion(NEWER.column(Document.type(), "eu").update(null, it -> it.write(SWEEP))));
        var tasks = NEWER.create(ObservedRemoveMap.of(Document.type())).fork();
        tasks.update("monday", it -> it.write(SWEEP));
        assertEquals(Optional.of(SWEEP), tasks.read("monday", it -> it.read(Task.class)));
        assertEquals(
                Optional.of(expected),
                OLDER.load(tasks.crdtType(), NEWER.save(tasks)).read("monday", it -> it.read(OldTask.class)));
    }

    @Test
    void documentThatWasWrittenWithoutHistories_keepsItsValues() {
        var fresh = new Document();
        var continued = new Document();
        continued.write(new OldTask("paint", 2, null));
        for (Document document : List.of(fresh, continued)) {
            document.write(SWEEP);
            Document loaded = NEWER.load(Document.type(), NEWER.save(document));
            assertEquals(SWEEP, loaded.read(Task.class));
            loaded.write(new Task("dust", null, 1));
            assertEquals(new Task("dust", null, 1), loaded.read(Task.class));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "kryo", "kryo registered", "versioned"})
    void deserializedDocument_keepsTheRenames(String serializer) {
        Host host = Host.named(serializer);
        Document original = NEWER.create(Document.type());
        original.write(SWEEP);
        var copy = ((Document) host.read().apply(host.write().apply(host.copy().apply(original)))).fork();
        assertEquals(SWEEP, copy.read(Task.class));
        copy.write(new Task("dust", State.COMPLETED, 1));
        assertEquals(new OldTask("dust", -1, OldState.DONE), atOlderVersion(NEWER.save(copy)));

        var tasks = NEWER.create(ObservedRemoveMap.of(Document.type()));
        tasks.update("monday", it -> it.write(SWEEP));
        var copies = (ObservedRemoveMap<?, ?, ?, ?>) host.copy().apply(tasks);
        assertEquals(SWEEP, ((Document) copies.get("monday").orElseThrow()).read(Task.class));
    }

    @Test
    void objectsWithoutRenamedFields_keepTheirSerialForm() {
        var write = Host.named("java").write();
        assertArrayEquals(write.apply(new Document()), write.apply(OLDER.create(Document.type())));
        assertArrayEquals(
                write.apply(new ObservedRemoveMap<>(AddWinsSet.type())),
                write.apply(NEWER.create(ObservedRemoveMap.of(AddWinsSet.type()))));
    }

    @Test
    void renames_haveGoldenBytes() {
        var renames = new Renames(
                Map.of("R", List.of(new DeclaredChanges.Component(List.of("a", "b"), true, null, "a"))),
                Map.of("E", Map.of("X", "Y")));
        WireFormat<Renames> format = Formats.of(RenamesFormat::write, RenamesFormat::read);
        byte[] golden = HexFormat.of().parseHex("01" + "01815201" + "140281618162018161" + "16018145160181588159");
        assertArrayEquals(golden, OLDER.encode(format, renames));
        assertEquals(renames, OLDER.decode(format, golden));
    }
}
