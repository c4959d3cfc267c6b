// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each test blocks one kind of callback more often than any pool has threads. The calls stay blocked until the test has ended, so other work
 * that waited for one of them would never finish.
 */
@Tag("slow")
final class BlockedCallbacksTest {

    private static final int MANY = 220;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger blocked = new AtomicInteger();
    private volatile boolean blocksLogins;
    private volatile boolean blocksAccess;

    private final Processes processes = new Processes(new MemoryStore());
    private final Processes.Running server = processes.start(builder -> builder.onLost(loss -> block()));
    private final SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                    server.spaces(),
                    (token, handshake) -> {
                        blockGuestIf(blocksLogins, token);
                        return Optional.of(token);
                    },
                    (user, space) -> {
                        blockGuestIf(blocksAccess, user);
                        return Access.WRITE;
                    })
            .build();
    private final Devices devices = new Devices();
    private final Device ann = devices.device(() -> "ann", new Cable(endpoint), new MemoryStore());
    private final Device bob = devices.device(() -> "bob", new Cable(endpoint), new MemoryStore());

    @AfterEach
    void close() {
        released.complete(null);
        devices.close();
        endpoint.close();
        processes.close();
    }

    /* A monitor, since some pools add a thread for one that waits for a future. */
    private void block() {
        Object monitor = new Object();
        var unused = released.thenRun(() -> {
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
        blocked.incrementAndGet();
        synchronized (monitor) {
            while (!released.isDone()) {
                try {
                    monitor.wait();
                } catch (InterruptedException interruption) {
                    throw new AssertionError(interruption);
                }
            }
        }
    }

    private void blockGuestIf(boolean condition, String user) {
        if (condition && user.equals("guest")) {
            block();
        }
    }

    private static void forMany(Consumer<String> action) {
        IntStream.range(0, MANY).forEach(index -> action.accept("blocked/" + index));
    }

    /** Waits until the calls block, and then uses each kind of thread of the server and of both clients. */
    private void assertOthersAreServed(int calls) {
        Line.until(() -> blocked.get() == calls);
        CompletableFuture<Void> atServer = new CompletableFuture<>();
        CompletableFuture<Void> atBob = new CompletableFuture<>();
        CompletableFuture<Void> seen = new CompletableFuture<>();
        server.space("list").set("items").onChange(change -> atServer.complete(null));
        bob.synced("list").set("items").onChange(change -> atBob.complete(null));
        bob.space("list").sync().showPresence(Map.of()).onChange(others -> {
            if (!others.isEmpty()) {
                seen.complete(null);
            }
        });
        Space list = ann.space("list");
        list.sync().showPresence(Map.of());
        done(list.sync().confirm(() -> list.<String>set("items").add("milk")));
        done(CompletableFuture.allOf(atServer, atBob, seen));
        assertEquals(calls, blocked.get());
    }

    @Test
    void listenersOfChanges() {
        forMany(space -> {
            server.space(space).counter("n").onChange(change -> block());
            ann.space(space).counter("n").increment();
        });
        assertOthersAreServed(MANY);
    }

    @Test
    @Tag("long")
    void listenersOfAnExpiry_andLongUpdates() {
        AtomicLong now = new AtomicLong();
        Processes.Running busy = processes.start(
                builder -> builder.timeToLive("n", Duration.ofHours(1)).replicas(replica -> replica.ticker(now::get)));
        int each = 8;
        for (int index = 0; index < each; index++) {
            Space expiring = busy.space("expiring/" + index);
            expiring.counter("n").increment();
            expiring.counter("n").onChange(change -> block());
            Space locked = busy.space("locked/" + index);
            new Thread(() -> locked.update(tx -> block())).start();
        }
        Line.until(() -> blocked.get() == each);
        for (int index = 0; index < each; index++) {
            Space locked = server.space("locked/" + index);
            Processes.stored(locked, () -> locked.counter("other").increment()); // the busy process has to read it
        }
        passTimeUntil(now, () -> blocked.get() == 2 * each);

        busy.space("free").counter("n").increment();
        server.space("free").counter("other").increment();
        Line.until(() -> busy.space("free").counter("other").value() == 1);
        passTimeUntil(now, () -> busy.space("free").names("n", "", 1).isEmpty());
    }

    private static void passTimeUntil(AtomicLong now, BooleanSupplier condition) {
        Line.until(() -> {
            now.addAndGet(Duration.ofMinutes(1).toNanos());
            return condition.getAsBoolean();
        });
    }

    @Test
    void listenersOfTheStatus() {
        forMany(space -> ann.space(space).sync().onStatus(status -> block()));
        assertOthersAreServed(MANY);
    }

    @Test
    void listenersOfThePresence() {
        Presence presence = bob.space("lobby").sync().showPresence(Map.of());
        forMany(unused -> presence.onChange(others -> block()));
        assertOthersAreServed(MANY);
    }

    @Test
    void codeThatFollowsAConfirmation() {
        Line.Held commit = server.line().holdBefore("append");
        forMany(name -> {
            Space space = server.space(name);
            var unused = space.confirm(() -> space.counter("n").increment()).thenRun(this::block);
        });
        commit.awaitArrival();
        commit.resume();
        assertOthersAreServed(MANY);
    }

    @Test
    @Tag("long")
    void codeThatFollowsAConfirmationOfTheServer() {
        ann.goOffline("list");
        forMany(name -> {
            var unused = ann.space(name).sync().synced().thenRun(this::block);
        });
        ann.goOnline();
        assertOthersAreServed(MANY);
    }

    @Test
    void listenersForLostChanges() {
        Line.Held commit = server.line().holdBefore("append");
        forMany(space -> server.space(space).counter("n").increment());
        commit.awaitArrival();
        forMany(processes.store::delete);
        commit.resume();
        assertOthersAreServed(MANY);
    }

    @Test
    void authenticators() {
        connectGuests();
        blocksLogins = true;
        endpoint.accessChanged();
        assertOthersAreServed(MANY);
    }

    @Test
    void accessRules() {
        connectGuests();
        blocksAccess = true;
        endpoint.accessChanged("lobby");
        assertOthersAreServed(MANY);
    }

    @Test
    @Tag("long")
    void tokenSuppliers() {
        Cable cable = new Cable(endpoint);
        Device carol = devices.device(
                () -> {
                    block();
                    return "carol";
                },
                cable,
                new MemoryStore());
        Line.until(
                () -> { // each attempt to connect gives up after some time, and the next one asks again
                    cable.fire(delay -> true);
                    carol.spaces().reconnect();
                    return blocked.get() >= MANY;
                });
        Space notes = carol.space("notes");
        done(notes.confirm(() -> notes.counter("n").increment()));
        CompletableFuture<SyncStatus> status = new CompletableFuture<>();
        notes.sync().onStatus(status::complete);
        assertEquals(SyncStatus.State.OFFLINE, done(status).state());
    }

    private void connectGuests() {
        forMany(unused -> {
            SocketSession guest = endpoint.open(Handshake.of("/", Map.of(), null), new Discarding());
            guest.receive(
                    Frames.encode(new Frame.Hello(Frame.VERSION, new DeviceKey(new byte[DeviceKey.BYTES]), "guest")));
            guest.receive(Frames.encode(new Frame.Watch(List.of("lobby"), List.of(0L))));
        });
    }

    private static final class Discarding implements SocketConnection {

        @Override
        public void send(byte[] message) {}

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void close(int code, String reason) {}
    }
}
