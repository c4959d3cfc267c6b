// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The document is deleted with its space. */
final class ReusedNameOfASpaceTest extends ReusedNameInSpacesTest {

    @Override
    void delete() {
        first().space(SPACE).delete();
        settle();
    }

    /* This process has no editors. */
    @Override
    void deleteWithoutARecord() {
        processes.start().space(SPACE).delete();
        settle();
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
    void logThatDoesNotFitIntoTheHeap_isDeletedWithoutARecord() {
        copyAfterTyping("secret");
        first().line().holdBefore("read").fail(new StoreException("cannot read", new OutOfMemoryError("injected")));

        try (CapturedLog log = new CapturedLog("org.crdt4j.yjs")) {
            delete();
            assertEquals(1, log.with("'notes' is deleted without a record").size());
        }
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
