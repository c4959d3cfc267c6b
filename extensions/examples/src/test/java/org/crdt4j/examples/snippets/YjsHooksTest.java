// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.crdt4j.examples.serve.Page;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.yjs.YDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(600)
final class YjsHooksTest {

    @Test
    void program_servesUntilItsInputEnds(@TempDir Path folder) throws Throwable {
        String[] arguments = {folder.resolve("documents.db").toString(), "0"};
        assertLinesMatch(
                List.of("editors connect to ws://127.0.0.1:[1-9][0-9]*; press Enter to stop"),
                Printed.withoutInput(() -> PageServer.main(arguments)));
    }

    @Test
    void pageOfATable_isEditedAndCopiedBack(@TempDir Path folder) throws Exception {
        Map<String, String> pages = new ConcurrentHashMap<>();
        pages.put("plans", "{\"type\":\"doc\",\"content\":[{\"type\":\"paragraph\"}]}");
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        try (Spaces spaces = Spaces.builder("editors").store(store).open();
                YServer server =
                        PageServer.serve(spaces, 0, pages, line -> calls.add(line + " " + pages.get("plans")));
                Page page = new Page(server.port(), "/plans")) {
            page.edit(document -> document.xml("default").insertElement(1, "horizontalRule"));
            String saved = calls.take();
            while (!saved.startsWith("[anonymous] changed plans")) {
                saved = calls.take();
            }
            assertTrue(saved.endsWith("[{\"type\":\"paragraph\"},{\"type\":\"horizontalRule\"}]}"), saved);
        }
    }

    @Test
    @Tag("long")
    void row_isWrittenOnlyAfterAnEdit_andSurvivesDeletions(@TempDir Path folder) throws Exception {
        Map<String, String> pages = new ConcurrentHashMap<>(Map.of("terms", page("Old"), "plans", page("Plans")));
        List<String> calls = new CopyOnWriteArrayList<>();
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        try (Spaces spaces = Spaces.builder("editors").store(store).open();
                YServer server = PageServer.serve(spaces, 0, pages, calls::add)) {
            Space terms = spaces.space("doc/terms");
            new Page(server.port(), "/terms").close();
            pages.put("terms", page("New"));
            terms.confirm(() -> terms.counter("views").increment()).join();
            Space plans = spaces.space("doc/plans");
            plans.confirm(() -> plans.counter("views").increment()).join();
            awaitCalls(server);
            assertEquals(Map.of("terms", page("New"), "plans", page("Plans")), pages);

            terms.delete();
            awaitCalls(server);
            new Page(server.port(), "/terms").close();
            assertEquals(
                    "<paragraph>New</paragraph>",
                    server.document("terms").read(each -> each.xml("default").value()));
            plans.confirm(() -> server.document("plans")
                            .update(each -> each.xml("default").insertElement(1, "rule")))
                    .join();
            awaitCalls(server);

            assertEquals(List.of("[] changed plans"), List.copyOf(Set.copyOf(calls)));
            assertEquals(page("New"), pages.get("terms"));
            assertTrue(pages.get("plans").matches(".*Plans.*rule.*"), pages.get("plans"));
        }
    }

    @Test
    void row_survivesTheDeletionOfItsDocument_andTheNextEdit(@TempDir Path folder) throws Exception {
        Map<String, String> pages = new ConcurrentHashMap<>(Map.of("terms", page("Old"), "plans", page("Old")));
        List<String> calls = new CopyOnWriteArrayList<>();
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        try (Spaces spaces = Spaces.builder("editors").store(store).open();
                YServer server = PageServer.serve(spaces, 0, pages, calls::add)) {
            for (String name : List.of("terms", "plans")) {
                new Page(server.port(), "/" + name).close();
                spaces.space("doc/" + name)
                        .confirm(server.document(name)::delete)
                        .join();
                pages.put(name, page("New"));
            }

            new Page(server.port(), "/terms").close();
            spaces.space("doc/plans")
                    .confirm(() -> server.document("plans")
                            .update(each -> each.xml("default").insertElement(1, "rule")))
                    .join();
            awaitCalls(server);

            assertEquals(
                    "<paragraph>New</paragraph>",
                    server.document("terms").read(each -> each.xml("default").value()));
            assertEquals(Set.of("[] changed plans"), Set.copyOf(calls));
            assertTrue(pages.get("plans").matches(".*New.*rule.*"), pages.get("plans"));
        }
    }

    @Test
    void documentThatWasNeverEditedOrDeleted_causesNoCall(@TempDir Path folder) throws Exception {
        Set<String> calls = ConcurrentHashMap.newKeySet();
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        try (Spaces spaces = Spaces.builder("editors").store(store).open();
                YServer server = YServer.builder(spaces)
                        .quietPeriod(Duration.ZERO, Duration.ZERO)
                        .firstContent((name, draft) -> draft.text("notes").insert(0, "Template"))
                        .onChanged(changed ->
                                calls.add(changed.name() + " " + changed.isDeleted() + " " + changed.isEdited()))
                        .start()) {
            new Page(server.port(), "/opened").close();
            new Page(server.port(), "/deleted").close();
            Space other = spaces.space("doc/unwritten");
            other.confirm(() -> {
                        other.counter("views").increment();
                        spaces.space("doc/opened").counter("views").increment();
                        server.document("deleted").delete();
                        server.document("emptied")
                                .update(each -> each.text("notes").delete(0, 8));
                    })
                    .join();
            awaitCalls(server);

            assertEquals(Set.of("deleted true false", "emptied false true"), calls);
        }
    }

    @Test
    void updateThatWaits_isNoEdit_untilItTakesEffect(@TempDir Path folder) throws Exception {
        YDocument elsewhere = new YDocument();
        elsewhere.text("title").insert(0, "a");
        byte[] first = elsewhere.encode();
        byte[] afterFirst = elsewhere.stateVector();
        elsewhere.text("title").insert(1, "b");
        elsewhere.text("title").delete(0, 1);
        byte[] second = elsewhere.updateSince(afterFirst);
        Map<String, String> rows = new ConcurrentHashMap<>();
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        try (Spaces spaces = Spaces.builder("editors").store(store).open();
                YServer server = YServer.builder(spaces)
                        .quietPeriod(Duration.ZERO, Duration.ZERO)
                        .firstContent((name, draft) -> {
                            draft.text("notes").insert(0, "A Template");
                            draft.text("notes").delete(0, 2);
                        })
                        .onChanged(changed -> rows.put(
                                changed.name(),
                                changed.content().text("notes").value()
                                        + changed.content().text("title").value()))
                        .start()) {
            for (String name : List.of("completed", "shortened", "waiting")) {
                spaces.space("doc/" + name)
                        .confirm(() -> server.document(name).apply(second))
                        .join();
            }
            awaitCalls(server);
            assertEquals(Map.of(), rows);

            spaces.space("doc/completed")
                    .confirm(() -> server.document("completed").apply(first))
                    .join();
            spaces.space("doc/shortened")
                    .confirm(() -> server.document("shortened")
                            .update(each -> each.text("notes").delete(4, 4)))
                    .join();
            awaitCalls(server);
            assertEquals(Map.of("completed", "Templateb", "shortened", "Temp"), rows);
        }
    }

    private static String page(String text) {
        return "{\"type\":\"doc\",\"content\":[{\"type\":\"paragraph\",\"content\":[{\"type\":\"text\",\"text\":\""
                + text + "\"}]}]}";
    }

    private static void awaitCalls(YServer server) {
        while (server.editors().unreportedChanges().orElseThrow().waiting() > 0) {
            assertFalse(Thread.interrupted(), "calls are still waiting");
            LockSupport.parkNanos(20_000_000);
        }
    }

    @Test
    void connectsAndMessages() throws Exception {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Consumer<String> log = lines::add;
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            YServer server = YServer.builder(spaces)
                    .onConnect(editor -> log.accept(editor.user() + " opens " + editor.document()))
                    .onDisconnect(editor -> log.accept(editor.user() + " leaves " + editor.document()))
                    .onStateless(message -> message.reply("received: " + message.text()))
                    .start();
            try (server) {
                new Page(server.port(), "/plans").close();
                assertEquals("anonymous opens plans", lines.take());
                assertEquals("anonymous leaves plans", lines.take());
            }
        }
    }
}
