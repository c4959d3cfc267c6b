// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;

public class FamilyList {
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]); // the argument is a directory
        try (Spaces spaces = Spaces.builder("server")
                        .store(JdbcStore.file(folder.resolve("server.db")))
                        .open();
                SpaceEndpoint endpoint = endpoint(spaces);
                SocketServer server = SocketServer.builder()
                        .port(0) // any free port
                        .endpoint("/spaces", endpoint)
                        .start();
                Spaces ann = client("ann", folder, server.port());
                Spaces bob = client("bob", folder, server.port())) {
            Space anns = ann.space("list/family");
            anns.<String>list("items").add("milk"); // works with or without a network
            anns.sync().synced().join(); // an app need not wait: the client sends by itself

            Space bobs = bob.space("list/family");
            bobs.sync().synced().join();
            System.out.println(bobs.list("items").elements()); // prints [milk]
        }
    }

    static SpaceEndpoint endpoint(Spaces spaces) {
        Map<String, String> users = Map.of("token-of-ann", "ann", "token-of-bob", "bob");
        return SpaceEndpoint.builder(
                        spaces,
                        (token, handshake) -> Optional.ofNullable(users.get(token)),
                        (user, space) -> switch (space) {
                            case "list/family" -> Access.WRITE;
                            case "news" -> Access.READ;
                            default -> Access.NONE;
                        })
                .build();
    }

    static Spaces client(String user, Path folder, int port) {
        return Spaces.builder(user)
                .store(JdbcStore.file(folder.resolve(user + ".db")))
                .server(URI.create("ws://127.0.0.1:" + port + "/spaces"), () -> "token-of-" + user)
                .open();
    }
}
