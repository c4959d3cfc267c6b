// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.map.ExpiringMap;
import org.junit.jupiter.api.Test;

/** A replica that gets an entry late continues its lease. */
final class LeaseAgesTest {

    private static final Duration LEASE = Duration.ofHours(10);
    private static final Duration HOUR = Duration.ofHours(1);

    private long nanos;
    private long replicas;
    private int tickerReadings;

    private Replica open(Duration clockError) {
        return Replica.builder("pod")
                .id(ReplicaId.of(++replicas))
                .time(() ->
                        Instant.parse("2030-01-01T00:00:00Z").plusNanos(nanos).plus(clockError))
                .ticker(() -> {
                    tickerReadings++;
                    return nanos;
                })
                .open();
    }

    private void pass(Duration time, Replica replica) {
        nanos += time.toNanos();
        replica.expire();
    }

    private static void put(Replica replica, String key) {
        replica.expiringMap("sessions").put(key, "in", LEASE);
        replica.mapOf("rooms", ExpiringMap.<String, String>type()).update("hall", room -> room.put(key, "in", LEASE));
    }

    private static void assertKeys(Replica replica, String... keys) {
        assertEquals(
                Set.of(keys),
                new TreeSet<>(replica.expiringMap("sessions").snapshot().keySet()));
        assertEquals(
                Set.of(keys),
                replica.mapOf("rooms", ExpiringMap.<String, String>type())
                        .read("hall", room -> room.value().keySet())
                        .orElseThrow());
        Invariants.check(replica);
    }

    private Replica replace(Replica old, Duration clockError, boolean byPull) {
        Replica next = open(clockError);
        (byPull ? Talk.answer(old, next) : old.deltasSince(next.version())).forEach(next::receive);
        old.close();
        next.expire();
        return next;
    }

    @Test
    void lease_endsOnTime_howeverOftenTheReplicaIsReplaced() {
        Replica running = open(Duration.ZERO);
        put(running, "ann");
        pass(HOUR, running);
        put(running, "bob");
        for (int step = 0; step < 8 * 6; step++) {
            pass(Duration.ofMinutes(10), running);
            running = replace(running, Duration.ZERO, step % 2 == 0);
        }
        pass(HOUR.minusMillis(1), running);
        assertKeys(running, "ann", "bob");
        pass(Duration.ofMillis(1), running);
        assertKeys(running, "bob");
        pass(HOUR, running);
        assertKeys(running);
    }

    @Test
    void writeThatIsOnItsWay_causesNoVisitOfOtherMaps_butALateOneDoes() {
        int maps = 200; // a visit reads the ticker for each
        try (Replica writer = open(Duration.ZERO);
                Replica peer = open(Duration.ZERO)) {
            for (int map = 0; map < maps; map++) {
                writer.expiringMap("tokens/" + map).put("token", "revoked", LEASE);
            }
            Talk.answer(writer, peer).forEach(peer::receive);
            tick(writer, 20);

            put(writer, "ann");
            nanos += 5_000_000;
            int young = readingsOfAnAnswer(writer, peer);
            tick(writer, 20);
            int late = readingsOfAnAnswer(writer, peer);
            assertTrue(young < maps && late >= maps, young + " and " + late + " readings");
        }
    }

    @Test
    void writeThatIsASecondOld_continuesItsLease_althoughItsReplicaTicks() {
        try (Replica writer = open(Duration.ZERO);
                Replica peer = open(Duration.ZERO)) {
            put(writer, "ann");
            Talk.answer(writer, peer).forEach(peer::receive);
            tick(writer, 5);
            put(writer, "bob");
            tick(writer, 10);
            Talk.answer(writer, peer).forEach(peer::receive);

            pass(LEASE.minusMillis(1_001), peer);
            assertKeys(peer, "bob");
            pass(Duration.ofMillis(1), peer);
            assertKeys(peer);
        }
    }

    private void tick(Replica replica, int times) {
        for (int tick = 0; tick < times; tick++) {
            nanos += 100_000_000;
            replica.parts().tick();
        }
    }

    private int readingsOfAnAnswer(Replica writer, Replica peer) {
        int before = tickerReadings;
        Talk.answer(writer, peer);
        return tickerReadings - before;
    }

    @Test
    void clockOfTheNewReplica_doesNotMatter() {
        Replica first = open(Duration.ZERO);
        put(first, "ann");
        pass(HOUR, first);
        Replica ahead = replace(first, Duration.ofDays(3), true);
        pass(LEASE.minus(HOUR).minusMillis(1), ahead);
        assertKeys(ahead, "ann");
        pass(Duration.ofMillis(1), ahead);
        assertKeys(ahead);
    }

    @Test
    void renewal_getsAWholeLease_besideTheAgeOfAnEarlierWrite() {
        Replica author = open(Duration.ZERO);
        put(author, "ann");
        put(author, "bob");
        pass(HOUR.multipliedBy(9), author);
        Replica late = open(Duration.ZERO);
        Talk.exchange(author, late);
        put(author, "ann");
        Talk.exchange(author, late);
        pass(LEASE.minusMillis(1), late);
        assertKeys(late, "ann");
    }

    @Test
    void peersThatAreUpToDate_causeNoEvents() {
        Replica one = open(Duration.ZERO);
        Replica other = open(Duration.ZERO);
        put(one, "ann");
        Talk.exchange(one, other);
        pass(HOUR, one);
        put(one, "bob");
        one.counter("visits").increment();
        long events = one.stats().localEvents();
        Talk.among(one, other);
        assertEquals(events, one.stats().localEvents());
        assertEquals(0, other.stats().localEvents());
    }

    @Test
    void entriesOfADeletedMap_causeNoEvents() {
        Replica one = open(Duration.ZERO);
        Replica other = open(Duration.ZERO);
        one.expiringMap("sessions").put("ann", "in", LEASE);
        one.expiringMap("sessions").delete();
        one.expiringMap("sessions").remove("bob");
        pass(HOUR, one);
        long events = one.stats().localEvents();
        Talk.among(one, other);
        assertEquals(events, one.stats().localEvents());
    }

    @Test
    void transactionOnTheMap_doesNotBeginOtherLeasesAgain() {
        Replica replica = open(Duration.ZERO);
        put(replica, "ann");
        pass(LEASE.minus(HOUR), replica);
        replica.update(tx -> {
            tx.expiringMap("sessions").put("bob", "in", LEASE);
            tx.mapOf("rooms", ExpiringMap.<String, String>type()).update("hall", room -> room.put("bob", "in", LEASE));
        });
        pass(HOUR, replica);
        assertKeys(replica, "bob");
    }
}
