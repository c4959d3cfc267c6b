// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.example.trip.Model;
import com.example.trip.Model.Profile;
import com.example.trip.Scenario;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;

/** A real server on the loopback address, with the classes as javac has written them. A token is the name of its user. */
public final class Server implements AutoCloseable {

    public final Spaces spaces;
    private final SpaceEndpoint endpoint;
    private final SocketServer sockets;

    public Server(Codec codec) {
        spaces = Spaces.builder("server").codec(codec).store(new MemoryStore()).open();
        endpoint = SpaceEndpoint.builder(spaces, (token, handshake) -> Optional.of(token), (user, name) -> Access.WRITE)
                .build();
        sockets = SocketServer.builder().port(0).endpoint("/spaces", endpoint).start();
    }

    /** Returns a server that answers the question of the {@link Scenario}. */
    static Server ofScenario() {
        Server server = new Server(Model.codec());
        Space space = server.spaces.space(Scenario.SPACE);
        CompletableFuture<Void> asked = new CompletableFuture<>();
        var unused = space.onChange("question", change -> asked.complete(null));
        var unusedToo = asked.thenRunAsync(() -> {
            try {
                check(space);
                answer(space);
            } catch (RuntimeException | AssertionError failure) {
                space.register("answer").assign("at the server: " + failure);
            }
        });
        return server;
    }

    private static void check(Space space) {
        assertEquals(
                List.of(Scenario.MILK), List.copyOf(space.movableList("items").elements()));
        assertEquals(Scenario.profile(1, "Hello"), space.document("profile").read(Profile.class));
        Model.Range range = space.<Model.Range>register("range").value().orElseThrow();
        assertEquals("May to June, 30", range.from + " to " + range.to + ", " + range.nights);
        assertEquals(Set.of("Leeds"), Set.copyOf(space.set("places").elements()));
        assertEquals(
                Map.of("tickets", Model.Urgency.LATER),
                Map.copyOf(space.map("urgencies").snapshot()));
        for (int number = 0; number < Scenario.PHOTOS; number++) {
            assertArrayEquals(
                    Scenario.photo(number),
                    space.<byte[]>register("photo/" + number).value().orElseThrow());
        }
    }

    private static void answer(Space space) {
        for (int number = Scenario.PHOTOS; number < 2 * Scenario.PHOTOS; number++) {
            space.register("photo/" + number).assign(Scenario.photo(number));
        }
        space.text("notes").insert(space.text("notes").length(), " today");
        space.update(all -> {
            all.movableList("items").add(Scenario.TEA);
            all.document("profile").updateOrCreate(Profile.class, old -> Scenario.profile(11, "Hello world"));
            all.document("notice").write(new Model.Notice("Welcome", Optional.of(new Model.Author("Bob", 40))));
            all.counter("starts").increment();
            all.register("answer").assign("yes");
        });
    }

    private sealed interface Fare {}

    private record Free() implements Fare {}

    private record Paid(String seat, int cents) implements Fare {}

    @MergeAs(Kind.DOCUMENT)
    private record Stop(String first, int second) {}

    private record Ride(
            UUID id,
            Instant start,
            Duration length,
            Fare fare,
            @MergeAs(Kind.REGISTER) List<Integer> cars,
            Stop stop) {}

    /** Runs the app that is written in Kotlin, whose data classes have the components of the server's records; returns its output. */
    String checkKotlin(Callable<String> app) throws Exception {
        Space space = spaces.space("kotlin");
        UUID id = new UUID(-1, 2);
        space.update(all -> {
            all.movableList("items").add(Scenario.TEA);
            all.document("ride")
                    .write(new Ride(
                            id, Instant.EPOCH, Duration.ofMinutes(5), new Free(), List.of(1, 4), new Stop("York", 2)));
        });
        String output = app.call();
        assertTrue(output, output.contains("Item(title=tea, note=from the server, amount=3, urgency=LATER)"));
        assertEquals(
                List.of(Scenario.TEA, new Model.Item("bread", "", 1, Model.Urgency.TODAY)),
                List.copyOf(space.movableList("items").elements()));
        assertEquals(
                new Model.Address("High Street", "York"),
                space.document("address").read(Model.Address.class));
        assertEquals(
                new Ride(
                        id,
                        Instant.ofEpochSecond(300),
                        Duration.ofMinutes(6),
                        new Paid("Free York", 4),
                        List.of(1, 4),
                        new Stop("York", 2)),
                space.document("ride").read(Ride.class));
        return output;
    }

    public URI address() {
        return URI.create("ws://127.0.0.1:" + sockets.port() + "/spaces");
    }

    @Override
    public void close() {
        sockets.close();
        endpoint.close();
        spaces.close();
    }
}
