// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;

public class PlanServer {
    public static void main(String[] arguments) throws IOException {
        try (Spaces spaces = open();
                SocketServer server = serve(spaces, 7410)) {
            System.out.println("listening on port " + server.port() + "; press Enter to stop");
            System.in.read();
        }
    }

    // snippet: plan-server
    static Spaces open() {
        Path file = Path.of(System.getProperty("data", "data"), "server.db");
        return Spaces.builder("server").store(JdbcStore.file(file)).open();
    }

    static SocketServer serve(Spaces spaces, int port) {
        Map<String, String> users = Map.of("token-of-ann", "ann", "token-of-bob", "bob");
        SpaceEndpoint endpoint = SpaceEndpoint.builder(
                        spaces,
                        (token, handshake) -> Optional.ofNullable(users.get(token)),
                        (user, space) -> space.equals("house") ? Access.WRITE : Access.NONE)
                .build();
        return SocketServer.builder().port(port).endpoint("/spaces", endpoint).start();
    }
    // end
}
