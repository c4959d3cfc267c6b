// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Authenticator;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of extensions/docs/devices/first-start.md. */
class FirstDayTest {

    private final Map<String, Set<String>> assigned = new ConcurrentHashMap<>(Map.of("ann", Set.of("job/1")));
    private final Authenticator<String> users = (token, handshake) -> Optional.of(token);

    private static void open(Space space) {
        space.initialize(tx -> {
            tx.<String>list("items").addAll(List.of("milk", "bread"));
            tx.register("theme").assign("light");
        });
    }

    @Test
    void useFirstAndSignInLater(@TempDir Path folder) {
        Path file = folder.resolve("ann.db");
        try (Spaces alone = Spaces.builder("ann").store(JdbcStore.file(file)).open()) {
            open(alone.space("list"));
            alone.space("list").list("items").remove(0);
        }
        try (TestServer server = TestServer.start()) {
            TestClient phone = server.client("ann");
            open(phone.space("list"));
            phone.space("list").list("items").add("tea");
            phone.sync("list");

            TestClient laptop = server.offlineClient("ann", () -> JdbcStore.file(file), builder -> builder);
            laptop.goOnline();
            assertEquals(
                    List.of("bread", "tea"), laptop.sync("list").list("items").snapshot());
        }
    }

    @Test
    void twoServersGiveADocumentOfEditorsOneTemplate() {
        try (TestServer server = TestServer.builder()
                .spaces(builder -> builder.type(ReplicatedYDocument.type()))
                .start()) {
            List<Space> both =
                    List.of(server.space("notes"), server.startAnother().space("notes"));
            both.parallelStream()
                    .forEach(space -> space.confirm(() -> space.initialize(tx -> ReplicatedYDocument.of(tx, "page")
                                    .update(page -> page.text("body").insert(0, "Agenda"))))
                            .join());
            for (Space space : both) {
                space.refresh();
                space.confirm(() -> ReplicatedYDocument.of(space, "page")
                                .update(page -> page.text("body").insert(0, "!")))
                        .join();
            }
            assertEquals(
                    "!!Agenda",
                    ReplicatedYDocument.of(server.client("ann").sync("notes"), "page")
                            .read(page -> page.text("body").toString()));
        }
    }

    private SpaceEndpoint endpoint(Spaces spaces) {
        SpaceEndpoint endpoint = SpaceEndpoint.builder(
                        spaces, users, (user, space) -> spacesOf(user).contains(space) ? Access.WRITE : Access.NONE)
                .spacesOf(user -> spacesOf(user)) // for example a query of your tables
                .build();
        return endpoint;
    }

    private Set<String> spacesOf(String user) {
        return assigned.getOrDefault(user, Set.of());
    }

    @Test
    void mySpaces() throws InterruptedException {
        try (TestServer server = TestServer.builder().endpoint(this::endpoint).start()) {
            BlockingQueue<Object> shown = new LinkedBlockingQueue<>();
            Consumer<Object> show = shown::add;
            Spaces client = server.client("ann").spaces();
            client.mySpaces().onChange(names -> show.accept(names));
            assertEquals(Set.of("job/1"), shown.poll(1, TimeUnit.MINUTES));
            assigned.put("ann", Set.of("job/2"));
            server.startAnother().endpoint().spacesChanged("ann");
            assertEquals(Set.of("job/2"), shown.poll(1, TimeUnit.MINUTES));
        }
    }
}
