// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.crdt4j.codec.Codec;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients together with other features of spaces. */
final class CombinationsTest {

    record Item(String name) {}

    private static final Codec WITH_ITEMS =
            Codec.builder().register(Item.class, 100).build();

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private static SpacesBuilder client(Server server, Store store) {
        return Spaces.builder("device").store(store).server(new Cable(server.endpoint()), () -> "cy");
    }

    @Test
    void aClassThatTheServerLacksIsRefusedWithItsReason() {
        Server server = devices.server(database);
        try (Spaces newer = client(server, new MemoryStore()).codec(WITH_ITEMS).open()) {
            Space list = newer.space("list");
            String failure = ClientsTest.failureOf(
                    list.sync().confirm(() -> list.<Item>set("typed").add(new Item("a"))));
            assertTrue(failure.contains("100"), failure);
            assertEquals(State.REFUSED, newer.space("list").sync().status().state());
        }
    }

    @Test
    void anOlderClientGoesOnBesideAClassThatItLacksAndReadsItAfterAnUpdate() {
        Server server = devices.server(database, builder -> builder.codec(WITH_ITEMS), limits -> limits);
        stored(
                server.space("list"),
                () -> server.space("list").<Item>set("typed").add(new Item("a")));
        Device older = devices.device("cy", server);
        add(older.synced("list"), "milk");
        older.synced("list");
        stored(
                server.space("list"),
                () -> server.space("list").<Item>set("typed").add(new Item("b")));
        older.synced("list");
        older.spaces().close();
        assertEquals(Set.of("milk"), items(server.space("list")));

        try (Spaces updated = client(server, older.store()).codec(WITH_ITEMS).open()) {
            done(updated.space("list").sync().synced());
            assertEquals(
                    Set.of(new Item("a"), new Item("b")),
                    updated.space("list").set("typed").elements());
        }
    }

    @Test
    void aSpaceThatIsUnloadedKeepsItsIdentityAndStillGetsChanges() {
        Server server =
                devices.server(database, builder -> builder.unloadAfter(Duration.ofMillis(1)), limits -> limits);
        try (Spaces spaces = client(server, new MemoryStore())
                .unloadAfter(Duration.ofMillis(1))
                .open()) {
            Space list = spaces.space("list");
            for (int round = 0; round < 3; round++) {
                done(list.sync().confirm(list.counter("n")::increment));
                until(() -> spaces.stats().loaded()
                                + server.process().spaces().stats().loaded()
                        == 0);
            }
            Device bob = devices.device("bob", server);
            assertEquals(3, bob.synced("list").counter("n").value());
            assertEquals(
                    1,
                    bob.cable().frames.stream()
                            .mapToInt(frame -> frame instanceof Frame.State state
                                    ? state.version().entries().size()
                                    : 0)
                            .max()
                            .orElseThrow());
        }
    }

    @Test
    void whatExpiresAtTheServerLeavesAReaderWithoutARefusal() {
        Server server = devices.server(
                database, builder -> builder.timeToLive("items", Duration.ofMillis(1)), limits -> limits);
        devices.access.put("bob list", Access.READ);
        Device bob = devices.device("bob", server);
        stored(server.space("list"), () -> {
            add(server.space("list"), "milk");
            server.space("list").<String, String>expiringMap("locks").put("door", "ann", Duration.ofMillis(1));
        });
        bob.synced("list").expiringMap("locks").get("door");
        until(() -> items(server.space("list")).isEmpty());
        assertEquals(Set.of(), items(bob.synced("list")));
        assertEquals(Map.of(), bob.space("list").expiringMap("locks").snapshot());
        assertFalse(bob.await("list", State.STORED).hasUnsent());
        assertEquals(List.of(), bob.losses());
    }

    @Test
    void operationsOfSeveralStartsOfflineArriveInOrder() {
        Server server = devices.server(database);
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        Store file = new MemoryStore();
        for (String word : List.of("a", "b", "c")) {
            Device run = devices.device(() -> "ann", cable, file);
            run.space("list").<String>causalLog("log").append(word);
            run.space("list").richText("text").append(word);
            run.spaces().close();
        }
        cable.mend();
        devices.device(() -> "ann", cable, file).synced("list");
        Space bobs = devices.device("bob", server).synced("list");
        assertEquals(List.of("a", "b", "c"), bobs.causalLog("log").items());
        assertEquals(3, bobs.richText("text").length());
    }

    @Test
    void aListenerMayChangeAndConfirmAndFollowsAReset() {
        Server server = devices.server(database);
        Space bobs = devices.device("bob", server).space("list");
        Queue<Set<String>> heard = new ConcurrentLinkedQueue<>();
        var unused = bobs.<String>set("items").onChange(change -> {
            heard.add(items(bobs));
            done(bobs.sync().confirm(bobs.counter("heard")::increment).exceptionally(reset -> null));
        });
        add(server.space("list"), "milk");
        until(() -> server.space("list").counter("heard").value() == 1);
        bobs.sync().reset();
        add(server.space("list"), "tea");
        until(() -> heard.contains(Set.of("milk", "tea")));
    }
}
