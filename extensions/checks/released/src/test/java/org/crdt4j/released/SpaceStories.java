// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;

/** Programs with spaces, their history and their clients. */
public final class SpaceStories implements Stories {
    private static final String NAME = "team/blue";

    private volatile Instant now = VirtualCluster.START;
    private final InstantSource clock = () -> now;
    private final Store database = new MemoryStore(clock, new Random(1));
    private final Store device = new MemoryStore(clock, new Random(2));

    @Override
    public Map<String, Supplier<String>> programs(Path stored) {
        return Map.of(
                "late put into a space", this::latePutIntoASpace,
                "stored cursor in a space", this::storedCursorInASpace,
                "transaction and deletion in a space", this::transactionAndDeletion,
                "history", this::history,
                "export of a space", () -> export(stored.resolve("export")),
                "client that was offline for a month", this::clientThatWasOffline);
    }

    private SpacesBuilder builder(String name, Store store) {
        return Spaces.builder(name).store(store).lease(Duration.ofDays(365)).replicas(replica -> replica.time(clock));
    }

    /** Starts a process, lets it work on the space, and ends it. */
    private <R> R inProcess(SpacesBuilder process, BiFunction<Spaces, Space, R> work) {
        now = now.plusSeconds(1);
        try (Spaces spaces = process.open()) {
            R result = work.apply(spaces, spaces.space(NAME));
            Waiting.forResult(spaces.space(NAME).confirm(() -> {}));
            return result;
        }
    }

    private <R> R atServer(Function<Space, R> work) {
        return inProcess(builder("server", database), (spaces, space) -> work.apply(space));
    }

    /** Lets days pass. A space does its upkeep when it takes a snapshot, so other objects change enough for that. */
    private void passDays(int days) {
        Random random = new Random(0);
        for (int step = 0; step < 4; step++) {
            now = now.plus(Duration.ofDays(days).dividedBy(4));
            inProcess(builder("server", database), (spaces, space) -> {
                Waiting.until("a snapshot", () -> {
                    byte[] ballast = new byte[32_000];
                    random.nextBytes(ballast);
                    Waiting.forResult(
                            space.confirm(() -> space.register("ballast").assign(ballast)));
                    return spaces.stats().snapshots() > 0;
                });
                return space;
            });
        }
    }

    private String latePutIntoASpace() {
        atServer(space -> {
            space.map("places").put("bus", "depot", now);
            return space;
        });
        Instant measured = now.plusMillis(500);
        atServer(space -> {
            space.map("places").remove("bus");
            return space;
        });
        passDays(40);
        return atServer(space -> {
            space.map("places").put("bus", "harbour", measured);
            return Subjects.text(space.map("places").snapshot());
        });
    }

    private String storedCursorInASpace() {
        String bookmark = atServer(space -> {
            space.text("list").append("Buy: today");
            space.text("list").insert(5, "red apples too ");
            String cursor = space.text("list").cursor(12).toString();
            space.text("list").delete(5, 20);
            space.text("list").insert(0, "Shopping list, ");
            return cursor;
        });
        passDays(1);
        atServer(space -> {
            TextStories.typeWithErrors(space.text("list"));
            return space;
        });
        passDays(1);
        return atServer(space -> String.valueOf(space.text("list").indexOf(Cursor.parse(bookmark))));
    }

    private String transactionAndDeletion() {
        List<Object> seen = new ArrayList<>();
        atServer(space -> {
            space.set("orders").add("first");
            try {
                space.update(tx -> {
                    tx.set("orders").add("second");
                    tx.boundedCounter("stock").decrement(1);
                });
            } catch (RuntimeException refusal) {
                seen.add(refusal.getClass().getSimpleName());
            }
            return space;
        });
        passDays(10);
        inProcess(builder("server", database), (spaces, space) -> {
            seen.addAll(List.of(space.set("orders").snapshot(), space.names("", "", 10), spaces.list("", "", 10)));
            space.delete();
            return seen.addAll(List.of(space.set("orders").snapshot(), spaces.list("", "", 10)));
        });
        return Subjects.text(seen);
    }

    private String history() {
        return inProcess(builder("ann", database).keepHistory(), (spaces, space) -> {
            space.text("title").append("Open a shop");
            space.counter("budget").increment(100);
            space.map("owners").put("lease", "ann");
            space.history().label("approved");
            Instant approved = now;
            now = now.plus(Duration.ofDays(10));
            space.text("title").replace(7, 11, "bakery");
            space.counter("budget").decrement(30);
            space.map("owners").remove("lease");
            space.history().label("changed");
            space.history().restore(space.history().at(approved));
            return Subjects.text(List.of(
                    space.history().at("changed").text("title").toString(),
                    space.text("title").toString(),
                    space.counter("budget").value(),
                    space.map("owners").snapshot(),
                    space.history().labels().keySet()));
        });
    }

    private String export(Path file) {
        atServer(space -> {
            space.list("steps").addAll(List.of("plan", "build", "open"));
            space.counter("budget").increment(100);
            space.exportTo(file);
            space.list("steps").remove(1);
            return space;
        });
        passDays(1);
        return atServer(space -> {
            space.importFrom(file);
            return Subjects.text(List.of(
                    space.list("steps").snapshot(), space.counter("budget").value()));
        });
    }

    private String clientThatWasOffline() {
        atServer(space -> {
            space.text("route").append("Via: home");
            space.text("route").insert(5, "aaa bbb ccc ");
            space.map("places").put("bus", "depot");
            space.counter("fines").increment(300);
            return space;
        });
        syncedClient();
        inProcess(builder("client", device).server(new Network(Optional.empty()), () -> "ann"), (spaces, space) -> {
            space.text("route").insert(13, "Oslo ");
            space.map("places").put("bus", "harbour");
            space.counter("fines").increment(2);
            return space;
        });
        atServer(space -> {
            space.text("route").insert(9, "Bern ");
            space.text("route").delete(14, 22);
            space.text("route").delete(5, 9);
            space.map("places").remove("bus");
            space.counter("fines").reset();
            return space;
        });
        passDays(15);
        atServer(space -> {
            TextStories.typeWithErrors(space.text("route"));
            return space;
        });
        passDays(15);
        return syncedClient();
    }

    private String syncedClient() {
        return inProcess(builder("server", database), (served, _) -> {
            try (SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                    served, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                            .clock(clock)
                            .build();
                    SocketServer server = SocketServer.builder()
                            .port(0)
                            .endpoint("/spaces", endpoint)
                            .start()) {
                Network online = new Network(Optional.of(URI.create("ws://127.0.0.1:" + server.port() + "/spaces")));
                return inProcess(builder("client", device).server(online, () -> "ann"), (spaces, space) -> {
                    Waiting.forResult(space.sync().synced());
                    return Subjects.text(List.of(
                            TextStories.withoutDots(space.text("route")),
                            space.map("places").snapshot(),
                            space.counter("fines").value()));
                });
            }
        });
    }

    /** The network of a device whose clock shows the virtual time. */
    private final class Network implements ClientNetwork {
        private final Optional<URI> server;

        Network(Optional<URI> server) {
            this.server = server;
        }

        @Override
        public CompletableFuture<SocketConnection> connect(String token, SocketSession session) {
            return server.map(address -> ClientNetwork.webSocket(address).connect(token, session))
                    .orElseGet(() -> CompletableFuture.failedFuture(new IOException("there is no network")));
        }

        @Override
        public InstantSource clock() {
            return clock;
        }
    }
}
