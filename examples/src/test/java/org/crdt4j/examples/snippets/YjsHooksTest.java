// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.crdt4j.examples.serve.Page;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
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
    void connectsAndMessages() throws Exception {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Consumer<String> log = lines::add;
        try (Spaces spaces = Spaces.builder("editors").store(new MemoryStore()).open()) {
            // snippet: yjs-connects
            YServer server = YServer.builder(spaces)
                    .onConnect(editor -> log.accept(editor.user() + " opens " + editor.document()))
                    .onDisconnect(editor -> log.accept(editor.user() + " leaves " + editor.document()))
                    .onStateless(message -> message.reply("received: " + message.text()))
                    .start();
            // end
            try (server) {
                new Page(server.port(), "/plans").close();
                assertEquals("anonymous opens plans", lines.take());
                assertEquals("anonymous leaves plans", lines.take());
            }
        }
    }
}
