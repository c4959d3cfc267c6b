// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.deletion.DeletionRecord.Generation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The hooks that need no SQL, at processes on one store. The token is the name of the user. */
@Timeout(600)
final class HooksTest {

    private final AtomicLong now = new AtomicLong();
    private final Processes processes = new Processes(new MemoryStore());
    private final List<YEditors> started = new ArrayList<>();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final AtomicInteger calls = new AtomicInteger();

    private YEditors start(UnaryOperator<YEditors.Builder> hooks) {
        return start(processes.start(), hooks);
    }

    private YEditors start(Running process, UnaryOperator<YEditors.Builder> hooks) {
        YEditors.Builder builder = YEditors.builder(process.spaces()).access(request -> YGrant.write(request.token()));
        builder.nanoTime = now::get;
        YEditors editors = hooks.apply(builder).build();
        started.add(editors);
        return editors;
    }

    @AfterEach
    void close() {
        gate.complete(null);
        started.forEach(YEditors::close);
        processes.close();
    }

    private static void write(YDocument draft, String text) {
        draft.text("notes").insert(0, text);
    }

    private static String stored(YEditors editors, String name) {
        return editors.document(name).read(document -> document.text("notes").value());
    }

    @Test
    void firstContent_isStoredOnce_whenTwoProcessesAreAskedTogether() {
        for (int round = 0; round < 10; round++) {
            String name = "notes " + round;
            CompletableFuture<Void> bothAsked = new CompletableFuture<>();
            AtomicInteger asked = new AtomicInteger();
            UnaryOperator<YEditors.Builder> hooks = builder -> builder.firstContent((document, draft) -> {
                int number = asked.incrementAndGet();
                if (number == 2) {
                    bothAsked.complete(null);
                }
                bothAsked.join();
                write(draft, "Template " + number);
            });
            Page ann = new Page(start(hooks), name, "ann");
            Page bob = new Page(start(hooks), name, "bob");

            String first = ann.saved().text();
            assertTrue(first.matches("Template [12]"), first);
            assertEquals(first, bob.saved().text());
            assertEquals(first, new Page(start(hooks), name, "carol").saved().text());
            assertEquals(2, asked.get());
        }
    }

    @Test
    void firstContentThatBlocks_delaysOnlyItsDocument_andEarlyEditsComeOnTop() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> {
            if (name.equals("slow")) {
                gate.join();
            }
            write(draft, "Template");
        }));
        Page ann = new Page(editors, "slow", "ann");
        ann.type("!");
        ann.type("?");

        assertEquals("Template", new Page(editors, "other", "bob").saved().text());
        assertFalse(ann.read().isSynced);
        assertEquals("", stored(editors, "slow"));

        gate.complete(null);
        assertTrue(Set.of("Template!?", "!?Template").contains(ann.saved().text()), ann.text());
        assertEquals(ann.text(), stored(editors, "slow"));
    }

    @Test
    void firstContentThatThrows_isAskedAgain_andKeepsTheSocketOpen() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> {
            write(draft, "Attempt " + calls.incrementAndGet());
            if (calls.get() < 3) {
                throw new IllegalStateException("the table is away");
            }
        }));
        Page ann = new Page(editors, "notes", "ann");

        ann.until(() -> now.addAndGet(TimeUnit.MILLISECONDS.toNanos(100)) > 0 && ann.isSynced);

        assertEquals("Attempt 3", ann.text());
        assertEquals(0, ann.closeCode);
    }

    @Test
    void firstContent_doesNotReturnToAnEmptiedDocument_butAfterItsSpaceIsDeleted() {
        Running process = processes.start();
        YEditors editors = start(process, builder -> builder.firstContent((name, draft) -> write(draft, "Template")));
        Page ann = new Page(editors, "notes", "ann").saved();
        ann.document.text("notes").delete(0, "Template".length());
        ann.saved().leave();
        Page bob = new Page(editors, "notes", "bob").saved();
        assertEquals("", bob.text());
        bob.leave();

        process.space("doc/notes").delete();

        assertEquals("Template", new Page(editors, "notes", "carol").saved().text());
        ann.connect(editors);
        ann.until(() -> ann.events.contains("closed: the document was deleted"));
    }

    @Test
    void deletedDocument_getsFirstContentAgain_forJavaAndForEditors() {
        YEditors editors =
                start(builder -> builder.firstContent((name, draft) -> write(draft, "Row " + calls.incrementAndGet())));
        new Page(editors, "notes", "ann").saved().leave();

        editors.document("notes").delete();
        assertEquals("", stored(editors, "notes"));
        editors.document("notes").update(document -> write(document, "A "));
        assertEquals("A Row 2", stored(editors, "notes"));

        editors.document("notes").delete();
        Page bob = new Page(editors, "notes", "bob").saved();
        bob.type("!");
        bob.saved();
        assertEquals("Row 3!", stored(editors, "notes"));
    }

    @Test
    void firstContentAfterADeletion_isStoredOnce_andLeavesNoTextInItsMark() {
        CompletableFuture<Void> bothAsked = new CompletableFuture<>();
        UnaryOperator<YEditors.Builder> hooks = builder -> builder.firstContent((document, draft) -> {
            int number = calls.incrementAndGet();
            if (number == 2) {
                bothAsked.complete(null);
            }
            bothAsked.join();
            write(draft, "Template " + number);
        });
        Running process = processes.start();
        YEditors plain = start(process, builder -> builder);
        process.space("doc/notes")
                .confirm(() -> {
                    plain.document("notes").update(document -> write(document, "Old"));
                    plain.document("notes").delete();
                })
                .join();

        Page ann = new Page(start(hooks), "notes", "ann");
        Page bob = new Page(start(hooks), "notes", "bob");

        String first = ann.saved().text();
        assertTrue(first.matches("Template [12]"), first);
        assertEquals(first, bob.saved().text());
        assertEquals(first, new Page(start(hooks), "notes", "carol").saved().text());
        Line.until(() -> processes.store.marks("doc/notes", "first-content/", "", 9).stream()
                .allMatch(mark -> mark.value().length <= Long.BYTES));
    }

    @Test
    void draftThatAKilledProcessHasClaimed_isStoredByTheNext() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> write(draft, "Template")));
        editors.document("notes").update(document -> write(document, "Old "));
        editors.document("notes").delete();
        YDocument claimed = new YDocument();
        write(claimed, "Claimed");
        assertTrue(new DraftClaim(processes.store, "doc/notes", new Generation(0, 1))
                .offer(claimed.encode(), () -> true)
                .isPresent());

        editors.document("notes").update(document -> write(document, "A "));

        assertEquals("A Claimed", stored(editors, "notes"));
    }

    @Test
    void firstContentThatWritesNothing_storesNothing() {
        Running process = processes.start();
        YEditors editors =
                start(process, builder -> builder.keepDeleted().firstContent((name, draft) -> draft.text("notes")));
        Page ann = new Page(editors, "notes", "ann").saved();
        assertEquals(List.of(), process.spaces().list("doc/", "", 1));
        ann.type("Hello");
        ann.saved();
        assertEquals("Hello", stored(editors, "notes"));
    }

    @Test
    void firstContent_isAskedForEachEditor_untilTheDocumentIsWritten() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> {
            calls.incrementAndGet();
            if (gate.isDone()) {
                write(draft, "Article");
            }
        }));
        Page ann = new Page(editors, "notes", "ann").saved();
        assertEquals("", new Page(editors, "notes", "bob").saved().text());
        gate.complete(null);

        assertEquals("Article", new Page(editors, "notes", "carol").saved().text());
        ann.until(() -> ann.text().equals("Article"));
        assertEquals("Article", new Page(editors, "notes", "dan").saved().text());
        assertEquals(3, calls.get());
    }

    @Test
    void emptyFirstContent_doesNotCountForAnEditorWhoCameDuringTheCall() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> {
            if (calls.incrementAndGet() == 1) {
                gate.join();
            } else {
                write(draft, "Article");
            }
        }));
        Page ann = new Page(editors, "notes", "ann");
        Line.until(() -> calls.get() == 1);
        Page bob = new Page(editors, "notes", "bob");
        gate.complete(null);

        assertEquals("Article", bob.saved().text());
        assertEquals("Article", ann.saved().text());
    }

    @Test
    void editsFromJava_comeOnTopOfTheFirstContent_whichIsAskedForOnce() {
        YEditors editors = start(builder -> builder.keepDeleted().firstContent((name, draft) -> {
            calls.incrementAndGet();
            write(draft, "Template");
        }));
        YDocument elsewhere = new YDocument();
        elsewhere.text("title").insert(0, "Title");

        editors.document("updated").update(document -> document.text("notes").insert(8, "!"));
        editors.document("updated").update(document -> write(document, "A "));
        editors.document("applied").untilDeleted().apply(elsewhere.encode());
        editors.document("undone").rememberingEdits(9).update(document -> write(document, "A "));
        editors.document("undone").rememberingEdits(9).update(YDocument::undo);

        assertEquals("A Template!", new Page(editors, "updated", "ann").saved().text());
        assertEquals("Template", stored(editors, "applied"));
        assertEquals("Template", stored(editors, "undone"));
        assertEquals(3, calls.get());
    }

    @Test
    void editFromJava_failsWithTheFirstContent_andStartsEmptyWithoutAny() {
        YEditors editors = start(builder -> builder.firstContent((name, draft) -> {
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("the table is away");
            }
        }));

        assertThrows(
                IllegalStateException.class, () -> editors.document("notes").update(document -> write(document, "a")));
        editors.document("notes").update(document -> write(document, "b"));

        assertEquals("b", stored(editors, "notes"));
    }

    @Test
    void firstContentThatEditsItsOwnDocument_isNotAskedAgain() {
        YEditors editors = start(builder -> builder.firstContent(
                (name, draft) -> started.get(0).document(name).update(document -> write(document, "Template"))));

        assertEquals("Template", new Page(editors, "notes", "ann").saved().text());
    }

    @Test
    void hooksWithoutTheirDatabase_areRefusedAtTheStart() {
        try (Replica replica = Replica.builder("node").open()) {
            YEditors.Builder builder = YEditors.builder(replica).access(request -> YGrant.none());
            assertThrows(IllegalStateException.class, builder.firstContent((name, draft) -> {})::build);
        }
        assertThrows(IllegalStateException.class, () -> start(builder -> builder.onChanged(changed -> {})));
    }

    @Test
    void editor_isReportedInOrder_andAHookThatThrowsChangesNothing() {
        YEditors editors = start(builder -> builder.onConnect(editor -> {
                    heard.add("+" + editor.user());
                    throw new IllegalStateException("a fault of the application");
                })
                .onStateless(message -> heard.add(message.editor().user() + ": " + message.text()))
                .onDisconnect(editor -> heard.add("-" + editor.user())));
        Page ann = new Page(editors, "notes", "ann").saved();
        new Page(editors, "notes", "bob").saved();
        assertEquals(List.of("ann", "bob"), users(editors));
        assertEquals(Set.of("notes"), editors.openDocuments());

        ann.sendStateless("bye");
        ann.leave();
        assertEquals(List.of("bob"), users(editors));
        Line.until(() -> heard.contains("-ann"));
        editors.close();
        Line.until(() -> heard.contains("-bob"));

        assertEquals(List.of("+ann", "+bob", "ann: bye", "-ann", "-bob"), heard);
        assertEquals(Set.of(), editors.openDocuments());
    }

    private static List<String> users(YEditors editors) {
        return editors.connected("notes").stream().map(YEditor::user).toList();
    }

    @Test
    void connectsAndDisconnectsThatBlock_delayNoOtherEditor() {
        YEditors editors = start(builder -> builder.onConnect(editor -> {
                    if (editor.user().equals("slow")) {
                        calls.incrementAndGet();
                        gate.join();
                    }
                })
                .onDisconnect(editor -> gate.join()));
        CompletableFuture<Page> slow = CompletableFuture.supplyAsync(
                () -> new Page(editors, "notes", "slow"), task -> new Thread(task).start());
        Line.until(() -> calls.get() == 1);
        new Page(editors, "notes", "ann").saved().leave();

        Page bob = new Page(editors, "notes", "bob");
        bob.type("Hello");
        bob.saved();

        gate.complete(null);
        assertEquals("Hello", Processes.done(slow).saved().text());
    }

    @Test
    void customMessage_reachesItsHook_whichCanAnswer() {
        YEditors editors = start(builder -> builder.onCustomMessage(message -> {
            heard.add(message.sender().user() + " " + message.kind());
            message.sender().send(Page.CUSTOM, message.content());
        }));
        Page ann = new Page(editors, "notes", "ann").saved();

        ann.sendCustom(42, "ping");

        ann.until(() -> ann.events.contains("custom: ping"));
        assertEquals(List.of("ann 42"), heard);
        YEditor editor = editors.connected("notes").get(0);
        assertThrows(IllegalArgumentException.class, () -> editor.send(Messages.CLOSE, new byte[0]));
    }

    @Test
    void changeOfAccess_reachesTheOtherProcesses() {
        YEditors dublin = start(builder -> builder);
        YEditors madrid =
                start(builder -> builder.access(request -> gate.isDone() ? YGrant.none() : YGrant.write("ann"))
                        .onDisconnect(editor -> heard.add(editor.document())));
        new Page(madrid, "notes", "ann").saved();
        new Page(madrid, "plans", "ann").saved();
        gate.complete(null);

        dublin.accessChangedEverywhere("plans");
        Line.until(() -> heard.equals(List.of("plans")));
        dublin.accessChangedEverywhere();
        Line.until(() -> heard.equals(List.of("plans", "notes")));
    }
}
