// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Back-off, tokens and presence. */
final class ConnectionTest {

    private static final Duration BEAT = Duration.ofSeconds(15);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(database);

    @AfterEach
    void close() {
        devices.close();
    }

    @Test
    void thePausesDoubleUpToHalfAMinute() {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        Device ann = devices.device(() -> "ann", cable, new MemoryStore());
        for (int failures = 0; failures < 10; failures++) {
            until(() -> cable.timers.size() == 2);
            cable.timers.remove(); // the beat of the attempt
            Cable.Timer pause = cable.timers.remove();
            long most = Math.min(30_000, 200L << failures);
            assertTrue(pause.delay().toMillis() >= most / 2 && pause.delay().toMillis() <= most, pause::toString);
            if (failures == 9) {
                assertTrue(ann.status("list").reason().contains("the network is switched off"));
                cable.mend();
            }
            pause.task().run();
        }
        ann.await("list", State.STORED);
    }

    /* The cable runs no pause by itself, so only the call can lead to the second attempt. */
    @Test
    void reconnectDuringAnAttemptThatFailsConnectsWithoutAPause() {
        CompletableFuture<String> oldToken = new CompletableFuture<>();
        AtomicInteger asked = new AtomicInteger();
        devices.expired.add("ann/old");
        Device ann = devices.device(
                () -> asked.incrementAndGet() == 1 ? done(oldToken) : "ann/new",
                new Cable(server.endpoint()),
                new MemoryStore());
        until(() -> asked.get() == 1);

        ann.spaces().reconnect();
        oldToken.complete("ann/old");

        ann.synced("list");
        assertEquals(2, ann.cable().connections.get());
    }

    @Test
    void aSilentServerIsGivenUp() {
        Device ann = devices.device("ann", server);
        ann.synced("list");
        until(() -> {
            ann.cable().fire(BEAT::equals);
            return ann.status("list").state() == State.OFFLINE;
        });
        assertEquals("the server does not answer", ann.status("list").reason());
    }

    @Test
    void anExpiredTokenIsRenewedOnTheSameConnection() {
        AtomicInteger issued = new AtomicInteger();
        Device ann = devices.device(
                () -> "ann/" + issued.incrementAndGet(), new Cable(server.endpoint()), new MemoryStore());
        add(ann.space("list"), "milk");
        ann.synced("list");
        devices.expired.add("ann/1");
        server.tick(Duration.ofMinutes(1));
        until(() -> ann.cable().frames.contains(new Frame.Token("ann/2")));

        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "tea")));
        assertEquals(1, ann.cable().connections.get());
        assertEquals(Set.of("milk", "tea"), items(server.space("list")));
    }

    @Test
    void aSupplierThatWaitsForALoginHoldsUpNoFuture() {
        Semaphore logins = new Semaphore(0);
        Cable cable = new Cable(server.endpoint());
        Supplier<String> tokens = () -> {
            logins.acquireUninterruptibly();
            return "ann";
        };
        Space list = devices.device(tokens, cable, new MemoryStore()).space("list");
        int moreThanThreads = 5 + Runtime.getRuntime().availableProcessors();
        try {
            until(() -> {
                cable.fire(delay -> true);
                return logins.getQueueLength() >= moreThanThreads;
            });
            done(list.confirm(() -> add(list, "milk")));
        } finally {
            logins.release(Integer.MAX_VALUE);
        }
    }

    @Test
    void aLogoutEndsTheConnectionAndLeavesTheDataOnTheDevice() {
        Device ann = devices.device("ann", server);
        add(ann.space("list"), "milk");
        ann.synced("list");
        devices.expired.add("ann");
        server.endpoint().accessChanged();
        assertEquals(
                "the server does not accept the token",
                ann.await("list", State.OFFLINE).reason());
        assertEquals(Set.of("milk"), items(ann.space("list")));
        until(() -> server.endpoint().connections() == 0);
    }

    @Test
    void aRuleThatFailsForOneSpaceTakesNothingFromTheDevice() {
        AtomicBoolean isBroken = new AtomicBoolean();
        BiFunction<String, String, Access> rule = (user, space) -> {
            if (isBroken.get() && space.equals("list")) {
                throw new IllegalStateException("the table of rights is away");
            }
            return Access.WRITE;
        };
        try (SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                        server.process().spaces(), (token, handshake) -> Optional.of(token), rule)
                .build()) {
            Device ann = devices.device(() -> "ann", new Cable(endpoint), new MemoryStore());
            add(ann.synced("list"), "milk");
            ann.synced("list");
            isBroken.set(true);
            add(ann.space("list"), "tea");
            ann.await("list", State.OFFLINE);
            ann.synced("another");
            isBroken.set(false);
            until(() -> {
                ann.cable().fire(delay -> !delay.equals(BEAT));
                return items(server.space("list")).size() == 2;
            });
        }
    }

    @Test
    void aChangeWhoseHintIsLostArrivesByPolling() {
        try (Processes processes = new Processes(database)) {
            Spaces deaf = processes
                    .start(new Line(database).deaf(), builder -> builder.pollEvery(Duration.ofSeconds(1)))
                    .spaces();
            try (SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                            deaf, (token, handshake) -> Optional.of(token), (user, space) -> Access.READ)
                    .build()) {
                Space list = devices.device(() -> "ann", new Cable(endpoint), new MemoryStore())
                        .synced("list");
                add(server.space("list"), "milk");
                until(() -> {
                    endpoint.tick();
                    return !items(list).isEmpty();
                });
            }
        }
    }

    private static List<String> seen(Presence presence) {
        return presence.others().stream()
                .map(peer -> peer.user() + peer.state())
                .toList();
    }

    @Test
    void presenceReachesTheUsersOfAllServersAndIsNotStored() {
        Device ann = devices.device("ann", server);
        Device bob = devices.device("bob", devices.server(database));
        devices.access.put("bob list", Access.READ);
        Presence anns = ann.space("list").sync().showPresence(Map.of("row", "1"));
        until(() -> ann.cable().frames.stream().anyMatch(Frame.Here.class::isInstance));
        ann.synced("list");
        Presence bobs = bob.space("list").sync().showPresence(Map.of());
        until(() -> seen(bobs).equals(List.of("ann{row=1}")) && seen(anns).equals(List.of("bob{}")));

        for (int row = 0; row <= 1_000; row++) {
            anns.set(Map.of("row", "" + row));
        }
        until(() -> seen(bobs).equals(List.of("ann{row=1000}")));
        ann.goOffline("list");
        until(() -> seen(bobs).isEmpty() && seen(anns).isEmpty());
        ann.goOnline();
        until(() -> seen(bobs).equals(List.of("ann{row=1000}")));
        bobs.close();
        until(() -> seen(anns).isEmpty());
        assertEquals(List.of(), database.list("", "", 10));
        assertEquals(List.of(), database.marks("list", "", "", 10));
        assertThrows(IllegalArgumentException.class, () -> anns.set(Map.of("large", "x".repeat(5_000))));
    }

    @Test
    void aRevokedUserNeitherSeesNorIsSeen() {
        Device bob = devices.device("bob", server);
        Presence anns = devices.device("ann", server).space("list").sync().showPresence(Map.of());
        Presence bobs = bob.space("list").sync().showPresence(Map.of());
        until(() -> seen(anns).size() + seen(bobs).size() == 2);
        devices.access.put("bob list", Access.NONE);
        bob.cable().frames.clear();
        anns.set(Map.of("secret", "1"));
        until(() -> seen(anns).isEmpty() && seen(bobs).isEmpty());
        assertFalse(
                bob.cable().frames.stream().anyMatch(frame -> frame.toString().contains("secret")));
    }

    @Test
    void aStateThatIsSetJustAfterTheCheckOfAccessIsNotShown() {
        AtomicReference<Runnable> afterNextCheck = new AtomicReference<>(() -> {});
        AtomicReference<Access> access = new AtomicReference<>(Access.READ);
        BiFunction<String, String, Access> rule = (user, space) -> {
            Access found = access.get();
            afterNextCheck.getAndSet(() -> {}).run();
            return found;
        };
        try (SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                        server.process().spaces(), (token, handshake) -> Optional.of(token), rule)
                .build()) {
            Device ann = devices.device("ann", server);
            Device bob = devices.device(() -> "bob", new Cable(endpoint), new MemoryStore());
            Presence anns = ann.synced("list").sync().showPresence(Map.of());
            Presence bobs = bob.synced("list").sync().showPresence(Map.of());
            until(() -> seen(anns).size() + seen(bobs).size() == 2);

            afterNextCheck.set(() -> {
                access.set(Access.NONE);
                anns.set(Map.of("secret", "1"));
                until(() -> ann.cable().frames.contains(new Frame.Here("list", Map.of("secret", "1"))));
                ann.synced("another"); // the state has been passed on by then
            });
            bobs.set(Map.of("row", "1"));
            until(() -> seen(bobs).isEmpty());

            assertFalse(bob.cable().frames.stream()
                    .anyMatch(frame -> frame.toString().contains("secret")));
        }
    }

    @Test
    void theClientsOfASilentServerAreForgotten() {
        Server other = devices.server(database);
        Presence anns = devices.device("ann", server).space("list").sync().showPresence(Map.of());
        devices.device("bob", other).space("list").sync().showPresence(Map.of());
        until(() -> seen(anns).size() == 1);
        until(() -> {
            server.tick(Duration.ofSeconds(5));
            return seen(anns).isEmpty();
        });
        other.tick(BEAT);
        until(() -> seen(anns).size() == 1);
    }
}
