// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;
import org.crdt4j.yjs.deletion.RecordsInStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The document is deleted within its space. */
class ReusedNameInSpacesTest extends ReusedNameCases {

    static final String SPACE = "doc/" + NAME;

    final Processes processes = new Processes(new MemoryStore());

    @Override
    YEditors.Builder process() {
        return YEditors.builder(processes.start().spaces());
    }

    @Override
    void settle() {
        processes.started().forEach(process -> Processes.stored(process.space(SPACE), () -> {}));
        processes.started().forEach(process -> process.space(SPACE).refresh());
    }

    @Override
    void deleteWithoutARecord() {
        first().space(SPACE)
                .object("document", ReplicatedYDocument.type())
                .update(live -> ((OperationObject<?, ?, ?, ?>) live).delete());
        settle();
    }

    @Override
    void deleteWithOwnHandle() {
        ReplicatedYDocument.of(processes.start().space(SPACE), "document").delete();
    }

    @Override
    void inTransaction(Consumer<ReplicatedYDocument> code) {
        first().space(SPACE).update(tx -> code.accept(ReplicatedYDocument.of(tx, "document")));
    }

    @Override
    void closeProcesses() {
        processes.close();
    }

    Running first() {
        return processes.started().get(0);
    }

    private List<Store.Mark> records() {
        return processes.store.marks("$crdt4j", "yjs-deleted/", "", 10);
    }

    @Test
    void storedBytesAsFirstContent_admitTheCopiesOfThatDocument_alsoWhileTheHookRuns() {
        byte[] row = copyAfterTyping("stored");
        byte[] newer = copyAfterTyping(" dropped");
        delete();
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        YEditors oslo = start(process().firstContent((name, draft) -> draft.apply(Processes.done(answer))));

        List<Page> same = List.of(early(oslo, row), new Page(oslo, NAME, "writer").load(row));
        Page reader = new Page(oslo, NAME, "reader").load(row);
        List<Page> others = List.of(early(oslo, newer), new Page(oslo, NAME, "writer").load(newer));
        answer.complete(row);

        same.forEach(ReusedNameCases::assertAdmitted);
        assertAdmitted(reader);
        others.forEach(ReusedNameCases::assertRefused);
        assertEquals("stored", text());
    }

    @Test
    void templateAsFirstContent_admitsThePagesThatApplyIt() {
        assertAdmitted(early(dublin, template(42))).leave();
        byte[] copy = copyAfterTyping(": secret");
        delete();
        YEditors oslo = start(process().firstContent((name, draft) -> draft.apply(template(42))));

        assertAdmitted(early(oslo, template(42)));
        assertRefused(late(oslo, copy));
        assertEquals("Agenda", text());
    }

    @Test
    void rowAsFirstContent_getsNoOldTextBesideIt() {
        byte[] copy = copyAfterTyping("secret");
        delete();
        YEditors oslo = start(
                process().firstContent((name, draft) -> draft.text("notes").insert(0, "row")));

        assertRefused(late(oslo, copy));
        assertEquals("row", text());
    }

    @Test
    void editThatTheDeletingProcessHasNotHeardOf_isInTheRecord() {
        Running deaf = processes.start(new Line(processes.store).deaf(), builder -> builder);
        YEditors oslo = start(YEditors.builder(deaf.spaces()));
        oslo.document(NAME).apply(template(1));
        settle();
        Space space = first().space(SPACE);
        Processes.stored(space, () -> dublin.document(NAME).apply(template(2)));

        dublin = oslo;
        delete();

        assertRefusedInBothOrders(template(2));
    }

    @Test
    void recordOfADeletionThatDidNotHappen_refusesNoPage() {
        copyAfterTyping("first");
        delete();
        ReplicatedYDocument document = ReplicatedYDocument.of(first().space(SPACE), "document");
        int ofSpace = processes.store.heads(List.of(SPACE)).get(SPACE).generation();
        byte[] stateVector = {1, 42, 6};
        RecordsInStore.add(
                processes.store,
                SPACE,
                DeletionRecord.of(new DeletionRecord.Generation(ofSpace, document.generation()), stateVector, false));

        assertAdmitted(early(madrid, template(42)));
    }

    @Test
    void recordThatTheStoreRefuses_isStoredWithTheDeletion() {
        byte[] copy = copyAfterTyping("secret");
        first().line().holdBefore("mark").fail();

        dublin.document(NAME).delete();

        assertEquals("", text());
        assertEquals(List.of(), records());
        assertRefusedInBothOrders(copy);
    }

    @Test
    void documentsThatEditorsCannotOpen_getNoRecord() {
        Space other = first().space("boards/1");
        Space space = first().space(SPACE);
        ReplicatedYDocument.of(other, "document").apply(template(1));
        ReplicatedYDocument.of(space, "sketch").apply(template(1));

        ReplicatedYDocument.of(other, "document").delete();
        space.update(tx -> ReplicatedYDocument.of(tx, "sketch").delete());

        assertEquals(List.of(), records());
        assertEquals(List.of(), other.names("", "", 10));
        assertEquals(List.of(), space.names("", "", 10));
    }

    @Test
    void recordThatCannotBeRead_letsThePageTryAgain() {
        byte[] copy = copyAfterTyping("secret");
        delete();
        processes.started().get(1).line().holdBefore("mark").fail();

        Page page = early(madrid, copy);
        page.until(() -> page.closeCode == YSession.FAILED);
        page.connect(madrid);

        assertRefused(page);
    }

    @Test
    void damagedRecord_countsAsNone() {
        byte[] copy = copyAfterTyping("secret");
        delete();
        Store.Mark record = records().get(0);
        processes.store.mark(
                record.space(), 0, record.name(), record.value(), Map.of(record.name(), new byte[] {1, 9}));

        assertRefused(early(madrid, copy));
        assertAdmitted(new Page(madrid, NAME, "writer"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletionByAnUntypedHandle_refusesTheCopies(boolean isInATransaction) {
        byte[] copy = copyAfterTyping("secret");
        Consumer<ReplicaObjects> erasing = objects ->
                objects.object("document", ReplicatedYDocument.type()).delete();
        if (isInATransaction) {
            first().space(SPACE).update(erasing);
        } else {
            erasing.accept(first().space(SPACE));
        }
        settle();

        assertRefusedInBothOrders(copy);
        assertAdmitted(writingBeforeItConnects("new"));
        assertEquals("new", text());
    }
}
