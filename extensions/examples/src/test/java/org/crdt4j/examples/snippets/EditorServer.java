// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.io.IOException;
import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.Spaces;

public class EditorServer {
    /** The arguments are the file of the database and the port. */
    public static void main(String[] arguments) throws IOException {
        // snippet: yjs-server
        try (Spaces spaces = Spaces.builder("editors")
                        .store(JdbcStore.file(Path.of(arguments[0])))
                        .open();
                YServer server = YServer.builder(spaces)
                        .port(Integer.parseInt(arguments[1]))
                        .start()) {
            IO.println("editors connect to ws://127.0.0.1:" + server.port() + "; press Enter to stop");
            System.in.read();
        }
        // end
    }
}
