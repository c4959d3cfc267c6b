// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EnumHistory;
import org.crdt4j.document.Document;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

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
        continued.write(PAINT);
        for (Document document : List.of(fresh, continued)) {
            document.write(SWEEP);
            Document loaded = NEWER.load(Document.type(), NEWER.save(document));
            assertEquals(SWEEP, loaded.read(Task.class));
            loaded.write(new Task("dust", null, 1));
            assertEquals(new Task("dust", null, 1), loaded.read(Task.class));
        }
    }

    @Test
    void serializingADocumentWithHistories_isLoggedOnce() {
        Codec codec = Codec.builder()
                .register(State.class, 101, EnumHistory.start().renamed("DONE", State.COMPLETED))
                .build();
        var write = Host.named("java").write();
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(Codec.class.getName());
        log.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            byte[] unused = write.apply(List.of(
                    codec.create(AddWinsSet.type()), Codec.builder().build().create(Document.type())));
            assertEquals(List.of(), warnings);
            unused = write.apply(
                    List.of(codec.create(ObservedRemoveMap.of(Document.type())), codec.create(Document.type())));
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("merge(deserialized)"));
    }
}
