// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ProseMirrorJson;

public class PageServer {
    static YServer serve(Spaces spaces, int port, Map<String, String> pages, Consumer<String> log) {
        // snippet: yjs-hooks
        return YServer.builder(spaces)
                .port(port)
                .firstContent((name, draft) -> {
                    String json = pages.get(name);
                    if (json != null) {
                        ProseMirrorJson.write(draft.xml("default"), json);
                    }
                })
                .onChanged(changed -> {
                    if (changed.isEdited()) {
                        pages.put(
                                changed.name(),
                                ProseMirrorJson.read(changed.content().xml("default")));
                        log.accept(changed.authors() + " changed " + changed.name());
                    }
                })
                .start();
        // end
    }

    /** The arguments are the file of the database and the port. */
    public static void main(String[] arguments) throws IOException {
        Map<String, String> pages = new ConcurrentHashMap<>(); // stands for a table of yours
        Consumer<String> log = System.out::println;
        try (Spaces spaces = Spaces.builder("editors")
                        .store(JdbcStore.file(Path.of(arguments[0])))
                        .open();
                YServer server = serve(spaces, Integer.parseInt(arguments[1]), pages, log)) {
            System.out.println("editors connect to ws://127.0.0.1:" + server.port() + "; press Enter to stop");
            System.in.read();
        }
    }
}
