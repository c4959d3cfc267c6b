// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.examples.serve.Page;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.testing.Await;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's trash bin for the documents of editors. */
@Tag("slow")
final class TrashBinTest {

    private final AtomicReference<String> failing = new AtomicReference<>("");
    private final Store store = new MemoryStore();
    private final Spaces spaces =
            Spaces.builder("editors").store(withFailures(store)).open();
    private final YServer server = YServer.builder(spaces).start();
    private final Space agenda = spaces.space("doc/agenda");
    private final Space bin = spaces.space("trash/4711");

    // snippet: yjs-trash
    static void move(Space from, Space to) {
        if (from.name().equals(to.name())) {
            return;
        }
        from.refresh();
        to.refresh(); // another server may just have deleted it
        byte[] content = ReplicatedYDocument.of(from, "document").read(YDocument::encode);
        to.confirm(() -> ReplicatedYDocument.of(to, "document").apply(content)).join();
        from.delete();
    }
    // end

    @AfterEach
    void close() {
        server.close();
        spaces.close();
    }

    /* The next call of the method that is named fails. */
    private Store withFailures(Store real) {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (failing.get().equals(method.getName())) {
                        failing.set("");
                        throw new StoreException("the connection broke", null);
                    }
                    return method.invoke(real, arguments);
                });
    }

    /* A process with this store hears nothing of the others, and its close() leaves their store open. */
    private Store withoutNotifications() {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "listen" -> (Store.Subscription) () -> {};
                    case "close" -> null;
                    default -> method.invoke(store, arguments);
                });
    }

    private static String textOf(Space space) {
        return ReplicatedYDocument.of(space, "document")
                .read(document -> document.text("notes").value());
    }

    private void append(Page page, String text) {
        page.edit(
                document -> document.text("notes").insert(document.text("notes").length(), text));
        Await.until("the text has arrived", () -> textOf(agenda).contains(text));
    }

    @Test
    void restoredDocument_keepsWhatAnOpenPageHasTyped_andAdmitsItsOldCopies_alsoTheSecondTime() throws Exception {
        for (String word : List.of("budget", "travel")) {
            try (Page author = new Page(server.port(), "/agenda")) {
                append(author, word);
                String before = textOf(agenda);

                move(agenda, bin);
                move(agenda, bin); // a double click
                assertEquals(4410, author.closeCode.get());
                assertEquals(List.of("", before), List.of(textOf(agenda), textOf(bin)));

                try (Page open = new Page(server.port(), "/agenda")) {
                    append(open, "#");
                    move(bin, agenda);
                    move(bin, agenda);
                    open.edit(document -> document.apply(author.document.encode()));
                    append(open, word.toUpperCase(Locale.ROOT));
                }
                assertEquals(before.length() + 1 + word.length(), textOf(agenda).length());
                assertEquals(List.of(), spaces.list("trash/", "", 10));
            }
        }
    }

    @Test
    void restoreAtAServerThatHasNotHeardOfTheDeletion_keepsTheDocument() throws Exception {
        try (Page author = new Page(server.port(), "/agenda")) {
            append(author, "budget");
        }
        agenda.confirm(() -> {}).join();
        try (Spaces other = Spaces.builder("other")
                .store(withoutNotifications())
                .pollEvery(Duration.ofHours(1))
                .open()) {
            assertEquals("budget", textOf(other.space(agenda.name())));

            move(agenda, bin);
            move(other.space(bin.name()), other.space(agenda.name()));
        }

        agenda.refresh();
        assertEquals("budget", textOf(agenda));
    }

    @Test
    void renamingToTheSameName_keepsTheDocument() throws Exception {
        try (Page author = new Page(server.port(), "/agenda")) {
            append(author, "budget");
        }

        move(agenda, spaces.space("doc/agenda"));

        assertEquals("budget", textOf(agenda));
    }

    @Test
    void moveThatFailsHalfway_losesNothing_andCanBeRepeated() throws Exception {
        try (Page author = new Page(server.port(), "/agenda")) {
            append(author, "budget");
        }
        failing.set("delete");
        assertThrows(StoreException.class, () -> move(agenda, bin));
        assertEquals("budget", textOf(agenda));

        move(agenda, bin);
        failing.set("delete");
        assertThrows(StoreException.class, () -> move(bin, agenda));
        move(bin, agenda);

        assertEquals("budget", textOf(agenda));
    }
}
