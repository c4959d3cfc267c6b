// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client whose classes conflict with those of its server exchanges no data, keeps its work, and affects no other user. */
final class ConflictingClassesTest {
    private static final String TRIPS = "trips";
    private static final Flight FLIGHT = new Flight("DUB", "MAD");
    private static final Codec RELEASED =
            Codec.builder().register(Flight.class, 100).build();
    private static final Codec SWAPPED =
            Codec.builder().register(Swapped.class, 100).build();
    private static final Codec DECLARED = Codec.builder()
            .register(Swapped.class, 100, ClassHistory.start("from", "to"))
            .build();

    record Flight(String from, String to) {}

    record Swapped(String to, String from) {}

    sealed interface Fare {}

    record Reduced(String reason) implements Fare {}

    record Ticket(Fare fare) {}

    private final Devices devices = new Devices();
    private final Store database = new MemoryStore();
    private final Store file = new MemoryStore();
    private final List<Spaces> apps = new ArrayList<>();

    @AfterEach
    void close() {
        apps.forEach(Spaces::close);
        devices.close();
    }

    private Devices.Server server(Store store, Codec codec) {
        return devices.server(store, builder -> builder.codec(codec), limits -> limits);
    }

    private Devices.Server serverWithFlight() {
        Devices.Server server = server(database, RELEASED);
        stored(server.space(TRIPS), () -> server.space(TRIPS).register("out").assign(FLIGHT));
        return server;
    }

    private Spaces app(Codec codec, Store store, Cable cable) {
        Spaces app = Spaces.builder("app")
                .codec(codec)
                .store(new Line(store).store())
                .server(cable, () -> "ann")
                .patience(Processes.LONG)
                .open();
        apps.add(app);
        return app;
    }

    private Spaces app(Codec codec, Devices.Server server) {
        return app(codec, file, new Cable(server.endpoint()));
    }

    private static Space synced(Spaces app) {
        done(app.space(TRIPS).sync().synced());
        return app.space(TRIPS);
    }

    private static void assertConflict(Spaces app) {
        CompletionException failure = assertThrows(CompletionException.class, () -> synced(app));
        SyncReason reason =
                assertInstanceOf(SyncException.class, failure.getCause()).reason();
        assertEquals(SyncReason.Kind.CONFLICTING_CLASSES, reason.kind());
        assertTrue(reason.message().contains("Flight[from, to] at the server"), reason::message);
    }

    @Test
    void conflictingClient_neitherSendsNorReceives_andOthersGoOn() {
        Devices.Server server = serverWithFlight();
        byte[] description = database.mark(Secrets.SPACE, "classes");
        Spaces wrong = app(SWAPPED, server);
        wrong.space(TRIPS).register("back").assign(new Swapped("DUB", "MAD"));
        assertConflict(wrong);
        assertConflict(wrong);
        assertEquals(List.of("back"), wrong.space(TRIPS).names("", "", 10));
        assertTrue(wrong.space(TRIPS).sync().status().hasUnsent());

        Space other = synced(app(RELEASED, new MemoryStore(), new Cable(server.endpoint())));
        assertEquals(List.of("out"), other.names("", "", 10));
        assertEquals(Optional.of(FLIGHT), other.register("out").value());
        assertArrayEquals(description, database.mark(Secrets.SPACE, "classes"));
    }

    @Test
    void declaredChange_exchangesTheRightValues_andIsDescribedOnceForAConnection() {
        Devices.Server server = serverWithFlight();
        Cable cable = new Cable(server.endpoint());
        Spaces app = app(DECLARED, file, cable);
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")),
                synced(app).register("out").value());
        app.space(TRIPS).register("back").assign(new Swapped("DUB", "MAD"));
        synced(app);
        assertEquals(
                Optional.of(new Flight("MAD", "DUB")),
                server.space(TRIPS).register("back").value());
        assertEquals(
                1, cable.frames.stream().filter(Frame.Classes.class::isInstance).count());
    }

    @Test
    void caseThatOnlyOneServerHasRegistered_isReadByClientsAndOtherServers() {
        Devices.Server older = server(database, Codec.standard());
        Devices.Server newer =
                server(database, Codec.builder().register(Reduced.class, 100).build());
        Ticket ticket = new Ticket(new Reduced("child"));
        stored(newer.space(TRIPS), () -> newer.space(TRIPS).document("ticket").write(ticket));
        assertEquals(
                ticket, synced(app(Codec.standard(), newer)).document("ticket").read(Ticket.class));
        Line.until(() -> ticket.equals(older.space(TRIPS).document("ticket").read(Ticket.class)));
    }

    @Test
    void conflict_endsByItselfWhenTheServerIsRight() {
        Cable cable = new Cable(serverWithFlight().endpoint());
        Spaces app = app(SWAPPED, file, cable);
        app.space(TRIPS).register("back").assign(new Swapped("DUB", "MAD"));
        assertConflict(app);

        Devices.Server right = server(new MemoryStore(), SWAPPED);
        cable.leadTo(right.endpoint());
        Line.until(() -> {
            cable.fire(delay -> delay.toSeconds() < 10);
            return app.space(TRIPS).sync().status().state() == SyncStatus.State.STORED;
        });
        assertEquals(
                Optional.of(new Swapped("DUB", "MAD")),
                right.space(TRIPS).register("back").value());
    }

    @Test
    void correctedApp_sendsWhatTheWrongOneHasWrittenWithoutTheClass() {
        Devices.Server server = serverWithFlight();
        try (Spaces wrong = app(SWAPPED, server)) {
            wrong.space(TRIPS).counter("bookings").increment();
            assertConflict(wrong);
            assertThrows(IncompatibleTypeException.class, () -> app(DECLARED, server)); // the other one can still write
        }
        Space corrected = synced(app(DECLARED, server));
        assertEquals(
                Optional.of(new Swapped("MAD", "DUB")),
                corrected.register("out").value());
        assertEquals(1, server.space(TRIPS).counter("bookings").value());
    }

    @Test
    void valuesOfTheWrongApp_stayInItsFile_andAreNotReadInAnotherOrder() {
        Devices.Server server = serverWithFlight();
        try (Spaces wrong = app(SWAPPED, server)) {
            wrong.space(TRIPS).register("back").assign(new Swapped("DUB", "MAD"));
        }
        assertThrows(IncompatibleTypeException.class, () -> app(DECLARED, server));
        assertEquals(
                Optional.of(new Swapped("DUB", "MAD")),
                app(SWAPPED, server).space(TRIPS).register("back").value());
    }

    @Test
    void wrongUpdate_doesNotOpenTheFile_alsoIfTheFormerAppLackedTheClass() {
        Devices.Server server = serverWithFlight();
        try (Spaces former = app(Codec.standard(), server)) {
            synced(former);
        }
        assertThrows(IncompatibleTypeException.class, () -> app(SWAPPED, server));
        assertEquals(
                Optional.of(FLIGHT),
                app(RELEASED, server).space(TRIPS).register("out").value());
    }

    @Test
    void classThatAnotherServerIntroduces_isComparedBeforeItsValuesAreSent() {
        Spaces wrong = app(SWAPPED, server(database, Codec.standard()));
        synced(wrong);
        serverWithFlight();
        assertConflict(wrong);
        assertEquals(List.of(), wrong.space(TRIPS).names("", "", 10));
    }

    @Test
    void serverThatLacksTheClass_passesNoValueOfItBetweenClients() {
        Devices.Server server = server(database, Codec.standard());
        Spaces one = app(RELEASED, server);
        one.space(TRIPS).register("out").assign(FLIGHT);
        assertThrows(CompletionException.class, () -> synced(one));
        assertEquals(
                List.of(),
                synced(app(SWAPPED, new MemoryStore(), new Cable(server.endpoint())))
                        .names("", "", 10));
    }

    @Test
    void serverThatLacksTheClass_passesNoValueOfItInADocumentEither() {
        Devices.Server server = server(database, Codec.standard());
        Spaces one = app(RELEASED, server);
        one.space(TRIPS).document("trip").update(it -> it.at("out").assign(FLIGHT));

        assertThrows(CompletionException.class, () -> synced(one));

        assertEquals(
                List.of(),
                synced(app(SWAPPED, new MemoryStore(), new Cable(server.endpoint())))
                        .names("", "", 10));
    }
}
