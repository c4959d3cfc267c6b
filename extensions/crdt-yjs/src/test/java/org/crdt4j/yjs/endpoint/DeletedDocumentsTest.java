// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.DeletedDocumentException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YChange;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What browsers and Java code see when a document is deleted. */
final class DeletedDocumentsTest {

    private static final String PAGE = "page";
    private static final String RECORD = "yjs-deleted/1/page";

    private final Replica dublin =
            Replica.builder("dublin").type(ReplicatedYDocument.type()).open();
    private final Replica madrid =
            Replica.builder("madrid").type(ReplicatedYDocument.type()).open();
    private final YEndpoint<String> inDublin = endpoint(dublin);
    private final YEndpoint<String> inMadrid = endpoint(madrid);

    @AfterEach
    void close() {
        dublin.close();
        madrid.close();
    }

    private static YEndpoint<String> endpoint(Replica replica) {
        return new YEndpoint<>(replica, (document, user) -> YAccess.WRITE);
    }

    private static ReplicatedYDocument page(Replica replica) {
        return ReplicatedYDocument.of(replica, PAGE);
    }

    private static String text(Replica replica) {
        return page(replica).read(document -> document.text("notes").value());
    }

    private static void write(ReplicatedYDocument page, String text) {
        page.update(document -> document.text("notes").insert(0, text));
    }

    private void synchronise() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    @Test
    void browsersAtAllNodes_areDisconnected_andTheirLateEditsAreDropped() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        Browser bob = Browser.open(inMadrid, PAGE, "bob");
        ann.type("Hello");
        synchronise();
        page(dublin).delete();
        assertEquals(YSession.DELETED, ann.closeCode);
        bob.type("late");
        synchronise();
        assertEquals(YSession.DELETED, bob.closeCode);
        assertEquals(0, inMadrid.sessions(PAGE));
        for (Replica replica : List.of(dublin, madrid)) {
            assertEquals("", text(replica));
            assertEquals(Set.of(RECORD), replica.names());
        }
    }

    @Test
    void browserThatWasOffline_doesNotBringTheDocumentBack() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.type("Hello");
        ann.session().close();
        page(dublin).delete();
        assertEquals(YSession.DELETED, Browser.open(inDublin, PAGE, "ann", ann.document).closeCode);

        Browser bob = Browser.open(inDublin, PAGE, "bob");
        bob.type("New");
        Browser again = Browser.open(inDublin, PAGE, "ann", ann.document);
        assertEquals(YSession.DELETED, again.closeCode);
        assertEquals("Hello", again.text());
        assertEquals("New", text(dublin));

        bob.session().close();
        bob.type(" offline");
        assertEquals(0, Browser.open(inDublin, PAGE, "bob", bob.document).closeCode);
        assertEquals("New offline", text(dublin));
    }

    @Test
    void copyThatIsReadLate_isRefused_untilTheDeletionIsForgotten() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.type("Hello");
        byte[] copy = Messages.sync(Messages.UPDATE, ann.document.encode());
        page(dublin).delete();

        Browser late = Browser.open(inDublin, PAGE, "ann");
        late.session().receive(copy);
        assertEquals(YSession.DELETED, late.closeCode);
        assertEquals("", text(dublin));

        inDublin.forgetDeletions(PAGE);
        Browser.open(inDublin, PAGE, "ann").session().receive(copy);
        assertEquals("Hello", text(dublin));
    }

    @Test
    void clientThatSendsNoStateVector_cannotWriteToANameThatWasDeleted() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.type("Hello");
        page(dublin).delete();
        inDublin.open(PAGE, "ann", ann).receive(Messages.sync(Messages.UPDATE, ann.document.encode()));
        assertEquals(YSession.INVALID, ann.closeCode);
        assertEquals("", text(dublin));
    }

    @Test
    void listenersThatAreLate_doNotMixTheOldAndTheNewDocument() {
        Deque<Runnable> calls = new ArrayDeque<>();
        try (Replica replica =
                Replica.builder("oslo").listenerExecutor(calls::add).open()) {
            YEndpoint<String> endpoint = endpoint(replica);
            Browser ann = Browser.open(endpoint, PAGE, "ann");
            Browser idle = Browser.open(endpoint, PAGE, "idle");
            ann.type("old");
            page(replica).delete();
            Browser bob = Browser.open(endpoint, PAGE, "bob");
            ann.type("late");
            assertEquals(YSession.DELETED, ann.closeCode);
            write(page(replica), "new");
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
            assertEquals(YSession.DELETED, idle.closeCode);
            assertEquals("old", idle.text());
            assertEquals(0, bob.closeCode);
            assertEquals("new", bob.text());
            assertEquals("new", text(replica));
        }
    }

    @Test
    void listeners_getTheRemovalOfAllContent() {
        write(page(dublin), "Hello");
        page(dublin).update(document -> document.map("meta").put("reviewed", true));
        List<YChange> changes = new ArrayList<>();
        page(dublin).onChange(change -> changes.add(change.change()));
        page(dublin).delete();
        write(page(dublin), "New");
        assertEquals(
                List.of(true, false), changes.stream().map(YChange::isDeletion).toList());
        assertEquals(
                "[Splice[index=0, removed=5, inserted=]]",
                changes.get(0).text("notes").text().splices().toString());
        assertEquals(
                List.of("reviewed"),
                changes.get(0).types().stream()
                        .flatMap(type -> type.removed().stream())
                        .toList());
    }

    @Test
    void handleUntilDeleted_doesNotReachTheNextDocument() {
        write(page(dublin), "Hello");
        ReplicatedYDocument first = page(dublin).untilDeleted();
        write(first, "> ");
        page(dublin).delete();
        assertThrows(DeletedDocumentException.class, () -> write(first, "late"));
        assertThrows(DeletedDocumentException.class, () -> first.read(YDocument::value));
        assertEquals(Set.of(RECORD), dublin.names());
    }
}
