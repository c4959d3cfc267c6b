// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document is deleted with its space. */
final class ReusedNameOfASpaceTest extends ReusedNameInSpacesTest {

    @Override
    void delete() {
        first().space(SPACE).delete();
        settle();
    }

    @Override
    void deleteWithoutARecord() {
        settle();
        processes.store.delete(SPACE);
        settle();
    }

    /* This process has no editors. */
    @Override
    void deleteWithOwnHandle() {
        processes.start().space(SPACE).delete();
    }

    /* It is like a process without crdt-yjs. */
    private Running jobWithoutARecorder() {
        Running job = processes.start();
        new Seats(job.spaces(), ReplicatedYDocument.type()).declareDocuments("doc/", (seats, space) -> false);
        return job;
    }

    @Test
    void jobThatCannotRecord_closesTheNameToAllPages_untilItsDeletionsAreForgotten() {
        byte[] copy = copyAfterTyping("secret");
        jobWithoutARecorder().space(SPACE).delete();
        settle();
        YEditors oslo = start(
                process().firstContent((name, draft) -> draft.text("notes").insert(0, "row")));

        try (CapturedLog log = new CapturedLog("org.crdt4j.yjs")) {
            assertRefused(early(oslo, copy));
            assertRefused(new Page(oslo, NAME, "writer"));
            assertRefused(new Page(oslo, NAME, "reader"));
            assertEquals(1, log.with("'notes'", "forgetDeletions", "crdt-yjs").size());
        }
        assertEquals("", text());
        assertTrue(oslo.wasDeleted(NAME));

        dublin.forgetDeletions(NAME);

        assertFalse(oslo.wasDeleted(NAME));
        assertEquals("row", assertAdmitted(new Page(oslo, NAME, "writer")).text());
    }

    @Test
    void closedName_staysClosed_afterEditsFromJavaAndRecordedDeletions() {
        copyAfterTyping("secret");
        jobWithoutARecorder().space(SPACE).delete();
        settle();

        fromJava(template(1));
        assertRefused(new Page(madrid, NAME, "writer"));
        delete();
        assertRefused(new Page(madrid, NAME, "writer"));
    }

    @Test
    void jobThatCannotRecord_closesNothing_ifTheSpaceIsEmptyOrItsDeletionFails() {
        Running job = jobWithoutARecorder();
        job.space(SPACE).delete();
        settle();
        byte[] copy = copyAfterTyping("kept");
        job.line().holdBefore("delete").fail();
        assertThrows(StoreException.class, job.space(SPACE)::delete);
        assertAdmitted(late(madrid, copy)).leave();

        delete();

        assertRefusedInBothOrders(copy);
        assertAdmitted(new Page(madrid, NAME, "writer"));
    }

    @Test
    void jobs_knowThePrefixOfTheEditors_andLeaveNothingForOtherSpaces() {
        YEditors wiki = start(process().prefix("wiki/"));
        Running job = jobWithoutARecorder();
        for (String name : List.of("recorded", "closed")) {
            Page author = new Page(wiki, name, "writer").saved().load(template(1));
            author.saved().leave();
        }
        Processes.stored(job.space("carts/1"), job.space("carts/1").counter("items")::increment);

        processes.start().space("wiki/recorded").delete();
        job.space("wiki/closed").delete();
        job.space("carts/1").delete();

        assertRefused(new Page(wiki, "recorded", "writer").saved().load(template(1)));
        assertRefused(new Page(wiki, "closed", "writer"));
        assertEquals(1, processes.store.marks("$crdt4j", "yjs-closed/", "", 10).size());
    }

    @Test
    void deletionsOfTheDocumentAndOfItsSpace_shareOneRecord() {
        byte[] first = copyAfterTyping("first");
        super.delete();
        byte[] second = copyAfterTyping("second");
        delete();
        byte[] third = copyAfterTyping("third");
        super.delete();

        assertRefusedInBothOrders(first);
        assertRefusedInBothOrders(second);
        assertRefusedInBothOrders(third);
        assertAdmitted(writingBeforeItConnects("fourth"));
    }

    @Test
    void spaceThatIsRestoredFromItsExport_admitsItsCopies(@TempDir Path folder) {
        byte[] copy = copyAfterTyping("kept");
        first().space(SPACE).exportTo(folder.resolve("export"));
        delete();
        first().space(SPACE).importFrom(folder.resolve("export"));
        settle();

        assertAdmitted(early(madrid, copy));
        assertAdmitted(late(madrid, copy));
        assertEquals("kept", text());
    }

    @Test
    void deletion_leavesARecordWithoutLoadingTheDocument_whileOpenDocumentsFillTheMemory() {
        byte[] copy = copyAfterTyping("secret");
        Running full = processes.start(builder -> builder.memory(1 << 20));
        YEditors oslo = start(YEditors.builder(full.spaces()));
        Page large = new Page(oslo, "large", "writer").saved();
        Processes.stored(
                full.space("doc/large"),
                () -> oslo.document("large")
                        .update(document -> document.text("notes").insert(0, "x".repeat(2 << 20))));
        long loads = full.spaces().stats().loads();

        full.space(SPACE).delete();

        assertEquals(loads, full.spaces().stats().loads());
        large.leave();
        settle();
        assertRefusedInBothOrders(copy);
    }

    @Test
    void record_hasTheEditsOfTheSnapshotAndThoseAfterIt_besideOtherObjectsOfTheSpace(@TempDir Path folder) {
        fromJava(template(1));
        first().space(SPACE).set("tags").add("draft");
        settle();
        first().space(SPACE).exportTo(folder.resolve("state"));
        deleteWithoutARecord();
        first().space(SPACE).importFrom(folder.resolve("state"));
        fromJava(template(2));

        delete();

        assertRefused(late(madrid, template(1)));
        assertRefused(late(madrid, template(2)));
        assertAdmitted(late(madrid, template(3)));
    }

    @Test
    void logThatDoesNotFitIntoTheHeap_isDeleted_andItsNameIsClosed() {
        copyAfterTyping("secret");
        first().line().holdBefore("read").fail(new StoreException("cannot read", new OutOfMemoryError("injected")));

        try (CapturedLog log = new CapturedLog("org.crdt4j.yjs")) {
            delete();
            assertEquals(1, log.with("'doc/notes' is deleted without a record").size());
        }
        assertRefused(new Page(madrid, NAME, "writer"));
        assertEquals("", text());
    }

    @Test
    void outageWhileTheLogIsRead_failsTheDeletion() {
        copyAfterTyping("secret");
        first().line().holdBefore("read").fail();

        assertThrows(StoreException.class, this::delete);

        assertEquals("secret", text());
    }
}
