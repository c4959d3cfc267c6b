// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

final class VersionsTest {

    private static Replica replica(String name) {
        return Replica.builder(name).type(ReplicatedYDocument.type()).open();
    }

    private static Spaces spaces(String name, MemoryStore store) {
        return Spaces.builder(name)
                .store(store)
                .type(ReplicatedYDocument.type())
                .keepHistory()
                .open();
    }

    private static String atSnapshot(byte[] update) {
        return YSnapshots.restore(update, Stored.bytes("snapshot", "snapshot"))
                .text("notes")
                .value();
    }

    private static void type(ReplicatedYDocument page) {
        page.apply(Stored.bytes("snapshot", "updates", 0));
        page.apply(Stored.bytes("snapshot", "updates", 1));
    }

    @Test
    void deletedContent_isKeptByProcessesWithoutTheSetting() {
        MemoryStore store = new MemoryStore();
        try (Spaces first = spaces("first", store)) {
            Space space = first.space("s");
            space.confirm(() -> type(ReplicatedYDocument.of(space, "d").keepingDeleted()))
                    .join();
        }
        for (int reload = 0; reload < 2; reload++) {
            try (Spaces later = spaces("later", store)) {
                ReplicatedYDocument page = ReplicatedYDocument.of(later.space("s"), "d");
                assertEquals(Map.of("notes", "version"), page.read(YDocument::value));
                assertEquals("first version", atSnapshot(page.read(YDocument::encode)));
                later.space("s").history().erase(); // replaces the log with a snapshot
            }
        }
    }

    @Test
    void deletedContent_survivesCompactionAndJoinedStates() {
        try (Replica here = replica("here");
                Replica there = replica("there")) {
            ReplicatedYDocument page = ReplicatedYDocument.of(here, "d").keepingDeleted();
            page.update(document -> document.text("nothing"));
            assertFalse(page.read(YDocument::keepsDeleted));
            page.update(document -> document.map("m").put("k", 1));
            byte[] early = page.read(YDocument::encodeV2);
            type(ReplicatedYDocument.of(here, "d"));
            assertTrue(here.compact(List.of(here.version())));
            here.deltasSince(there.version()).forEach(there::receive);
            assertEquals(
                    "first version",
                    atSnapshot(ReplicatedYDocument.of(there, "d").read(YDocument::encode)));

            DocumentState joined = new DocumentState(page.read(YDocument::encodeV2)).join(new DocumentState(early));
            ReplicatedYDocument imported =
                    ReplicatedYDocument.of(there, "imported").keepingDeleted();
            imported.applyV2(joined.update());
            assertEquals("first version", atSnapshot(imported.read(YDocument::encode)));
        }
    }

    @Test
    void markOfAFailedUpdate_isRolledBack() {
        YDocument document = new YDocument();
        assertThrows(
                IndexOutOfBoundsException.class,
                () -> document.update(() -> {
                    document.keepDeleted();
                    document.text("t").delete(0, 1);
                }));
        assertFalse(document.keepsDeleted());
    }

    @Test
    void namedVersion_comesBackAsOneChangeThatMerges() {
        try (Spaces spaces = spaces("server", new MemoryStore())) {
            Space space = spaces.space("s");
            ReplicatedYDocument page = ReplicatedYDocument.of(space, "d");
            space.history().label("empty");
            page.update(document -> document.text("t").insert(0, "Open a shop"));
            space.history().label("approved");
            page.update(document -> document.text("t").delete(0, 5));
            page.update(document -> document.text("t").insert(6, " on Mars"));
            YDocument browser = page.read(Stored::copy);
            browser.text("t").insert(2, "small ");
            List<byte[]> sent = new ArrayList<>();
            page.onChange(change -> sent.add(change.change().update()));

            space.history().restore(space.history().at("approved"));
            space.history().restore(space.history().at("approved"));
            assertEquals(1, sent.size());
            browser.apply(sent.get(0));
            page.apply(browser.encode());
            assertEquals("Open a small shop", browser.text("t").value());
            assertEquals(browser.value(), page.read(YDocument::value));

            space.history().restore(space.history().at("empty"));
            assertEquals("", page.read(document -> document.text("t").value()));
            page.delete();
            space.history().restore(space.history().at("approved"));
            assertEquals("Open a shop", page.read(document -> document.text("t").value()));
        }
    }

    @Test
    void differenceThatNoValueShows_isRestoredToo() {
        try (Spaces spaces = spaces("server", new MemoryStore())) {
            Space space = spaces.space("s");
            ReplicatedYDocument page = ReplicatedYDocument.of(space, "d");
            page.update(document -> document.map("m").putText("k").insert(0, "a"));
            space.history().label("shared");
            page.update(document -> document.map("m").put("k", "a"));
            space.history().restore(space.history().at("shared"));
            assertEquals(
                    YText.class,
                    page.read(document -> document.map("m").get("k").getClass()));
        }
    }

    @Test
    void typesNestedTooDeeplyToRead_areRemovedByARestore() {
        YDocument document = new YDocument();
        document.array("a").insertArray(0).add(1);
        YDocument earlier = Stored.copy(document);
        document.array("a").delete(0, 1);
        YArray array = document.array("a");
        for (int i = 0; i < 5_000; i++) {
            array = array.insertArray(0);
        }
        document.restore(earlier);
        assertEquals(earlier.value(), document.value());
    }

    @Test
    void randomDocuments_areRestoredExactlyAndOnlyOnce() {
        for (int seed = 0; seed < Scale.of(18, 200); seed++) {
            Random random = new Random(seed);
            YDocument document = Described.open(new YDocument(1));
            document.store.itemsInABlock = 4;
            if (seed % 3 == 0) {
                document.keepDeleted();
            }
            YDocument stranger =
                    Described.open(new YDocument(seed % 2 + 1)); // also with the same IDs for other content
            List<YDocument> versions = new ArrayList<>(List.of(stranger));
            for (int step = 0; step < 40; step++) {
                RandomEdits.make(document, random);
                RandomEdits.make(stranger, random);
                if (step % 8 == 0) {
                    versions.add(Described.open(Stored.copy(document)));
                }
            }
            Collections.shuffle(versions, random);
            for (YDocument version : versions) {
                document.restore(version);
                assertEquals(content(version), content(document), "seed " + seed);
                assertEquals(content(version), content(Described.open(Stored.copy(document))), "seed " + seed);
                byte[] restored = document.encode();
                document.restore(version);
                assertArrayEquals(restored, document.encode(), "seed " + seed);
            }
        }
    }

    private static String content(YDocument document) {
        return Described.of(document).replaceAll(Store.KEEPING + "=.*\n", "");
    }
}
