// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.UploadRule;

public class ProtectedPrice {
    // snippet: rule-whole
    public record Job(String title, long price) {}

    static SpaceEndpoint endpoint(Spaces spaces) {
        Authenticator<String> users = (token, handshake) -> Optional.of(token); // check a real token here
        return SpaceEndpoint.builder(spaces, users, (user, space) -> Access.WRITE)
                .rule(UploadRule.documents("job/", Job.class))
                .rule(UploadRule.readOnly("job/", Job.class, "price"))
                .build();
    }
    // end

    static void editAtTheDevice(Space space) {
        space.sync().synced().join();
        var job = space.document("job/1");
        job.update(it -> it.at("price").assign(1L));
        job.update(it -> it.at("title").assign("New roof"));
        space.sync().synced().join();
        System.out.println(job.read(Job.class)); // prints Job[title=New roof, price=100]

        SetAsideWork work = space.sync().setAside().get(0);
        System.out.println(work.reason().message()); // prints clients cannot change 'price' of 'job/1'
        System.out.println(work.read().document("job/1").toMap().get("price")); // prints 1
    }

    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]); // the argument is a directory
        try (Spaces spaces = Spaces.builder("server")
                        .store(JdbcStore.file(folder.resolve("server.db")))
                        .open();
                SpaceEndpoint endpoint = endpoint(spaces);
                SocketServer server = SocketServer.builder()
                        .port(0)
                        .endpoint("/spaces", endpoint)
                        .start();
                Spaces ann = Spaces.builder("ann")
                        .store(JdbcStore.file(folder.resolve("ann.db")))
                        .server(URI.create("ws://127.0.0.1:" + server.port() + "/spaces"), () -> "ann")
                        .open()) {
            Space office = spaces.space("jobs");
            office.confirm(() -> office.document("job/1").write(new Job("Roof", 100)))
                    .join();
            editAtTheDevice(ann.space("jobs"));
        }
    }
}
