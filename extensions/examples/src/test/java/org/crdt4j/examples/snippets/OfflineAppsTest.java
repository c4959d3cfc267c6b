// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The code of "Offline-first apps", on SQLite files and real WebSockets. */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class OfflineAppsTest {

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private SocketServer startServer(int port) {
        Spaces spaces = Spaces.builder("server")
                .store(JdbcStore.file(folder.resolve("server.db")))
                .open();
        Map<String, String> users = Map.of("token-of-ann", "ann", "token-of-bob", "bob");
        SpaceEndpoint endpoint = SpaceEndpoint.builder(
                        spaces,
                        (token, handshake) -> Optional.ofNullable(users.get(token)),
                        (user, space) -> switch (space) {
                            case "list/family" -> Access.WRITE;
                            case "news" -> Access.READ;
                            default -> space.equals("list/" + user) ? Access.WRITE : Access.NONE;
                        })
                .build();
        SocketServer server =
                SocketServer.builder().port(port).endpoint("/spaces", endpoint).start();
        opened.push(spaces);
        opened.push(endpoint);
        opened.push(server);
        return server;
    }

    private Spaces startClient(String name, int port) {
        Spaces mine = Spaces.builder(name)
                .store(JdbcStore.file(folder.resolve(name + ".db")))
                .server(URI.create("ws://127.0.0.1:" + port + "/spaces"), () -> "token-of-" + name)
                .open();
        opened.push(mine);
        return mine;
    }

    private static void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void twoClientsGoOfflineAndComeBack() throws Exception {
        SocketServer server = startServer(0);
        int port = server.port();
        Spaces ann = startClient("ann", port);
        Spaces bob = startClient("bob", port);
        Queue<Object> screen = new ConcurrentLinkedQueue<>();
        Consumer<Object> show = screen::add;

        var bobs = bob.space("list/family").<String>movableList("items");
        bobs.onChange(first -> show.accept(first), change -> show.accept(bobs.elements()));

        ann.space("list/family").<String>movableList("items").add("milk"); // Bob's screen shows [milk]
        until(() -> screen.contains(List.of("milk")));

        server.close();
        until(() -> ann.space("list/family").sync().status().state() == SyncStatus.State.OFFLINE);
        ann.space("list/family").<String>movableList("items").add("tea");
        ann.close();
        bobs.add(0, "rye");
        bob.close();
        close();

        int newPort = startServer(0).port();
        startClient("ann", newPort);
        var again = startClient("bob", newPort).space("list/family").movableList("items");
        until(() -> again.elements().equals(List.of("rye", "milk", "tea")));
    }

    @Test
    void statusRefusalAndPresence() throws Exception {
        int port = startServer(0).port();
        Spaces ann = startClient("ann", port);
        Spaces bob = startClient("bob", port);
        Queue<Object> screen = new ConcurrentLinkedQueue<>();
        Consumer<Object> show = screen::add;

        Space family = ann.space("list/family");
        family.sync().onStatus(status -> show.accept(status.state()));
        family.sync().confirm(() -> family.counter("visits").increment()).get(); // the server has stored it
        until(() -> screen.contains(SyncStatus.State.STORED));

        Space news = ann.space("news");
        news.<String>set("items").add("free beer");
        until(() -> news.sync().status().state() == SyncStatus.State.REFUSED);
        if (news.sync().status().state() == SyncStatus.State.REFUSED) {
            ReplicaObjects before = news.sync().reset();
            show.accept(before.set("items").elements());
        }
        assertTrue(screen.contains(Set.of("free beer")));
        assertEquals(Set.of(), news.set("items").elements());

        screen.clear();
        for (SetAsideWork work : ann.sync().setAside()) {
            show.accept(work.space() + ", " + work.reason().kind());
            show.accept(work.read().set("items").elements()); // only what this user has added
            work.discard();
        }
        assertEquals(
                List.of("news, RESET", Set.of("free beer")),
                screen.stream()
                        .filter(shown -> !(shown instanceof SyncStatus.State))
                        .toList()); // that listener may be late

        // snippet: offline-reports
        ann.sync().onReport(report -> {
            if (report.hasReason(SyncReason.Kind.LOGIN_NEEDED)) {
                show.accept("Please log in"); // then call ann.reconnect()
            } else if (report.setAside() > 0) {
                show.accept("Some of your work could not be sent");
            } else {
                show.accept(report.status().hasUnsent() ? "Not saved yet" : "All saved");
            }
        });
        ann.sync().sendAll(Duration.ofSeconds(30)).get(); // before a logout
        // end
        until(() -> screen.contains("All saved"));

        bob.space("list/family").sync().showPresence(Map.of("row", "7"));
        Presence here = family.sync().showPresence(Map.of("row", "0"));
        here.onChange(others -> others.forEach(peer -> show.accept(peer.user() + " " + peer.state())));
        here.set(Map.of("row", "3"));
        until(() -> screen.contains("bob {row=7}"));
    }

    @Test
    void clientOfTheReadme_reachesAnotherClient() {
        record Task(String title, boolean done) {}
        int port = startServer(0).port();
        URI address = URI.create("ws://127.0.0.1:" + port + "/spaces");
        Path file = folder.resolve("ann.db");
        String token = "token-of-ann";
        try (Spaces device = Spaces.builder("ann")
                .store(JdbcStore.file(file))
                .server(address, () -> token)
                .open()) {
            Space family = device.space("list/family");
            family.document("task").updateOrCreate(Task.class, it -> new Task("Roof", it.done())); // online or not
        }

        startClient("ann", port).space("list/family").sync().synced().join();
        Space bob = startClient("bob", port).space("list/family");
        bob.sync().synced().join();
        assertEquals(new Task("Roof", false), bob.document("task").read(Task.class));
    }

    @Test
    void largeChangesPassTheSockets() {
        int port = startServer(0).port();
        Space ann = startClient("ann", port).space("list/family");
        SplittableRandom random = new SplittableRandom(1);
        ann.sync()
                .confirm(() -> random.longs(40_000).forEach(ann.<Long>set("numbers")::add))
                .join();
        Space bob = startClient("bob", port).space("list/family");
        bob.sync().synced().join();
        assertEquals(40_000, bob.set("numbers").size());
    }
}
