// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients when a store goes back, a clock is wrong, or much time passes. */
final class RestoresAndClocksTest {

    private final Devices devices = new Devices();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final MemoryStore database = new MemoryStore(now::get, new SplittableRandom(1));
    private final Server server = devices.server(database);
    private final Device ann = devices.device("ann", server);
    private final Device bob = devices.device("bob", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private static void edit(Space space, String word) {
        add(space, word);
        space.counter("n").increment();
        space.text("text").append(word);
    }

    private static List<Object> content(Space space) {
        return List.of(
                items(space), space.counter("n").value(), space.text("text").toString());
    }

    private static void move(Device device, Server to) {
        device.goOffline("list");
        device.cable().leadTo(to.endpoint());
        device.goOnline();
    }

    @Test
    void aRestoredFileOfAClientLosesNoLaterChange() {
        edit(ann.space("list"), "a");
        ann.synced("list");
        Store copy = Devices.backup(ann.store());
        edit(ann.space("list"), "b");
        ann.synced("list");

        Cable cable = new Cable(server.endpoint());
        cable.cut();
        Device restored = devices.device(() -> "ann", cable, copy);
        edit(restored.space("list"), "c");
        restored.goOnline();
        assertEquals(Set.of("a", "b", "c"), items(restored.synced("list")));
        assertEquals(3, server.space("list").counter("n").value());
        assertEquals(content(restored.space("list")), content(ann.synced("list")));
    }

    @Test
    void aWriterBringsBackWhatARestoredDatabaseHasLostWhoeverMadeIt() {
        edit(ann.space("list"), "a");
        ann.synced("list");
        Store copy = Devices.backup(database);
        edit(bob.synced("list"), "b");
        bob.synced("list");
        bob.goOffline("list");
        stored(server.space("list"), () -> edit(server.space("list"), "s"));
        ann.synced("list").set("items").remove("a");
        ann.synced("list");
        edit(bob.space("list"), "c");

        Server restored = devices.server(copy);
        move(ann, restored);
        ann.synced("list");
        assertEquals(List.of(Set.of("b", "s"), 3L, "abs"), content(restored.space("list")));
        move(bob, restored);
        bob.synced("list");
        assertEquals(4, ann.synced("list").counter("n").value());
        assertEquals(content(bob.space("list")), content(ann.space("list")));
        assertEquals(List.of(), ann.losses());
    }

    @Test
    void aWriterThatGotTheLostChangesAsAStateBringsThemBackToo() {
        Store copy = Devices.backup(database);
        edit(ann.space("list"), "a");
        ann.synced("list");
        stored(server.space("list"), () -> edit(server.space("list"), "s"));
        edit(ann.synced("list"), "b");
        ann.synced("list");
        bob.synced("list");

        Server restored = devices.server(copy);
        move(bob, restored);
        bob.synced("list");
        assertEquals(List.of(Set.of("a", "s", "b"), 3L, "asb"), content(restored.space("list")));
    }

    private Server serverWithAClockBehind(Store store, Duration behind) {
        InstantSource clock = InstantSource.offset(InstantSource.system(), behind.negated());
        return devices.server(
                store, spaces -> spaces.replicas(replica -> replica.time(clock)), endpoint -> endpoint.clock(clock));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void aLostWriteThatComesBackToAServerWhoseClockIsBehindUndoesNoRemoval(String user) {
        Device remover = user.equals("ann") ? ann : bob;
        edit(ann.space("list"), "a");
        ann.synced("list");
        Store copy = Devices.backup(database);
        ann.space("list").map("prices").putAll(Map.of("tea", 2, "milk", 1));
        ann.synced("list");
        remover.synced("list");
        remover.goOffline("list");
        remover.space("list").map("prices").delete();

        Server restored = serverWithAClockBehind(copy, Duration.ofDays(1));
        move(ann, restored);
        ann.synced("list");
        move(bob, restored);
        bob.synced("list");

        assertEquals(Map.of(), restored.space("list").map("prices").snapshot());
        assertEquals(Map.of(), ann.synced("list").map("prices").snapshot());
    }

    @Test
    void aLostWriteComesBackAlsoToAServerWhoseClockWasNeverSet() {
        edit(ann.space("list"), "a");
        ann.synced("list");
        Store copy = Devices.backup(database);
        ann.space("list").map("prices").put("tea", 2);
        ann.synced("list");

        Server restored = serverWithAClockBehind(copy, Duration.ofDays(50 * 365));
        move(ann, restored);
        ann.synced("list");

        assertEquals(Map.of("tea", 2), restored.space("list").map("prices").snapshot());
    }

    @Test
    void aBackupFromBeforeTheFirstEndpointTakesWhatClientsBringBack() {
        Store early = new MemoryStore();
        try (Spaces plain = Spaces.builder("plain").store(early).open()) {
            edit(plain.space("list"), "a");
        }
        Store copy = Devices.backup(early);
        Server first = devices.server(early);
        Device cy = devices.device("cy", first);
        edit(cy.synced("list"), "b");
        cy.synced("list");
        Device dee = devices.device("dee", first);
        edit(dee.synced("list"), "c");
        dee.synced("list");

        Server restored = devices.server(copy);
        move(dee, restored);
        dee.synced("list");
        assertEquals(List.of(Set.of("a", "b", "c"), 3L, "abc"), content(restored.space("list")));
    }

    @Test
    void anotherDatabaseRefusesTheChangesOfOthersAndTheDeviceKeepsThem() {
        edit(bob.space("list"), "a");
        bob.synced("list");
        edit(ann.synced("list"), "b");
        ann.synced("list");

        Server other = devices.server(new MemoryStore());
        move(ann, other);
        ann.await("list", SyncStatus.State.REFUSED);
        assertEquals(List.of(Set.of("a", "b"), 2L, "ab"), content(ann.space("list")));
    }

    @Test
    void aReaderFollowsARestoredDatabaseAndKeepsACopy() {
        devices.access.put("bob list", Access.READ);
        add(ann.space("list"), "a");
        ann.synced("list");
        Store copy = Devices.backup(database);
        add(ann.space("list"), "b");
        ann.synced("list");
        bob.synced("list");

        Server restored = devices.server(copy);
        move(bob, restored);
        until(() -> !bob.losses().isEmpty());
        assertEquals(Set.of("a", "b"), bob.losses().get(0).copy().set("items").elements());
        assertEquals(Set.of("a"), items(bob.synced("list")));
        move(ann, restored);
        until(() -> items(bob.space("list")).size() == 2);
    }

    @Test
    void workInASpaceThatWasDeletedSinceTheBackupIsSetAsideAndLoggedAsKept() {
        Cable cable = new Cable(server.endpoint());
        List<LogRecord> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.crdt4j.spaces");
        logger.setFilter(entry -> {
            String message = String.valueOf(entry.getMessage());
            if (message.contains("'diary'") && !message.startsWith("the server has refused")) {
                log.add(entry);
            }
            return true;
        });
        try (Spaces cy = Spaces.builder("cy")
                .store(new MemoryStore())
                .server(cable, () -> "cy")
                .open()) {
            Space diary = cy.space("diary");
            done(diary.sync().confirm(() -> add(diary, "old")));
            Store copy = Devices.backup(database);
            server.space("diary").delete();
            until(() -> items(diary).isEmpty());
            done(diary.sync().synced().exceptionally(deleted -> null));
            done(diary.sync().confirm(() -> add(diary, "new")));

            cable.cut();
            cable.leadTo(devices.server(copy).endpoint());
            cable.mend();
            cy.reconnect();
            until(() -> items(diary).equals(Set.of("old")) && !log.isEmpty());

            SetAsideWork work = diary.sync().setAside().get(0);
            assertEquals(SyncReason.Kind.RESTORED, work.reason().kind());
            assertEquals(Set.of("new"), work.read().set("items").elements());
        } finally {
            logger.setFilter(null);
        }
        assertEquals(
                List.of(
                        "WARNING space 'diary' has returned to the state of the server, whose database was restored."
                                + " If this device has made changes that the server lacks, they are kept: see sync().setAside()"),
                log.stream()
                        .map(entry -> entry.getLevel() + " " + entry.getMessage())
                        .toList());
    }

    @Test
    void aClockThatIsAheadNeitherLosesAWriteNorLetsItWin() {
        ann.goOffline("list");
        ann.cable().skew = Duration.ofDays(400);
        bob.goOffline("list");
        ann.space("list").<String>register("title").assign("ann's");
        ann.goOnline();
        ann.synced("list");
        assertEquals(
                Optional.of("ann's"), server.space("list").register("title").value());

        long sent = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > sent + 1);
        bob.space("list").<String>register("title").assign("bob's"); // later, and without having seen the other
        bob.goOnline();
        bob.synced("list");
        assertEquals(Optional.of("bob's"), ann.synced("list").register("title").value());
    }

    @Test
    void aGreetingThatComesLateDoesNotSetTheClockBack() {
        Cable cable = new Cable(server.endpoint());
        cable.cutAt(frame -> {
            if (frame instanceof Frame.Welcome) {
                cable.skew = Duration.ofSeconds(20); // that much time passes on its way
            }
            return false;
        });
        Device cy = devices.device(() -> "cy", cable, new MemoryStore());
        cy.synced("list");
        cy.goOffline("list");
        cable.skew = Duration.ZERO;

        stored(
                server.space("list"),
                () -> server.space("list").register("title").assign("earlier"));
        long written = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > written + 1);
        cy.space("list").register("title").assign("later");
        cy.goOnline();

        assertEquals(Optional.of("later"), cy.synced("list").register("title").value());
    }

    @Test
    void aClockThatJumpsWhileConnectedIsCorrected() {
        Space list = ann.synced("list");
        ann.cable().skew = Duration.ofDays(400);
        done(list.sync().confirm(() -> list.<String>register("title").assign("first")));
        done(list.sync().confirm(() -> list.<String>register("title").assign("second")));
        assertEquals(
                Optional.of("second"), server.space("list").register("title").value());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDateThatIsSetBackUndoesNoRemoval(boolean isOffline) {
        ann.space("list").map("jobs").put("mow", "open");
        ann.synced("list");
        if (isOffline) {
            ann.goOffline("list");
        }
        stored(server.space("list"), () -> server.space("list").map("jobs").delete());

        ann.cable().skew = Duration.ofDays(-1);
        ann.space("list").map("jobs").put("rake", "open");
        ann.cable().skew = Duration.ZERO;
        if (isOffline) {
            ann.goOnline();
        }

        assertEquals(Map.of("rake", "open"), ann.synced("list").map("jobs").snapshot());
        assertEquals(Map.of("rake", "open"), server.space("list").map("jobs").snapshot());
    }

    /* The server tells its time only now and then, so the last writes that it has taken are later than that time. */
    @Test
    void aClockThatWasSetBackUndoesNoRemovalWhileItCatchesUp() {
        ann.synced("list");
        ann.cable().skew = Duration.ofSeconds(25);
        ann.space("list").map("jobs").put("mow", "open");
        ann.synced("list");
        ann.goOffline("list");
        stored(server.space("list"), () -> server.space("list").map("jobs").delete());

        for (int seconds = -120; seconds <= 0; seconds += 10) {
            ann.cable().skew = Duration.ofSeconds(seconds);
            ann.space("list").map("jobs").put("rake", "open");
        }
        ann.goOnline();

        assertEquals(Map.of("rake", "open"), ann.synced("list").map("jobs").snapshot());
    }

    @Test
    void aDeviceWhoseDateIsSetBackCountsOnFromTheTimeOfItsServer() {
        ann.synced("list");
        ann.goOffline("list");
        Instant before = ann.spaces().sync().now();
        ann.cable().skew = Duration.ofDays(-1);

        Instant after = ann.spaces().sync().now();
        assertTrue(after.isAfter(before.minus(Duration.ofHours(1))), after + " after " + before);
    }

    @Test
    void aClockThatIsBehindIsCorrectedAlsoAfterARestartOffline() {
        Cable cable = new Cable(server.endpoint());
        cable.skew = Duration.ofDays(-400);
        Device first = devices.device(() -> "cy", cable, new MemoryStore());
        first.synced("list");
        first.spaces().close();
        cable.cut();
        ann.goOffline("list");
        ann.cable().skew = Duration.ofHours(-1);
        ann.space("list").<String>register("title").assign("an hour ago");
        ann.goOnline();
        ann.synced("list");

        Device second = devices.device(() -> "cy", cable, first.store());
        second.space("list").<String>register("title").assign("now");
        second.goOnline();
        assertEquals(Optional.of("now"), second.synced("list").register("title").value());
    }

    @Test
    @Tag("long")
    void aClientComesBackAfterMonthsOfCompaction() {
        Space served = server.space("list");
        stored(served, () -> {
            served.text("text").append("hello world");
            served.<String>set("gone").add("x");
            served.<String>set("mine").add("y");
        });
        Space list = ann.synced("list");
        ann.goOffline("list");
        list.text("text").insert(8, "!");
        list.set("mine").delete();
        list.<String, String>map("map").put("key", "old");
        long written = System.currentTimeMillis();
        until(() -> System.currentTimeMillis() > written + 1);
        stored(served, () -> {
            served.text("text").delete(5, 11);
            served.set("gone").delete();
            served.<String, String>map("map").put("key", "new");
            served.map("map").remove("key");
        });
        for (int month = 0; month < 4; month++) {
            now.updateAndGet(time -> time.plus(Duration.ofDays(30)));
            forceSnapshot(server.process().spaces());
        }
        forceSnapshot(ann.spaces());
        ann.spaces().close();

        Server fresh = devices.server(database);
        Space back = devices.device(() -> "ann", new Cable(fresh.endpoint()), ann.store())
                .synced("list");
        for (Space each : List.of(back, fresh.space("list"), bob.synced("list"))) {
            assertEquals("hello!", each.text("text").toString());
            assertEquals(List.of("padding", "text"), each.names("", "", 10));
        }
    }

    private static void forceSnapshot(Spaces spaces) {
        Space space = spaces.space("list");
        SplittableRandom random = new SplittableRandom(spaces.stats().commits());
        long before = spaces.stats().snapshots();
        until(
                () -> { // a device puts its snapshot off until it has many megabytes of unsent changes
                    byte[] padding = new byte[200_000];
                    random.nextBytes(padding);
                    stored(space, () -> space.register("padding").assign(padding));
                    Stepped.awaitSnapshots(spaces);
                    return spaces.stats().snapshots() > before;
                });
    }
}
