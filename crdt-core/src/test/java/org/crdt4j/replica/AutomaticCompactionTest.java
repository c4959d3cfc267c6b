// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.replica.CompactingCluster.bytes;
import static org.crdt4j.replica.CompactingCluster.dots;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.junit.jupiter.api.Test;

/** What replicas drop by default, and what they keep for a replica that is behind or for a late write. */
final class AutomaticCompactionTest {

    private static final int KEYS = 100;
    private static final long SMALL = 100;

    private final CompactingCluster cluster = new CompactingCluster();
    private final Replica eu = cluster.open("eu");
    private final Replica us = cluster.open("us");
    private final Replica ship = cluster.open("ship");

    private void churn(Replica replica, String map) {
        for (int key = 0; key < KEYS; key++) {
            cluster.advance(Duration.ofMillis(1));
            replica.map(map).put(key, "v");
            cluster.advance(Duration.ofMillis(1));
            replica.map(map).remove(key);
        }
    }

    /* These removals wait for every known replica, and for nothing else. */
    private void removeBelowAWatermark() {
        churn(eu, "map");
        eu.compaction().watermark("map", cluster.now().plusMillis(1));
    }

    private static void count(Replica replica, String map) {
        for (int key = 0; key < KEYS; key++) {
            replica.counterMap(map).increment(key);
            replica.counterMap(map).remove(key);
        }
    }

    private static void assertCompacted(String object, Replica... replicas) {
        for (Replica replica : replicas) {
            Invariants.check(replica);
            assertTrue(bytes(replica, object) < SMALL, () -> replica.name() + ": " + replica.explain(object));
            assertEquals(0, replica.stats().divergences());
        }
    }

    private static void assertAllRemovalsStay(String map, Replica... replicas) {
        for (Replica replica : replicas) {
            Invariants.check(replica);
            assertEquals(KEYS, dots(replica, map), replica.name());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @Test
    void resetCounts_areDroppedEverywhere_withoutAnEvent_andRemovedKeysStay() {
        churn(eu, "map");
        count(us, "counts");
        eu.mapOf("nested", ResettableCounter.type()).update("kept", ResettableCounter::increment);
        for (int key = 0; key < KEYS; key++) {
            eu.mapOf("nested", ResettableCounter.type()).update(key, ResettableCounter::increment);
            eu.mapOf("nested", ResettableCounter.type()).remove(key);
        }
        VersionVector made = eu.version().join(us.version());
        cluster.settle(eu, us, ship);

        assertAllRemovalsStay("map", eu, us, ship);
        List.of("counts", "nested").forEach(object -> assertCompacted(object, eu, us, ship));
        assertEquals(made, ship.version());
    }

    @Test
    void deletedCounter_isDroppedAfterTheRetention() {
        eu.counter("visits").increment(3);
        cluster.settle(eu, us, ship);
        us.counter("visits").delete();
        cluster.days(2, eu, us, ship);

        assertEquals(0, eu.stats().objects());
        assertEquals(0, ship.stats().objects());
    }

    @Test
    void counterMapThatNeverRests_isCompacted() {
        count(eu, "counts");
        for (int round = 0; round < 10; round++) {
            List.of(eu, us, ship)
                    .forEach(replica -> replica.counterMap("counts").increment("busy"));
            cluster.run(Duration.ofSeconds(10), 1, eu, us, ship);
        }
        assertCompacted("counts", eu, us, ship);
    }

    @Test
    void replicaWithoutPeers_compactsAtEachCall() {
        churn(eu, "map");
        count(eu, "counts");
        eu.compact();

        assertAllRemovalsStay("map", eu);
        assertCompacted("counts", eu);
    }

    @Test
    void switchedOff_dropsNothing_andHoldsNobodyUp() {
        Replica off = cluster.open(cluster.builder("off").autoCompaction(false));
        count(off, "counts");
        cluster.settle(eu, off);

        assertCompacted("counts", eu);
        assertTrue(dots(off, "counts") >= KEYS);
    }

    @Test
    void serverThatOnlyAnswers_compacts() {
        removeBelowAWatermark();
        for (int round = 0; round < 6; round++) {
            cluster.advance(Duration.ofMinutes(5));
            Talk.deliver(eu, us, eu.digest());
        }
        assertCompacted("map", eu, us);
    }

    @Test
    void silentReplica_holdsUpCountsForSevenDays_andItsOwnUntilItIsBack() {
        eu.map("map").put("order", "open");
        ship.counterMap("counts").increment("ship", 100);
        cluster.settle(eu, us, ship);
        ship.map("map").put("order", "late");
        ship.counterMap("counts").increment("ship");
        cluster.advance(Duration.ofSeconds(1));
        eu.map("map").remove("order");
        eu.counterMap("counts").remove("ship");
        churn(eu, "map");
        count(eu, "counts");

        cluster.days(6, eu, us);
        assertTrue(bytes(us, "counts") > KEYS);
        assertEquals(Set.of(ship.id()), us.compaction().waitsFor().keySet());
        cluster.days(24, eu, us);
        assertCompacted("counts", eu, us);
        assertTrue(dots(us, "map") >= KEYS);

        cluster.settle(eu, us, ship);
        for (Replica replica : List.of(eu, us, ship)) {
            assertEquals(Map.of(), replica.map("map").snapshot());
            assertEquals(1, replica.counterMap("counts").get("ship"));
            assertEquals(Map.of(), replica.compaction().waitsFor());
        }
        assertEquals(KEYS + 2, dots(us, "map"));
    }

    @Test
    void replicaThatOnlyReads_isWaitedFor_untilThePatienceEnds() {
        cluster.settle(eu, us, ship);
        removeBelowAWatermark();
        cluster.days(6, eu, us);
        assertTrue(dots(eu, "map") >= KEYS);

        cluster.days(2, eu, us);
        assertCompacted("map", eu, us);
    }

    @Test
    void pauseOfTheWholeCluster_leavesNobodyOut() {
        cluster.settle(eu, us, ship);
        removeBelowAWatermark();
        cluster.advance(Duration.ofDays(30));
        eu.compact();

        assertTrue(dots(eu, "map") >= KEYS);
    }

    @Test
    void retiredReplica_getsNoTotalBack_andRevivesNoKey_evenIfTheApplicationCompacts() {
        Replica ann = cluster.builder("ann").open();
        Replica bob = cluster.builder("bob").open();
        Replica gone = cluster.builder("gone").open();
        gone.counter("stock").increment(100);
        Talk.among(ann, bob, gone);
        gone.counter("stock").increment();
        gone.map("map").put("order", "late");
        cluster.advance(Duration.ofSeconds(1));
        ann.counter("stock").reset();
        ann.map("map").remove("order");
        ann.retire(gone.id());
        Talk.among(ann, bob);
        List<VersionVector> versions = List.of(ann.version(), bob.version());
        assertTrue(ann.compact(versions) && bob.compact(versions));

        Talk.among(ann, bob, gone);
        Talk.among(ann, bob, gone);
        for (Replica replica : List.of(ann, bob, gone)) {
            assertEquals(1, replica.counter("stock").value());
            assertEquals(Map.of(), replica.map("map").snapshot());
        }
    }

    @Test
    void retiredReplica_holdsUpNothingAfterThePatience() {
        ship.counterMap("map").increment("ship");
        cluster.settle(eu, us, ship);
        eu.retire(ship.id());
        eu.counterMap("map").remove("ship");
        count(eu, "map");
        churn(eu, "other");
        eu.compaction().watermark("other", cluster.now().plusMillis(1));
        cluster.days(8, eu, us);

        assertEquals(1, dots(us, "map"), "only its own count stays");
        assertCompacted("other", eu, us);
    }

    @Test
    void processesThatAreKilledBeforeTheyReport_doNotStopCompaction() {
        for (int day = 0; day < 12; day++) {
            Replica pod = cluster.builder("pod").open();
            eu.receive(pod.parts().capabilities());
            if (day == 1) {
                removeBelowAWatermark();
            }
            cluster.run(Duration.ofHours(1), 1, eu, us);
            eu.parts().succession().retireAbsent(pod.id());
            cluster.days(1, eu, us);
        }
        assertCompacted("map", eu, us);
    }

    @Test
    void identityThatWasHandedOver_isNotWaitedFor() {
        ship.counter("visits").increment();
        cluster.settle(eu, us, ship);
        ship.parts().succession().handOver(eu.id());
        Talk.exchange(ship, eu);
        removeBelowAWatermark();
        cluster.settle(eu, us);

        assertCompacted("map", eu, us);
    }

    private void passOnTheIdentityOfTheShip(Replica newcomer) {
        eu.counter("visits").increment();
        ship.counter("visits").increment();
        cluster.settle(eu, us, ship);
        ship.parts().succession().handOver(eu.id());
        Talk.exchange(ship, eu);
        assertTrue(eu.parts().succession().passOn(newcomer.id()));
    }

    private void assertCompactsWith(Replica newcomer) {
        removeBelowAWatermark();
        cluster.settle(eu, us, newcomer);
        assertCompacted("map", eu, us, newcomer);
    }

    @Test
    void identityGivenToANewcomerThatHasWritten_isNotWaitedFor() {
        Replica early = cluster.open("early");
        early.counter("visits").increment();
        passOnTheIdentityOfTheShip(early);

        assertCompactsWith(early);
    }

    @Test
    void identityGivenToANewcomerWithAStorage_isNotWaitedFor() {
        Replica stored = cluster.open(cluster.builder("stored").storage(new InMemoryStorage()));
        passOnTheIdentityOfTheShip(stored);

        assertCompactsWith(stored);
    }

    @Test
    void identityGivenToANewcomerWhosePeersHaveLeft_isNotWaitedFor() {
        Replica early = cluster.open("early");
        early.counter("visits").increment();
        passOnTheIdentityOfTheShip(early);
        for (Replica peer : List.of(eu, us)) {
            peer.parts().succession().leave(early.id());
            peer.deltasSince(early.version()).forEach(early::receive);
        }
        churn(early, "map");
        early.compaction().watermark("map", cluster.now().plusMillis(1));

        for (int tick = 0; tick < 12; tick++) {
            cluster.advance(Duration.ofMinutes(10));
            early.parts().tick();
        }

        assertCompacted("map", early);
    }

    @Test
    void identityGivenToANewcomerThatHasAdoptedAnother_isNotWaitedFor() {
        Replica heir = cluster.open("heir");
        passOnTheIdentityOfTheShip(heir);
        Replica job = cluster.open("job");
        job.counter("visits").increment();
        job.parts().succession().handOver(heir.id());
        Talk.exchange(job, heir);

        assertCompactsWith(heir);
    }

    @Test
    void identityGivenToANewcomerThatHasLeft_isNotWaitedFor() {
        Replica job = cluster.open("job");
        Replica heir = cluster.open("heir");
        heir.counter("visits").increment();
        passOnTheIdentityOfTheShip(job);
        job.parts().succession().leave(heir.id());
        Talk.exchange(job, heir);

        assertCompactsWith(heir);
    }

    @Test
    void identityThatAReplicaHasAfterItsHandover_isNotWaitedFor() {
        Replica next = cluster.open("next");
        passOnTheIdentityOfTheShip(next);
        eu.deltasSince(ship.version()).forEach(ship::receive);
        cluster.advance(Duration.ofMinutes(10));
        eu.receive(ship.compaction().report().orElseThrow());

        assertCompactsWith(next);
    }

    @Test
    void restoredBackup_revivesNothing_andLosesNoWrite() {
        InMemoryStorage disk = new InMemoryStorage();
        Replica stored = cluster.open(cluster.builder("stored").storage(disk));
        stored.map("map").put("old", "v");
        stored.counterMap("counts").increment("k", 100);
        cluster.settle(eu, stored);
        InMemoryStorage backup = SimulatedSite.copy(disk);
        eu.map("map").remove("old");
        eu.compaction().watermark("map", cluster.now().plusMillis(1));
        eu.counterMap("counts").remove("k");
        cluster.days(2, eu, stored);
        assertEquals(0, bytes(eu, "map") + bytes(eu, "counts"));
        stored.close();

        Replica restored = cluster.open(cluster.builder("stored").storage(new EarlierStorage(backup)));
        restored.map("map").put("new", "v");
        restored.counterMap("counts").increment("k");
        cluster.settle(eu, restored);
        for (Replica replica : List.of(eu, restored)) {
            assertEquals(Map.of("new", "v"), replica.map("map").snapshot());
            assertEquals(1, replica.counterMap("counts").get("k"));
        }
    }

    private Replica copyOf(InMemoryStorage disk) {
        InMemoryStorage files = SimulatedSite.copy(disk);
        return cluster.open(cluster.builder("copy").storage(new Storage() {
            @Override
            public boolean isCopy() {
                return true;
            }

            @Override
            public Optional<byte[]> loadSnapshot() {
                return files.loadSnapshot();
            }

            @Override
            public List<byte[]> loadRecords() {
                return files.loadRecords();
            }

            @Override
            public void append(byte[] record) {
                files.append(record);
            }

            @Override
            public void replaceBy(byte[] snapshot) {
                files.replaceBy(snapshot);
            }

            @Override
            public void close() {
                files.close();
            }
        }));
    }

    @Test
    void restoredDirectory_retiresItsOldIdentity_whichCanStillReturn() {
        InMemoryStorage disk = new InMemoryStorage();
        Replica stored = cluster.open(cluster.builder("stored").storage(disk));
        ReplicaId old = stored.id();
        stored.boundedCounter("stock").increment(5);
        cluster.settle(eu, stored);
        Replica restored = copyOf(disk);
        cluster.run(Duration.ofMinutes(10), 9, eu, restored);
        assertEquals(0, eu.version().get(old));
        removeBelowAWatermark();
        cluster.days(8, eu, restored);
        assertEquals(Map.of(), eu.compaction().waitsFor());
        assertCompacted("map", eu, restored);

        cluster.settle(eu, stored);
        stored.boundedCounter("stock").decrement(2);
        cluster.settle(eu, stored);
        assertEquals(old, stored.id());
        assertEquals(3, eu.boundedCounter("stock").value());
    }

    @Test
    void clonedDirectory_leavesItsRunningOriginalAlone() {
        InMemoryStorage disk = new InMemoryStorage();
        Replica stored = cluster.open(cluster.builder("stored").storage(disk));
        stored.counter("visits").increment();
        cluster.settle(eu, stored);
        Replica clone = copyOf(disk);
        cluster.run(Duration.ofMinutes(1), 180, eu, stored, clone);
        assertEquals(1, clone.version().get(stored.id()));
    }

    @Test
    void resetCount_stays_untilItsOwnReplicaHasConfirmedTheReset() {
        ship.counter("owed").increment(500);
        cluster.settle(eu, us, ship);
        ship.counter("owed").increment();
        eu.counter("owed").reset();
        eu.parts().succession().retireAbsent(ship.id());
        cluster.days(30, eu, us);

        /* it reports once, and is cut off again before it has the reset */
        eu.receive(ship.parts().capabilities());
        ship.compaction().report().ifPresent(eu::receive);
        cluster.days(30, eu, us);
        cluster.settle(eu, us, ship);

        assertEquals(1, us.counter("owed").value());
        assertEquals(0, eu.stats().divergences() + ship.stats().divergences());
    }

    // --- writes with a time of their own

    @Test
    void lateWrite_losesAgainstARemoval_whoeverMadeItAndWithWhateverTime() {
        Instant start = cluster.now();
        cluster.advance(Duration.ofSeconds(10));
        eu.update(tx -> tx.map("plain").put("bus", "depot", start));
        eu.mapOf("nested", LastWriterWinsMap.<String, String>type()).update("a", map -> map.put("bus", "depot", start));
        us.map("timed").remove("bus", start.plusSeconds(2));
        cluster.settle(eu, us, ship);
        us.map("plain").remove("bus");
        us.mapOf("nested", LastWriterWinsMap.<String, String>type()).update("a", map -> map.remove("bus"));
        cluster.days(2, eu, us, ship);

        Instant late = start.plusSeconds(1);
        for (String map : List.of("plain", "timed")) {
            ship.map(map).put("bus", "late", late);
            ship.map(map).put("tram", "late", late);
            assertEquals(Map.of("tram", "late"), ship.map(map).snapshot());
        }
        var nested = ship.mapOf("nested", LastWriterWinsMap.<String, String>type());
        nested.update("a", map -> map.put("bus", "late", late));
        assertEquals(Optional.of(0), nested.read("a", LastWriterWinsMap::size));
    }

    @Test
    void watermark_dropsTheEarlierRemovals_atAllReplicas() {
        Instant start = cluster.now();
        cluster.advance(Duration.ofHours(1));
        for (int key = 0; key < KEYS; key++) {
            eu.map("places/bus").remove(key, start);
        }
        eu.map("places/bus").remove("recent", start.plusSeconds(60));
        cluster.settle(eu, us, ship);
        assertTrue(bytes(us, "places/bus") > KEYS);

        ship.compaction().watermark("places/", start.plusSeconds(30));
        ship.compaction().watermark("places/", start);
        cluster.settle(eu, us, ship);
        assertCompacted("places/bus", eu, us, ship);
        us.map("places/bus").put("recent", "late", start.plusSeconds(40));
        assertFalse(us.map("places/bus").containsKey("recent"));
        assertThrows(IllegalArgumentException.class, () -> us.map("places/bus").put(1, "too late", start));
    }

    @Test
    void firstLateWrite_losesAgainstEveryRemoval() {
        Instant start = cluster.now();
        cluster.advance(Duration.ofSeconds(10));
        eu.map("quiet").remove("bus");
        eu.mapOf("nested", LastWriterWinsMap.<String, String>type()).update("a", map -> map.remove("bus"));
        churn(eu, "busy");
        cluster.days(30, eu, us, ship);
        Replica fresh = cluster.open("fresh");
        cluster.settle(eu, us, ship, fresh);

        fresh.map("quiet").put("bus", "late", start);
        fresh.map("quiet").put("tram", "late", start);
        fresh.map("busy").put(0, "late", start);
        fresh.mapOf("nested", LastWriterWinsMap.<String, String>type())
                .update("a", map -> map.put("bus", "late", start));
        cluster.settle(eu, us, ship, fresh);
        for (Replica replica : List.of(eu, us, ship, fresh)) {
            assertEquals(Map.of("tram", "late"), replica.map("quiet").snapshot());
            assertEquals(Map.of(), replica.map("busy").snapshot());
            assertEquals(
                    Optional.of(0),
                    replica.mapOf("nested", LastWriterWinsMap.type()).read("a", LastWriterWinsMap::size));
            assertEquals(0, replica.stats().divergences());
        }
    }

    // --- groups and portions

    @Test
    void groupsOfTransactions_areFewerThanTheObjects_andStillReachANewcomerTogether() {
        int accounts = 12;
        for (int from = 0; from < accounts; from++) {
            for (int to = 0; to < from; to++) {
                List<String> names = List.of("account" + from, "account" + to);
                eu.update(tx -> {
                    tx.counter(names.get(0)).decrement();
                    tx.counter(names.get(1)).increment();
                });
            }
        }
        cluster.settle(eu, us);
        assertEquals(accounts - 1, eu.stats().linkedGroups());

        for (byte[] message : Talk.answer(eu, ship)) {
            ship.receive(message);
            assertEquals(
                    0,
                    ship.names().stream()
                            .mapToLong(name -> ship.counter(name).value())
                            .sum());
        }
        assertEquals(accounts, ship.names().size());
    }

    @Test
    void largeMap_isCompactedInPortions_alsoInsideAnother() {
        int keys = 20_000;
        var outer = eu.mapOf("outer", LastWriterWinsMap.<Integer, String>type());
        outer.update("inner", map -> {
            for (int key = 0; key < keys; key++) {
                map.remove(key);
            }
        });
        long whole = bytes(eu, "outer");
        cluster.advance(Duration.ofHours(1));
        eu.compaction().watermark("outer", cluster.now());

        eu.digest();
        assertTrue(bytes(eu, "outer") < whole / 2 && bytes(eu, "outer") > whole / 10);
        eu.digest();
        assertEquals(1, dots(eu, "outer"));
    }

    @Test
    void patience_mustBePositive() {
        assertThrows(IllegalArgumentException.class, () -> Replica.builder("eu").compactionPatience(Duration.ZERO));
    }
}
