// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What ordinary editors notice of {@link YLimits#withHeapBytes}. */
@Tag("slow")
final class HeapLimitTest {

    private static final int LIMIT = 2 << 20;
    private static final String PASTE = "x".repeat(50_000);
    static final String FULL = "{\"crdt4j\":\"full\",\"reason\":\"this document is full\"}";
    static final String TOO_LARGE =
            "{\"crdt4j\":\"full\",\"reason\":\"this document is full\",\"detail\":\"this edit is too large\"}";

    private final AtomicLong now = new AtomicLong();
    private final Replica replica = Replica.builder("dublin").open();
    private final YEditors editors = editors();
    private final Page ann = new Page(editors, "notes", "ann").saved();

    private YEditors editors() {
        YEditors.Builder builder = YEditors.builder(replica)
                .limits(YLimits.defaults().withHeapBytes(LIMIT))
                .access(request -> YGrant.write(request.token()));
        builder.nanoTime = now::get;
        return builder.build();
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

    @Test
    void fullDocument_takesTheRefusedEditsWhenThereIsRoom() {
        for (int paste = 0; paste < 7; paste++) {
            ann.type(PASTE);
        }
        int length = stored().length();
        assertTrue(length >= 5 * PASTE.length() && length < ann.text().length(), length + " characters");
        assertEquals(0, ann.read().closeCode);
        assertEquals(List.of("read-write", FULL), ann.events);

        ann.document.text("notes").delete(0, 4 * PASTE.length());
        waitAMinute();
        ann.saved();
        assertEquals(ann.text(), stored());
    }

    @Test
    void largeUpdate_waitsWhileOthersUseTheMemory_butAKeystrokeDoesNot() {
        UpdateSize others = new UpdateSize(0, LIMIT / 2, 0, 0);
        assertTrue(editors.rooms.memory.take(others));
        ann.type("a");
        ann.saved();
        ann.type(PASTE);
        assertEquals("a", stored());

        editors.rooms.memory.release(others);
        waitAMinute();
        ann.saved();
        assertEquals("a" + PASTE, stored());
    }

    @Test
    void localCopyThatIsTooLargeToSendWhole_deliversItsNewEdits() {
        for (int paste = 0; paste < 4; paste++) {
            ann.type(PASTE);
        }
        YDocument copy = new YDocument();
        copy.apply(ann.saved().document.encode());
        copy.text("notes").insert(0, "offline ");
        ann.document.apply(copy.encode());
        ann.sync(Messages.UPDATE, copy.encode());
        assertEquals(4 * PASTE.length(), stored().length());

        waitAMinute();
        ann.until(() -> stored().startsWith("offline "));
        assertEquals(List.of("read-write"), ann.events);
    }

    @Test
    void pasteThatCanNeverFit_isReportedToThePageOnce() {
        ann.type("x".repeat(LIMIT));
        assertEquals(List.of("read-write", TOO_LARGE), ann.read().events);

        ann.type("later");
        waitAMinute();
        assertEquals(List.of("read-write", TOO_LARGE), ann.read().events);
        assertEquals("", stored());
    }

    @Test
    void localCopyWhoseNewEditsDoNotFit_isReportedWhenThatIsKnown() {
        for (int paste = 0; paste < 4; paste++) {
            ann.type(PASTE);
        }
        YDocument copy = new YDocument();
        copy.apply(ann.saved().document.encode());
        copy.text("notes").insert(0, "y".repeat(LIMIT));
        ann.document.apply(copy.encode());
        ann.sync(Messages.UPDATE, copy.encode());

        waitAMinute();
        assertEquals(List.of("read-write", TOO_LARGE), ann.read().events);
    }
}
