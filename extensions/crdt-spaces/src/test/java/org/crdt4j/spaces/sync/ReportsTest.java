// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.HandshakeRefusedException;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketEndpoint;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status says, and how a client gets going again. */
final class ReportsTest {

    private static final Duration BEAT = Duration.ofSeconds(15);
    private static final Duration PROBE = Duration.ofSeconds(2);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(database, spaces -> spaces, limits -> limits.maxMessageBytes(100_000));
    private final Device ann = devices.device("ann", server);

    @AfterEach
    void close() {
        devices.close();
    }

    static Kind kindOf(CompletableFuture<Void> future) {
        Throwable failure = assertThrows(CompletionException.class, () -> done(future));
        return assertInstanceOf(SyncException.class, failure.getCause())
                .reason()
                .kind();
    }

    private static void await(Device device, String space, Kind kind) {
        until(() -> device.space(space).sync().report().hasReason(kind));
    }

    private Device offlineOn(Store store) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> "ann", cable, store);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 503})
    void theStatusOfHttpTellsALoginFromAnOutage(int status) {
        ClientNetwork network =
                (token, session) -> CompletableFuture.failedFuture(new HandshakeRefusedException(status, null));
        try (Spaces client = Spaces.builder("ann")
                .store(new MemoryStore())
                .server(network, () -> "old")
                .open()) {
            until(() -> client.sync().report().hasReason(status == 503 ? Kind.NO_NETWORK : Kind.LOGIN_NEEDED));
        }
    }

    @Test
    void aRefusedTokenAndAMissingOneNeedALogin() {
        ann.synced("list");
        devices.expired.add("ann");
        server.endpoint().accessChanged();
        await(ann, "list", Kind.LOGIN_NEEDED);
        Device loggedOut = devices.device(
                () -> Optional.<String>empty().orElseThrow(), new Cable(server.endpoint()), new MemoryStore());
        await(loggedOut, "list", Kind.LOGIN_NEEDED);
    }

    @Test
    void aDeviceThatCannotStoreSaysSoUntilItCan() {
        ann.synced("list");
        ann.line().cut();
        add(ann.space("list"), "milk");
        await(ann, "list", Kind.DEVICE_FULL);
        until(() -> ann.spaces().sync().report().hasReason(Kind.DEVICE_FULL));
        ann.line().mend();
        until(() -> {
            ann.cable().fire(delay -> !delay.equals(BEAT));
            return ann.spaces().sync().report().state() == State.STORED;
        });
        assertEquals(Set.of("milk"), items(server.space("list")));
    }

    @Test
    void aServerWithoutItsDatabaseSaysSo() {
        ann.synced("list");
        server.process().line().cut();
        add(ann.space("list"), "milk");
        until(() -> {
            server.tick(Duration.ofMillis(100));
            return ann.space("list").sync().report().hasReason(Kind.SERVER_CANNOT_STORE);
        });
        server.process().line().mend();
    }

    @Test
    void anEmptySpaceIsToldFromAnUnknownOneAlsoAfterARestart() {
        assertTrue(ann.synced("empty").sync().report().hasSynced());
        ann.spaces().close();
        Device again = offlineOn(ann.store());
        assertTrue(again.space("empty").sync().report().hasSynced());
        assertTrue(again.spaces().sync().report().hasSynced());
        assertFalse(again.space("unknown").sync().report().hasSynced());
        assertFalse(again.spaces().sync().report().hasSynced());
        again.space("empty").sync().reset();
        assertFalse(again.space("empty").sync().report().hasSynced());
    }

    @Test
    void sendAllAsksWhetherTheUserMayWriteByNow() {
        devices.access.put("ann news", Access.READ);
        add(ann.space("news"), "milk");
        ann.await("news", State.REFUSED);
        assertEquals(Kind.READ_ONLY, kindOf(ann.spaces().sync().sendAll(HOUR)));

        devices.access.remove("ann news");
        done(ann.spaces().sync().sendAll(HOUR));

        assertEquals(Set.of("milk"), items(server.space("news")));
    }

    @Test
    void sendAllSendsWhatItCanAndNamesTheRest() {
        devices.access.put("ann news", Access.READ);
        devices.access.put("ann foreign", Access.NONE);
        ann.await("foreign", State.DENIED);
        ann.goOffline("list");
        done(ann.spaces().sync().sendAll(HOUR));
        List.of("list", "news", "notes").forEach(space -> add(ann.space(space), "milk"));
        assertTrue(ann.spaces().sync().report().status().hasUnsent());
        CompletableFuture<Void> late = ann.spaces().sync().sendAll(HOUR);
        until(() -> {
            ann.cable().fire(HOUR::equals);
            return late.isDone();
        });
        assertEquals(Kind.NO_NETWORK, kindOf(late));

        ann.goOnline();
        assertEquals(Kind.READ_ONLY, kindOf(ann.spaces().sync().sendAll(HOUR)));
        assertEquals(Set.of("milk"), items(server.space("list")));
        assertEquals(Set.of("milk"), items(server.space("notes")));
        until(() -> ann.spaces().sync().report().state() == State.REFUSED);

        devices.access.remove("ann news");
        server.endpoint().accessChanged("news");
        until(() -> ann.spaces().sync().report().state() == State.STORED);
        done(ann.spaces().sync().sendAll(HOUR));
        ann.spaces().close();
        assertEquals(Kind.CLOSED, kindOf(ann.spaces().sync().sendAll(HOUR)));
    }

    @Test
    void theChangesOfAnotherProgramAreSentAfterItsEnd() {
        add(ann.space("list"), "milk");
        ann.synced("list");
        Device other = offlineOn(ann.store());
        add(other.space("list"), "eggs");
        add(other.space("never opened here"), "tea");
        other.spaces().close();

        until(() -> items(ann.space("list")).contains("eggs"));
        ann.space("list").refresh(); // waits for the end of that read, which sets the status after the content
        assertTrue(ann.status("list").hasUnsent() || items(server.space("list")).contains("eggs"));
        until(() -> items(server.space("list")).size() == 2);
        until(() -> items(server.space("never opened here")).size() == 1);
    }

    @Test
    void aRefusalEndsWithItsCause() {
        byte[] photo = new byte[300_000];
        new Random(1).nextBytes(photo);
        Space notes = ann.synced("notes");
        notes.map("photos").put("harbour", photo);
        await(ann, "notes", Kind.LIMIT);
        notes.map("photos").remove("harbour");
        add(notes, "hello");
        ann.await("notes", State.STORED);
        assertEquals(Set.of("hello"), items(server.space("notes")));
    }

    @Test
    void thePausesAfterARefusalGrow() {
        byte[] photo = new byte[300_000];
        new Random(1).nextBytes(photo);
        ann.synced("notes").map("photos").put("harbour", photo);
        for (long seconds = 4; seconds <= 256; seconds *= 2) {
            Duration pause = Duration.ofSeconds(seconds);
            until(() ->
                    ann.cable().timers.stream().anyMatch(timer -> timer.delay().equals(pause)));
            ann.await("notes", State.REFUSED);
            ann.cable().fire(pause::equals);
        }
    }

    @Test
    void aConfirmedChangeTakesOneRequest() {
        Space list = ann.synced("list");
        ann.await("list", State.STORED);
        ann.cable().frames.clear();
        done(list.sync().confirm(() -> add(list, "milk")));
        assertEquals(
                1,
                ann.cable().frames.stream().filter(Frame.Sync.class::isInstance).count());
    }

    @Test
    void reconnectKeepsALiveConnectionAndReplacesASilentOne() {
        AtomicReference<Boolean> isSilent = new AtomicReference<>(false);
        SocketEndpoint behindRouter = (handshake, connection) -> {
            isSilent.set(false);
            return server.endpoint().open(handshake, new SocketConnection() {
                @Override
                public void send(byte[] message) {
                    if (!isSilent.get()) {
                        connection.send(message);
                    }
                }

                @Override
                public long queuedBytes() {
                    return 0;
                }

                @Override
                public void close(int code, String reason) {
                    connection.close(code, reason);
                }
            });
        };
        Cable cable = new Cable(behindRouter);
        Device bob = devices.device(() -> "bob", cable, new MemoryStore());
        Space list = bob.synced("list");
        bob.spaces().reconnect();
        bob.synced("list");
        cable.fire(PROBE::equals);
        bob.synced("list");
        assertEquals(1, cable.connections.get());

        bob.await("list", State.STORED);
        isSilent.set(true);
        CompletableFuture<Void> confirmed =
                list.sync().confirm(() -> list.counter("n").increment());
        until(() -> {
            bob.spaces().reconnect();
            cable.fire(PROBE::equals);
            return cable.connections.get() > 1;
        });
        done(confirmed);
        assertEquals(1, server.space("list").counter("n").value());
    }
}
