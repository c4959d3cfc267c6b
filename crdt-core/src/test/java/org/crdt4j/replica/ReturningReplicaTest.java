// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.counter.ResettableCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A retired replica, its export or a backup returns long after the others have stopped waiting for it. */
final class ReturningReplicaTest {

    private final CompactingCluster cluster = new CompactingCluster();
    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica eu = cluster.open("eu");
    private Replica us = cluster.open(cluster.builder("us").storage(disk));
    private final Replica ship = cluster.open("ship");

    private static void count(Replica replica, long amount) {
        replica.counter("counter").increment(amount);
        replica.counterMap("counts").increment("key", amount);
        replica.mapOf("nested", ResettableCounter.type()).update("key", counter -> counter.increment(amount));
    }

    private static void reset(Replica replica) {
        replica.counter("counter").delete();
        replica.counterMap("counts").remove("key");
        replica.mapOf("nested", ResettableCounter.type()).remove("key");
    }

    private static void assertCounts(long expected, Replica... replicas) {
        for (Replica replica : replicas) {
            Invariants.check(replica);
            assertEquals(
                    List.of(expected, expected, expected),
                    List.of(
                            replica.counter("counter").value(),
                            replica.counterMap("counts").get("key"),
                            replica.mapOf("nested", ResettableCounter.type())
                                    .read("key", ResettableCounter::value)
                                    .orElse(0L)),
                    replica.name());
        }
    }

    private void retireShip(boolean byOperator, Consumer<Replica> meanwhile) {
        cluster.advance(Duration.ofHours(1));
        if (byOperator) {
            eu.retire(ship.id());
        } else {
            eu.parts().succession().retireAbsent(ship.id());
        }
        meanwhile.accept(eu);
        cluster.days(30, eu, us);
    }

    private void shipCountsBeforeAndDuringAReset(boolean byOperator) {
        count(ship, 100);
        cluster.settle(eu, us, ship);
        count(ship, 1);
        retireShip(byOperator, ReturningReplicaTest::reset);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void totalThatWasReset_staysAway(boolean byOperator) {
        shipCountsBeforeAndDuringAReset(byOperator);
        cluster.settle(eu, us, ship);

        assertCounts(1, eu, us, ship);
        assertEquals(0, eu.stats().divergences() + ship.stats().divergences());
    }

    @Test
    void totalThatWasReset_staysAway_atARestartedReplicaAndANewOne() {
        shipCountsBeforeAndDuringAReset(false);
        us.close();
        us = cluster.open(cluster.builder("us").storage(disk));
        Replica fresh = cluster.open("fresh");
        cluster.days(2, eu, us, fresh);
        cluster.settle(ship, us);
        cluster.settle(fresh, ship);

        assertCounts(1, us, fresh, ship);
    }

    @Test
    void totalThatWasReset_staysAway_ifAnotherChangeArrivesFirst() {
        shipCountsBeforeAndDuringAReset(false);
        eu.receive(Talk.push(ship, replica -> replica.set("ports").add("Cork")));
        eu.receive(ship.parts().capabilities());
        cluster.days(1, eu, us);
        cluster.settle(eu, us, ship);

        assertCounts(1, eu, us, ship);
    }

    @Test
    void totalThatWasReset_staysAway_ifOnlyAnExportReturns(@TempDir Path directory) {
        shipCountsBeforeAndDuringAReset(true);
        ship.exportTo(directory.resolve("ship"));
        us.importFrom(directory.resolve("ship"));
        cluster.settle(eu, us);

        assertCounts(1, eu, us);
    }

    @Test
    void totalThatWasReset_doesNotCountTwice_ifOneReplicaHasDroppedIt() {
        shipCountsBeforeAndDuringAReset(true);
        us.compact(List.of(eu.version(), us.version()));
        Talk.among(ship, eu);
        cluster.settle(eu, us, ship);

        assertCounts(1, eu, us, ship);
    }

    @Test
    void count_doesNotCountTwice_ifTwoPairsRepairADroppedResetAtOnce() {
        Replica fresh = cluster.open("fresh");
        Replica other = cluster.open("other");
        count(ship, 100);
        cluster.settle(eu, us, ship);
        List<byte[]> late = Talk.pushes(ship, replica -> count(replica, 1));
        retireShip(false, ReturningReplicaTest::reset);
        cluster.settle(eu, us, fresh, other);
        List.of(us, other).forEach(replica -> replica.compact(List.of(replica.version())));
        List.of(eu, us, fresh, other).forEach(replica -> replica.receiveAll(late));

        Talk.among(eu, us);
        Talk.among(fresh, other);
        assertCounts(1, eu, us, fresh, other);
        cluster.settle(eu, us, fresh, other, ship);

        assertCounts(1, eu, us, fresh, other, ship);
    }

    @Test
    void resetCounts_areDropped_whenTheirReplicaIsBack() {
        count(ship, 100);
        cluster.settle(eu, us, ship);
        retireShip(false, ReturningReplicaTest::reset);
        cluster.run(Duration.ofMinutes(30), 8, eu, us, ship);

        for (String name : List.of("counter", "counts", "nested")) {
            assertEquals(Optional.empty(), us.explain(name));
        }
    }

    @Test
    void totalThatWasReset_staysAway_howeverLongItsReplicaIsGone() {
        shipCountsBeforeAndDuringAReset(true);
        cluster.run(Duration.ofDays(30), 40, eu, us);
        cluster.settle(eu, us, ship);

        assertCounts(1, eu, us, ship);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void olderPut_losesAgainstARemoval_andOtherWritesStay(boolean byOperator) {
        eu.map("map").put("changed", "old");
        eu.map("map").put("untouched", "old");
        ship.counter("visits").increment();
        cluster.settle(eu, us, ship);
        ship.map("map").put("changed", "at sea");
        ship.map("map").put("new", "at sea");
        retireShip(byOperator, replica -> replica.map("map").clear());
        cluster.settle(eu, us, ship);

        for (Replica replica : List.of(eu, us, ship)) {
            assertEquals(Map.of("new", "at sea"), replica.map("map").snapshot());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @Test
    void oldBackupAndOldExport_bringNothingBack_whenNoTraceIsLeft(@TempDir Path directory) {
        count(us, 100);
        us.map("map").put("old", "v");
        us.set("set").add("old");
        cluster.settle(eu, us);
        InMemoryStorage backup = SimulatedSite.copy(disk);
        us.exportTo(directory.resolve("us"));
        reset(eu);
        eu.map("map").delete();
        eu.set("set").remove("old");
        cluster.days(2, eu, us);
        eu.retire(us.id());
        cluster.days(30, eu);
        assertEquals(Set.of(), eu.names());

        eu.importFrom(directory.resolve("us"));
        assertEquals(Set.of(), eu.names());
        Replica restored = cluster.open(cluster.builder("restored").storage(new EarlierStorage(backup)));
        count(restored, 1);
        cluster.settle(eu, restored);
        assertCounts(1, eu, restored);
        assertEquals(Set.of("counter", "counts", "nested"), restored.names());
    }
}
