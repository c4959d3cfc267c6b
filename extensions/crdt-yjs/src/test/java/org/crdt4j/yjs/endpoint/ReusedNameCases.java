// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which pages may open a name after a deletion. Dublin deletes, and the pages then come to Madrid. */
abstract class ReusedNameCases {

    static final String NAME = "notes";
    private static final String DELETED = "closed: the document was deleted";

    private final List<YEditors> started = new ArrayList<>();
    YEditors dublin;
    YEditors madrid;

    /** Returns the builder for a further process with the same documents. */
    abstract YEditors.Builder process();

    /** Returns when all processes have all changes. */
    abstract void settle();

    /** Deletes the document as a server of 1.2.0 does. */
    abstract void deleteWithoutARecord();

    /** Deletes the document with a handle that the editors have not made. */
    abstract void deleteWithOwnHandle();

    /** Runs code on the document in a transaction at Dublin. */
    abstract void inTransaction(Consumer<ReplicatedYDocument> code);

    abstract void closeProcesses();

    void delete() {
        dublin.document(NAME).delete();
        settle();
    }

    YEditors start(YEditors.Builder builder) {
        YEditors editors = builder.access(
                        request -> request.token().equals("reader") ? YGrant.read("reader") : YGrant.write("writer"))
                .build();
        started.add(editors);
        return editors;
    }

    @BeforeEach
    void startTwo() {
        dublin = start(process());
        madrid = start(process());
    }

    @AfterEach
    void close() {
        started.forEach(YEditors::close);
        closeProcesses();
    }

    /** Lets a new page append a text, and returns its local copy. */
    byte[] copyAfterTyping(String text) {
        Page page = new Page(dublin, NAME, "writer").saved();
        page.type(text);
        page.saved().leave();
        settle();
        return page.document.encode();
    }

    static Page early(YEditors editors, byte[] copy) {
        return new Page(editors, NAME, "writer", document -> document.apply(copy));
    }

    static Page late(YEditors editors, byte[] copy) {
        return new Page(editors, NAME, "writer").saved().load(copy);
    }

    Page writingBeforeItConnects(String text) {
        return new Page(
                madrid, NAME, "writer", document -> document.text("notes").insert(0, text));
    }

    static Page assertRefused(Page page) {
        page.until(() -> page.events.contains(DELETED) || (page.isSynced && page.unsynced == 0));
        assertTrue(page.events.contains(DELETED), "the page is admitted");
        return page;
    }

    static Page assertAdmitted(Page page) {
        page.until(() -> page.events.contains(DELETED) || (page.isSynced && page.unsynced == 0));
        assertFalse(page.events.contains(DELETED), "the page is refused");
        return page;
    }

    void assertRefusedInBothOrders(byte[] copy) {
        assertRefused(early(madrid, copy));
        assertRefused(late(madrid, copy));
    }

    String text() {
        settle();
        return madrid.document(NAME).read(document -> document.text("notes").value());
    }

    void fromJava(byte[] update) {
        dublin.document(NAME).apply(update);
        settle();
    }

    static byte[] template(long client) {
        YDocument template = new YDocument(client);
        template.text("notes").insert(0, "Agenda");
        return template.encode();
    }

    @Test
    void localCopy_isRefused_wheneverItArrives_andAlsoIfItIsOutdated() {
        byte[] outdated = copyAfterTyping("secret");
        byte[] latest = copyAfterTyping(" plan");
        delete();

        assertRefusedInBothOrders(outdated);
        assertRefusedInBothOrders(latest);
        assertRefused(new Page(madrid, NAME, "reader").saved().load(latest));
        assertEquals("", text());
    }

    @Test
    void deletionByAnotherHandle_refusesTheCopies_andAdmitsANewPage() {
        byte[] copy = copyAfterTyping("secret");
        deleteWithOwnHandle();
        settle();

        assertTrue(madrid.wasDeleted(NAME));
        assertRefusedInBothOrders(copy);
        assertAdmitted(writingBeforeItConnects("new"));
        assertEquals("new", text());
    }

    @Test
    void deletionInATransaction_refusesTheCopies_alsoBetweenOtherDeletions() {
        byte[] first = copyAfterTyping("first");
        delete();
        byte[] second = copyAfterTyping("second");
        inTransaction(ReplicatedYDocument::delete);
        settle();
        assertRefusedInBothOrders(second);
        assertAdmitted(writingBeforeItConnects("third")).leave();
        settle();
        delete();

        assertRefusedInBothOrders(first);
        assertRefusedInBothOrders(second);
        assertAdmitted(writingBeforeItConnects("fourth"));
        assertEquals("fourth", text());
    }

    @Test
    void recordOfATransaction_isRemovedLikeAnyOther() {
        byte[] saved = copyAfterTyping("kept");
        inTransaction(ReplicatedYDocument::delete);
        settle();
        Page restoring = new Page(madrid, NAME, "writer").saved();
        assertTrue(madrid.wasDeleted(NAME));

        dublin.forgetDeletions(NAME);
        settle();

        assertFalse(madrid.wasDeleted(NAME));
        assertAdmitted(restoring.load(saved));
        assertEquals("kept", text());
    }

    @Test
    void transactionThatFails_leavesTheDocumentAndNoRecord() {
        byte[] copy = copyAfterTyping("kept");

        assertThrows(
                IllegalStateException.class,
                () -> inTransaction(document -> {
                    document.delete();
                    throw new IllegalStateException("not now");
                }));

        assertEquals("kept", text());
        assertFalse(madrid.wasDeleted(NAME));
        assertAdmitted(late(madrid, copy));
    }

    @Test
    void localCopy_isNotMixedWithTheNewDocument() {
        byte[] copy = copyAfterTyping("secret");
        delete();
        copyAfterTyping("new");

        assertEquals("secret", assertRefused(early(madrid, copy)).text());
        Page mixed = assertRefused(late(madrid, copy));
        assertRefusedInBothOrders(mixed.document.encode());
        assertEquals("new", text());
    }

    @Test
    void copyOfWhatJavaHasWritten_isRefused_afterJavaHasWrittenMore() {
        dublin.document(NAME).update(document -> document.text("notes").insert(0, "old"));
        byte[] copy = dublin.document(NAME).read(YDocument::encode);
        delete();
        dublin.document(NAME).update(document -> document.text("notes").insert(0, "a longer text"));
        settle();

        assertRefusedInBothOrders(copy);
        assertEquals("a longer text", text());
    }

    @Test
    void pageThatStaysOpenAcrossTheDeletion_isClosed_andStaysRefusedWithItsLaterEdits() {
        Page page = new Page(madrid, NAME, "writer").saved();
        page.type("secret");
        page.saved();
        settle();
        delete();
        page.until(() -> page.events.contains(DELETED)).events.clear();
        page.leave();
        page.type(" plan");

        page.connect(madrid);

        assertEquals("secret plan", assertRefused(page).text());
        assertEquals("", text());
    }

    @Test
    void newPagesThatWriteBeforeTheyConnect_areAdmitted() {
        copyAfterTyping("secret");
        delete();

        assertAdmitted(writingBeforeItConnects("a"));
        assertAdmitted(writingBeforeItConnects("a"));
        assertEquals("aa", text());
    }

    @Test
    void newPageThatTypesOffline_isAdmittedByAnotherProcess() {
        copyAfterTyping("secret");
        delete();
        Page page = new Page(dublin, NAME, "writer").saved();
        page.leave();
        page.type("offline");

        page.connect(madrid);

        assertAdmitted(page);
        assertEquals("offline", text());
    }

    @Test
    void nameThatIsDeletedTwice_refusesBothDocuments_andAdmitsANewPage() {
        byte[] first = copyAfterTyping("first");
        delete();
        byte[] second = copyAfterTyping("second");
        delete();
        delete();

        assertRefusedInBothOrders(first);
        assertRefusedInBothOrders(second);
        assertAdmitted(writingBeforeItConnects("third"));
        assertEquals("third", text());
    }

    @Test
    void restoredDocument_admitsItsCopiesWithTheirOfflineEdits_butNoDeletedEditThatItLacks() {
        Page page = new Page(dublin, NAME, "writer").saved();
        page.type("kept");
        byte[] backup = page.saved().document.encode();
        page.type(" dropped");
        byte[] newer = page.saved().document.encode();
        delete();
        fromJava(backup);

        assertRefusedInBothOrders(newer);
        assertAdmitted(late(madrid, backup));
        assertAdmitted(new Page(madrid, NAME, "writer", document -> {
            document.apply(backup);
            document.text("notes").insert(4, " offline");
        }));
        assertEquals("kept offline", text());
    }

    @Test
    void templateOfClientZero_isAdmitted_butNoCopyWithMore() {
        assertAdmitted(early(dublin, template(0))).leave();
        byte[] copy = copyAfterTyping(": secret");
        delete();

        assertAdmitted(early(madrid, template(0)));
        assertAdmitted(late(madrid, template(0)));
        assertRefusedInBothOrders(copy);
        assertEquals("Agenda", text());
    }

    /* Such a page sends the same bytes as one with the copy of a single author. */
    @Test
    void templateOfAnotherClient_isRefused_untilTheServerHasIt() {
        assertAdmitted(early(dublin, template(42))).leave();
        byte[] copy = copyAfterTyping(": secret");
        delete();
        assertRefusedInBothOrders(template(42));

        fromJava(template(42));

        assertAdmitted(early(madrid, template(42)));
        assertAdmitted(late(madrid, template(42)));
        assertRefusedInBothOrders(copy);
        assertEquals("Agenda", text());
    }

    @Test
    void deletionWithoutARecord_isJudgedByTheFirstStateVector_alsoAfterARecordedOne() {
        byte[] unrecorded = copyAfterTyping("first");
        deleteWithoutARecord();
        assertRefused(early(madrid, unrecorded));
        byte[] recorded = copyAfterTyping("second");
        delete();

        assertRefused(early(madrid, unrecorded));
        assertRefusedInBothOrders(recorded);
        assertRefused(writingBeforeItConnects("new"));
        assertEquals("", text());
    }

    @Test
    void recordedDeletion_stillCounts_afterOneWithoutARecord() {
        byte[] recorded = copyAfterTyping("first");
        delete();
        byte[] unrecorded = copyAfterTyping("second");
        deleteWithoutARecord();

        assertRefusedInBothOrders(recorded);
        assertRefused(early(madrid, unrecorded));
        assertEquals("", text());
    }

    @Test
    void removedRecord_leavesTheCheckOfTheFirstStateVector() {
        byte[] copy = copyAfterTyping("secret");
        delete();

        dublin.forgetDeletions(NAME);
        settle();

        assertRefused(early(madrid, copy));
        assertAdmitted(late(madrid, copy));
        assertEquals("secret", text());
    }

    @Test
    void removedRecord_letsAPageRestoreSavedBytes_whilePagesHaveTheNameOpen() {
        byte[] saved = copyAfterTyping("kept");
        delete();
        Page bystander = new Page(madrid, NAME, "reader").saved();
        Page restoring = new Page(madrid, NAME, "writer").saved();
        try (CapturedLog log = new CapturedLog("org.crdt4j.yjs")) {
            assertRefused(late(madrid, saved));
            assertEquals(1, log.with("saved bytes", "forgetDeletions").size());
        }

        dublin.forgetDeletions(NAME);
        settle();

        assertAdmitted(restoring.load(saved));
        bystander.until(() -> bystander.text().equals("kept"));
        assertEquals("kept", text());
    }

    @Test
    void removedRecord_admitsANewerCopyOfARestoredDocument_whileAPageHasTheNameOpen() {
        byte[] saved = copyAfterTyping("kept");
        byte[] newer = copyAfterTyping(" and more");
        delete();
        fromJava(saved);
        Page bystander = new Page(madrid, NAME, "reader").saved();
        assertRefused(early(madrid, newer));

        dublin.forgetDeletions(NAME);
        settle();

        assertAdmitted(early(madrid, newer));
        bystander.until(() -> bystander.text().equals("kept and more"));
    }
}
