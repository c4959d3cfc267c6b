// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.replica.ReplicatedBoundedCounter;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore or a failover has lost commits, and the store gives their numbers out again. */
final class LostCommitsTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private static void add(Space space, String item) {
        stored(space, () -> space.<String>set("items").add(item));
    }

    private static Set<String> items(Space space) {
        return space.<String>set("items").snapshot();
    }

    private static void move(Device device, Server to) {
        device.goOffline("notes");
        device.cable().leadTo(to.endpoint());
        device.goOnline();
    }

    /* The next commit finds the new primary. */
    private static void failOver(Running process, Store standby) {
        process.line().failOverTo(standby);
        process.space("other").counter("n").increment();
        until(() -> process.spaces().stats().fences() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletionThatIsRepeatedAfterARestore_reachesAClientOfTheLostGeneration(boolean isWrittenAgain) {
        Server server = devices.server(database);
        add(server.space("notes"), "old");
        Store backup = Devices.backup(database);
        server.space("notes").delete();
        add(server.space("notes"), "secret");
        Device ann = devices.device("ann", server);
        assertEquals(Set.of("secret"), items(ann.synced("notes")));
        Server first = devices.server(backup);
        first.space("notes").delete();
        if (isWrittenAgain) {
            add(first.space("notes"), "new");
        }
        Server restored = devices.server(backup);

        move(ann, restored);

        Set<String> expected = isWrittenAgain ? Set.of("new") : Set.of();
        assertEquals(expected, items(ann.synced("notes")));
        assertEquals(expected, items(restored.space("notes")));
    }

    @Test
    void generationThatTheBackupHas_getsItsLostChangesBackFromAClient() {
        Server server = devices.server(database);
        server.space("notes").delete();
        add(server.space("notes"), "kept");
        Store backup = Devices.backup(database);
        add(server.space("notes"), "lost");
        Device ann = devices.device("ann", server);
        ann.synced("notes");
        Server restored = devices.server(backup);

        move(ann, restored);

        assertEquals(Set.of("kept", "lost"), items(ann.synced("notes")));
        assertEquals(Set.of("kept", "lost"), items(restored.space("notes")));
    }

    @Test
    void failoverThatLosesADeletion_handsTheLaterContentToOnLost() {
        Running shop = devices.server(database).process();
        add(shop.space("plain"), "old");
        add(shop.space("notes"), "old");
        Store standby = Devices.backup(database);
        shop.space("notes").delete();
        add(shop.space("notes"), "new");
        add(shop.space("plain"), "new");
        shop.space("other").counter("n").value();
        add(shop.space("plain"), "newest");

        failOver(shop, standby);

        until(() -> !shop.losses().isEmpty());
        assertEquals("notes", shop.losses().get(0).space());
        assertEquals(Set.of("new"), shop.losses().get(0).copy().set("items").snapshot());
        assertEquals(Set.of("old", "new", "newest"), items(shop.space("plain")));
    }

    @Test
    void deletionThatIsRepeatedAfterAFailover_isNotUndoneByARunningProcess() {
        Running shop = devices.server(database).process();
        add(shop.space("notes"), "old");
        Store standby = Devices.backup(database);
        shop.space("notes").delete();
        add(shop.space("notes"), "secret");
        standby.delete("notes");

        failOver(shop, standby);

        assertEquals(Set.of(), items(shop.space("notes")));
    }

    @Test
    void snapshotBeforeTheFailoverIsNoticed_keepsTheEntriesThatTheLoadedSpaceHasSkipped() {
        Running shop = devices.server(database).process();
        add(shop.space("notes"), "old");
        Store standby = Devices.backup(database);
        add(shop.space("notes"), "lost");
        Running first = devices.server(standby).process();
        add(first.space("notes"), "skipped");
        first.line().cut(); // so that it makes no snapshot
        Running other = devices.server(standby).process();
        Line.Held itsSnapshot = other.line().holdBefore("snapshot");
        stored(
                other.space("notes"),
                () -> other.space("notes").register("filler").assign("x".repeat(20_000)));
        itsSnapshot.awaitArrival();
        shop.line().failOverTo(standby);

        shop.space("notes").refresh();
        until(() -> shop.spaces().stats().snapshots() == 1);

        assertEquals(Set.of("old", "skipped"), items(devices.server(standby).space("notes")));
    }

    @Test
    void uploadThatTheServerHasSkipped_isNotConfirmed_andIsSentAgain() {
        Server server =
                devices.server(database, builder -> builder.unloadAfter(Duration.ofMillis(1)), limits -> limits);
        Space elsewhere = devices.server(database).space("notes");
        add(elsewhere, "one");
        Store behind = Devices.backup(database);
        add(elsewhere, "two");
        Device ann = devices.device("ann", server);
        Space notes = ann.synced("notes");
        until(() -> server.process().spaces().stats().loaded() == 0);
        server.process()
                .line()
                .readFrom(behind, 1); // the upload finds less than the client was told, and the reply finds all
        Line.Held read = server.process().line().holdAfter("read");

        notes.<String>set("items").add("mine");
        read.awaitArrival();
        add(elsewhere, "three");
        read.resume();

        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 5);
            return items(elsewhere).contains("mine") || ann.status("notes").state() == SyncStatus.State.REFUSED;
        });
        assertEquals(Set.of("one", "two", "three", "mine"), items(ann.synced("notes")));
        assertEquals(items(notes), items(server.space("notes")));
    }

    @Test
    void rightsOfEarlierIdentities_stay_andTheRefusalNamesTheSetting() throws InterruptedException {
        Space before = devices.server(database).space("concert");
        stored(before, () -> before.boundedCounter("seats").increment(100));
        Store backup = Devices.backup(database);

        ReplicatedBoundedCounter seats = devices.server(backup).space("concert").boundedCounter("seats");

        assertFalse(seats.requestRights(1, Duration.ofMillis(1)));
        String refusal = assertThrows(InsufficientRightsException.class, () -> seats.decrement(1))
                .getMessage();
        assertTrue(refusal.contains("reclaimRightsAfterRestore()"), refusal);
    }

    @Test
    void withTheSetting_salesGoOn_andWhatWasSoldTwiceIsAnOverdraft() throws InterruptedException {
        Server server = devices.server(database);
        Space before = server.space("concert");
        stored(before, () -> before.boundedCounter("seats").increment(100));
        Device ann = devices.device("ann", server);
        ann.space("concert").boundedCounter("seats").increment(7);
        ann.synced("concert");
        Store standby = Devices.backup(database);
        stored(before, () -> before.boundedCounter("seats").decrement(3));

        Space after = devices.server(standby, SpacesBuilder::reclaimRightsAfterRestore, limits -> limits)
                .space("concert");
        ReplicatedBoundedCounter seats = after.boundedCounter("seats");
        assertTrue(seats.requestRights(1, Duration.ZERO));
        assertEquals(100, seats.ownRights().intValue(), "the client keeps its rights");
        stored(after, () -> seats.decrement(100));
        failOver(server.process(), standby);

        until(() -> !seats.overdrafts().isEmpty());
        assertEquals(
                List.of(BigInteger.valueOf(3)), List.copyOf(seats.overdrafts().values()));
    }

    @Test
    void withTheSetting_twoProcessesThatLoadAtOnce_doNotBothTakeTheRights() {
        Space before = devices.server(database).space("concert");
        stored(before, () -> before.boundedCounter("seats").increment(100));
        Store standby = Devices.backup(database);
        Server one = devices.server(standby, SpacesBuilder::reclaimRightsAfterRestore, limits -> limits);
        Server other = devices.server(standby, SpacesBuilder::reclaimRightsAfterRestore, limits -> limits);

        var commit = one.process().line().holdBefore("append");
        int ofOne = one.space("concert").boundedCounter("seats").ownRights().intValue();
        int ofOther = other.space("concert").boundedCounter("seats").ownRights().intValue();
        commit.resume();

        assertEquals(List.of(100, 0), List.of(ofOne, ofOther));
    }

    @Test
    void withTheSetting_aRunningProcessKeepsItsRights() {
        Space first = devices.server(database).space("concert");
        stored(first, () -> first.boundedCounter("seats").increment(100));

        Space second = devices.server(database, SpacesBuilder::reclaimRightsAfterRestore, limits -> limits)
                .space("concert");

        assertEquals(0, second.boundedCounter("seats").ownRights().intValue());
    }
}
