// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.YText;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a user does after a refused edit is stored together with that edit, or not at all. */
final class RefusedEditsTest {

    private static final int LIMIT = 10_000;
    private static final String STORED = "One. Two. ";

    private final AtomicLong now = new AtomicLong();
    private final Replica replica = Replica.builder("dublin").open();
    private final YEditors editors = editors();
    private final Page ann = new Page(editors, "notes", "ann").saved();
    private final YText notes = ann.document.text("notes");

    private YEditors editors() {
        YEditors.Builder builder = YEditors.builder(replica)
                .limits(YLimits.defaults().withDocumentBytes(LIMIT))
                .access(request -> YGrant.write(request.token()));
        builder.nanoTime = now::get;
        return builder.build();
    }

    @BeforeEach
    void write() {
        ann.type(STORED);
        ann.saved();
    }

    @AfterEach
    void close() {
        editors.close();
        replica.close();
    }

    private String stored() {
        return editors.document("notes").read(document -> document.text("notes").value());
    }

    private void waitAMinute() {
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        ann.read();
    }

    private void moveTheFirstSentence() {
        notes.delete(0, 5);
        notes.insert(5, "One. ");
    }

    @Test
    void moveAfterATooLargePaste_waitsUntilThePasteIsRemoved() {
        ann.type("x".repeat(2 * LIMIT));
        moveTheFirstSentence();
        waitAMinute();
        assertEquals(STORED, stored());
        assertEquals(List.of("read-write", HeapLimitTest.TOO_LARGE), ann.events);
        assertEquals(3, ann.unsynced);

        notes.delete(STORED.length(), 2 * LIMIT);
        waitAMinute();
        assertEquals("Two. One. ", stored());
        assertEquals(0, ann.unsynced);
    }

    @Test
    void deletionsInAFullDocument_waitUntilTheyMakeEnoughRoom() {
        ann.type("x".repeat(9_000));
        ann.saved().type("y".repeat(5_000));
        moveTheFirstSentence();
        notes.delete(STORED.length(), 1_000);
        waitAMinute();
        assertEquals(STORED + "x".repeat(9_000), stored());

        notes.delete(STORED.length(), 4_000);
        waitAMinute();
        assertEquals("Two. One. " + "x".repeat(4_000) + "y".repeat(5_000), stored());
        assertEquals(List.of("read-write", HeapLimitTest.FULL), ann.events);
        assertEquals(0, ann.unsynced);
    }

    @Test
    void documentThatKeepsDeletedContent_getsNoRoomByADeletion() {
        editors.document("notes").update(YDocument::keepDeleted);
        ann.type("x".repeat(9_000));
        ann.saved().type("y".repeat(5_000));
        notes.delete(0, 9_000);
        waitAMinute();
        assertEquals(STORED + "x".repeat(9_000), stored());
    }

    @Test
    void replacementThatMakesItsOwnRoom_isTakenAtOnce() {
        ann.type("x".repeat(9_000));
        ann.document.update(() -> {
            notes.delete(STORED.length(), 9_000);
            ann.type("y".repeat(9_000));
        });
        assertEquals(STORED + "y".repeat(9_000), stored());
        assertEquals(List.of("read-write"), ann.saved().events);
    }

    @Test
    void editsThatWereQueuedOffline_doNotOvertakeTheRefusedPaste() {
        ann.type("x".repeat(2 * LIMIT));
        ann.leave();
        moveTheFirstSentence();
        ann.document.update(() -> {
            notes.delete(0, 3);
            notes.insert(0, "2");
        });
        ann.connect(editors);
        waitAMinute();
        assertEquals(STORED, stored());
        assertTrue(ann.unsynced > 0);
    }

    @Test
    void moveThatWasQueuedOffline_isStoredAndAcknowledged() {
        ann.leave();
        moveTheFirstSentence();
        ann.connect(editors);
        notes.delete(0, 1);
        ann.until(() -> ann.isSynced);
        assertTrue(ann.unsynced <= 0, "a provider stops counting at 0");
        assertEquals("wo. One. ", stored());
    }
}
