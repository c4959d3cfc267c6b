// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.crdt4j.yjs.ProseMirrorJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(600)
final class YjsHooksTest {

    /** Stands for a table of the application. */
    private static final class Pages {
        final Map<String, String> rows = new ConcurrentHashMap<>();
        final BlockingQueue<String> saved = new LinkedBlockingQueue<>();

        Optional<String> find(String name) {
            return Optional.ofNullable(rows.get(name));
        }

        void save(String name, String json, Set<String> authors) {
            rows.put(name, json);
            saved.add(authors + " " + json);
        }

        void delete(String name) {
            rows.remove(name);
        }
    }

    @Test
    void pageOfATable_isEditedAndCopiedBack(@TempDir Path folder) throws Exception {
        Pages pages = new Pages();
        pages.rows.put("plans", "{\"type\":\"doc\",\"content\":[{\"type\":\"paragraph\"}]}");
        int port = 0;
        // snippet: yjs-hooks
        Store store = JdbcStore.file(folder.resolve("documents.db"));
        Spaces spaces = Spaces.builder("editors").store(store).open();
        YServer server = YServer.builder(spaces)
                .port(port)
                .firstContent((name, draft) ->
                        pages.find(name).ifPresent(json -> ProseMirrorJson.write(draft.xml("default"), json)))
                .onChanged(changed -> {
                    if (changed.isDeleted()) {
                        pages.delete(changed.name());
                    } else {
                        String json = ProseMirrorJson.read(changed.content().xml("default"));
                        pages.save(changed.name(), json, changed.authors());
                    }
                })
                .start();
        // end
        try (spaces;
                server;
                Page page = new Page(server.port(), "/plans")) {
            page.edit(document -> document.xml("default").insertElement(1, "horizontalRule"));
            String saved = pages.saved.take();
            while (!saved.startsWith("[anonymous]")) {
                saved = pages.saved.take();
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
