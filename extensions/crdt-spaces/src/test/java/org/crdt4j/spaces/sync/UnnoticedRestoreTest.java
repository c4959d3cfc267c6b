// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.TakeResult;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.lease.Continuation;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database is restored with its pool of identities, and the servers learn that from their devices. */
@Tag("slow")
final class UnnoticedRestoreTest {

    private final Devices devices = new Devices();
    private Store database = new MemoryStore();
    private int starts;

    @AfterEach
    void close() {
        devices.close();
    }

    /* A restart takes some time. */
    private Server start() {
        return start(Duration.ofMillis(100L * starts++));
    }

    private Server start(Duration skew) {
        Clock clock = Clock.offset(Clock.systemUTC(), skew);
        return devices.server(
                database, settings -> settings.replicas(replica -> replica.time(clock)), limits -> limits);
    }

    private static void stop(Server server) {
        server.endpoint().close();
        server.process().spaces().close();
    }

    private static void add(Server server, String space, String day) {
        stored(server.space(space), () -> server.space(space).set("days").add(day));
    }

    private static Set<Object> days(Space space) {
        return Set.copyOf(space.set("days").elements());
    }

    /* Returns a device that has "monday" and "tuesday" in two spaces, while the database has only "monday". */
    private Device loseTuesday() {
        Server server = start();
        List.of("s", "other").forEach(space -> add(server, space, "monday"));
        Store image = Devices.image(database);
        List.of("s", "other").forEach(space -> add(server, space, "tuesday"));
        Device ann = devices.device("ann", server);
        List.of("s", "other").forEach(ann::synced);
        ann.goOffline("s");
        stop(server);
        database = image;
        return ann;
    }

    private static void assertReturnsToTheServer(Device device, Server server, Set<Object> expected) {
        assertEquals(expected, days(device.syncedAt(server, "s")));
        assertEquals(expected, days(server.space("s")));
        until(() -> !device.losses().isEmpty());
        assertTrue(device.losses().get(0).copy().set("days").contains("tuesday"));
    }

    @Test
    void ifTheDeviceComesFirst_nothingIsLost() {
        Device ann = loseTuesday();
        Set<Long> pool = database.identities();
        ann.space("s").set("days").add("offline");
        Server server = start();

        ann.syncedAt(server, "s");
        add(server, "s", "wednesday");

        assertEquals(Set.of("monday", "tuesday", "offline", "wednesday"), days(ann.synced("s")));
        assertEquals(days(ann.space("s")), days(server.space("s")));
        assertEquals(List.of(), ann.losses());
        assertTrue(Collections.disjoint(pool, database.identities()));
    }

    @Test
    void theIdentityOfAnotherServerEndsToo() {
        Device ann = loseTuesday();
        Server heir = start();
        assertEquals(Set.of("monday"), days(heir.space("s")));
        Server other = start();

        ann.syncedAt(other, "s");
        until(() -> {
            heir.space("tick").counter("n").increment();
            return heir.process().spaces().stats().fences() > 0;
        });
        add(heir, "s", "wednesday");

        assertEquals(Set.of("monday", "tuesday", "wednesday"), days(ann.synced("s")));
    }

    @Test
    void ifTheServerHasUsedTheNumbers_theDeviceReturnsToItsCopy_andOtherSpacesAreRepaired() {
        Device ann = loseTuesday();
        ann.space("s").set("days").add("offline");
        Server server = start();
        add(server, "s", "wednesday");

        ann.cable().leadTo(server.endpoint());
        ann.goOnline();
        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 15);
            return !ann.losses().isEmpty();
        });
        assertReturnsToTheServer(ann, server, Set.of("monday", "wednesday"));
        SetAsideWork work = ann.space("s").sync().setAside().get(0);
        assertEquals(SyncReason.Kind.RESTORED, work.reason().kind());
        assertEquals(Set.of("offline"), work.read().set("days").elements());
        ann.syncedAt(server, "other");
        assertEquals(Set.of("monday", "tuesday"), days(server.space("other")));
    }

    private static void write(Space space, String word) {
        space.update(all -> {
            all.<String>set("days").add(word);
            all.<String>growOnlySet("seen").add(word);
            all.<String>list("list").add(word);
            all.text("text").append(word);
            all.counter("count").increment();
        });
    }

    private static void send(Device device, String word) {
        device.synced("s");
        write(device.space("s"), word);
        device.synced("s");
    }

    private static void assertHasOnly(SetAsideWork work, String... words) {
        ReplicaObjects read = work.read();
        assertEquals(SyncReason.Kind.RESTORED, work.reason().kind());
        assertEquals(Set.of(words), read.set("days").elements());
        assertEquals(Set.of(words), read.growOnlySet("seen").elements());
        /* The work lacks what others have put between these words, and so does not know their order. */
        assertEquals(
                List.of(words), read.list("list").elements().stream().sorted().toList());
        assertEquals(String.join("", words).length(), read.text("text").length());
        List.of(words).forEach(word -> assertTrue(read.text("text").toString().contains(word)));
        assertEquals(words.length, read.counter("count").value());
    }

    private static List<SetAsideWork> workAfterReturning(Device device, Server server) {
        device.cable().leadTo(server.endpoint());
        device.goOnline();
        until(() -> {
            device.cable().fire(delay -> delay.toSeconds() < 15);
            return !device.losses().isEmpty();
        });
        assertEquals(days(server.space("s")), days(device.syncedAt(server, "s")));
        return device.space("s").sync().setAside();
    }

    @Test
    void theWorkThatIsSetAside_hasOnlyTheChangesOfItsUserThatTheServerLacks() {
        Server server = start();
        Device ann = devices.device("ann", server);
        Device bob = devices.device("bob", server);
        Device cy = devices.device("cy", server);
        send(ann, "a1");
        send(bob, "b1");
        send(cy, "c1");
        Store image = Devices.image(database);
        stored(server.space("s"), () -> write(server.space("s"), "lost"));
        send(ann, "a2");
        send(bob, "b2");
        send(ann, "a3");
        for (Device device : List.of(ann, bob, cy)) {
            device.synced("s");
            device.goOffline("s");
        }
        write(ann.space("s"), "unsent");
        stop(server);
        database = image;
        Server restored = start();
        stored(restored.space("s"), () -> write(restored.space("s"), "new"));

        assertHasOnly(workAfterReturning(ann, restored).get(0), "a2", "a3", "unsent");
        assertHasOnly(workAfterReturning(bob, restored).get(0), "b2");
        assertEquals(List.of(), workAfterReturning(cy, restored));
        assertEquals(Set.of("a1", "b1", "c1", "new"), days(restored.space("s")));
        assertTrue(cy.losses().get(0).copy().set("days").contains("lost"));
    }

    private static void replaceLogBySnapshot(Store file) {
        Store.Log log = file.read("s", 0);
        List<byte[]> state = new ArrayList<>();
        try (Replica copy = Replica.builder("copy").open()) {
            log.entries().forEach(entry -> ReplicaHost.of(copy).log().replay(Entries.unpack(entry.data())));
            copy.messagesSince(VersionVector.empty()).forEachRemaining(state::add);
        }
        assertTrue(file.snapshot("s", log.head(), Entries.pack(state)));
    }

    @Test
    void lostChangesThatAreOnlyInASnapshot_areSetAside_withTheTotalsOfTheirCounters() {
        Server server = start();
        Device ann = devices.device("ann", server);
        send(devices.device("bob", server), "b1");
        send(ann, "a1");
        Store image = Devices.image(database);
        stored(server.space("s"), () -> write(server.space("s"), "lost"));
        send(ann, "a2");
        ann.spaces().close();
        replaceLogBySnapshot(ann.store());
        stop(server);
        database = image;
        Server restored = start();
        stored(restored.space("s"), () -> write(restored.space("s"), "new"));

        Cable cable = new Cable(restored.endpoint());
        cable.cut();
        Device again = devices.device(() -> "ann", cable, ann.store());
        assertTrue(again.space("s").set("days").contains("a1"));
        ReplicaObjects read = workAfterReturning(again, restored).get(0).read();

        assertEquals(Set.of("a2"), read.set("days").elements());
        assertEquals("a2", read.text("text").toString());
        assertEquals(Set.of("a1", "a2", "b1", "lost"), read.growOnlySet("seen").elements());
        assertEquals(2, read.counter("count").value());
    }

    @Test
    void itIsNoticedAfterManyJobsHaveWritten() {
        Device ann = loseTuesday();
        Set<Object> expected = new HashSet<>(Set.of("monday"));
        for (int job = 0; job < 20; job++) {
            Server process = start();
            add(process, "s", "job " + job);
            expected.add("job " + job);
            stop(process);
        }

        assertReturnsToTheServer(ann, start(), expected);
    }

    @Test
    void aChangeThatWaitsWhileThePoolEnds_isStored_andNoticed() {
        Device ann = loseTuesday();
        Server server = start();
        Line.Held question = server.process().line().holdBefore("head");
        var confirmed =
                server.space("s").confirm(() -> server.space("s").set("days").add("wednesday"));
        question.awaitArrival();
        assertTrue(database.lease(Duration.ofDays(1)).endPool());
        question.resume();
        done(confirmed);
        stop(server);

        assertReturnsToTheServer(ann, start(), Set.of("monday", "wednesday"));
    }

    @Test
    void aTransferOfRightsUnderTheIdentityOfAStoppedProcessIsNoticed() throws InterruptedException {
        Server giver = start();
        long ofGiver = database.identities().iterator().next();
        stored(giver.space("s"), () -> giver.space("s").boundedCounter("stock").increment(10));
        Store image = Devices.image(database);
        add(giver, "s", "tuesday");
        Device ann = devices.device("ann", giver);
        ann.synced("s");
        ann.goOffline("s");
        stop(giver);
        database = image;
        Store.Lease reserved = database.lease(ofGiver, Duration.ofDays(1)).orElseThrow();
        Server server = start();
        reserved.release();

        assertEquals(TakeResult.TAKEN, server.space("s").boundedCounter("stock").take(3, Duration.ofMinutes(1)));

        assertReturnsToTheServer(ann, server, Set.of());
    }

    @Test
    void restartsWithWrongClocksAndReadsThatLagAreNoRestore() {
        Server first = start();
        Device ann = devices.device("ann", first);
        Device away = devices.device("bob", first);
        add(first, "s", "first");
        away.synced("s");
        away.goOffline("s");
        away.space("s").set("days").add("offline");
        stop(first);
        Set<Long> pool = database.identities();
        for (int minutes : new int[] {0, 0, -60, 60, -120, 0, 120, 0}) {
            Server server = start(Duration.ofMinutes(minutes));
            ann.syncedAt(server, "s");
            add(server, "s", "start " + starts++);
            ann.synced("s");
            stop(server);
        }
        Store standby = Devices.image(database);
        Server writer = start();
        add(writer, "s", "last");
        ann.syncedAt(writer, "s");
        Server lagging = start();
        lagging.process().line().readFrom(standby, 4);

        assertEquals(10, days(ann.syncedAt(lagging, "s")).size());
        assertEquals(11, days(away.syncedAt(lagging, "s")).size());
        assertEquals(List.of(), ann.losses());
        assertEquals(List.of(), away.losses());
        assertTrue(database.identities().containsAll(pool));
    }

    @Test
    void aChangeThatFollowsALaggingReadIsNoRestore() {
        Store primary = database;
        Device ann = loseTuesday();
        Store standby = database;
        database = primary;
        Set<Long> pool = database.identities();
        Server server = start();
        server.process().line().readFrom(standby, Integer.MAX_VALUE);
        server.space("s").set("days").add("never stored");

        ann.cable().leadTo(server.endpoint());
        ann.goOnline();
        var unused = ann.space("s").sync().synced();
        until(() -> ann.cable().frames.contains(new Frame.Declined("s", Frame.Why.LATER)));
        server.process().line().readFrom(standby, 0);

        assertEquals(Set.of("monday", "tuesday"), days(ann.syncedAt(server, "s")));
        assertEquals(List.of(), ann.losses());
        assertEquals(pool, database.identities());
    }

    @Test
    void ownChangesAndUploadsCostNoReadOfMarks() {
        Server server = start();
        Device ann = devices.device("ann", server);
        ann.synced("s");
        int reads = server.process().line().calls("marks");
        for (int round = 0; round < 10; round++) {
            add(server, "s", "server " + round);
            ann.space("s").set("days").add("device " + round);
            ann.synced("s");
        }
        assertEquals(reads, server.process().line().calls("marks"));
    }

    @Test
    void onlyTheLatestMarksOfEachIdentityAreKept() throws Exception {
        Store.Lease lease = database.lease(Duration.ofDays(1));
        Continuation ofAFormerPool = new Continuation(ReplicaId.of(2), 0, 0);
        lease.append(List.of(new Store.Append("s", 0, List.of(), ofAFormerPool.mark())));
        for (int start = 1; start <= 1_100; start++) {
            Continuation next = new Continuation(ReplicaId.of(1), start, start);
            lease.append(List.of(new Store.Append("s", 0, List.of(), next.mark())));
        }

        Continuation.prune(database, "s", 0);

        List<Continuation> kept = Continuation.all(database, "s");
        assertEquals(101, kept.size());
        assertEquals(1_100, kept.get(0).stamp());
        assertEquals(
                List.of(1_001L, 0L), List.of(kept.get(99).stamp(), kept.get(100).stamp()));
    }
}
