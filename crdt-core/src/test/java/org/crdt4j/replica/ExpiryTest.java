// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leases run out without a call on the map, and what has expired stays away. */
final class ExpiryTest {

    private static final Duration LEASE = Duration.ofSeconds(30);

    private long nanos;
    private long downMillis;
    private final Replica eu = builder(1).open();
    private final Replica us = builder(2).open();

    private ReplicaBuilder builder(long id) {
        return Replica.builder("site-" + id)
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochMilli(1_000_000 + downMillis + nanos / 1_000_000))
                .ticker(() -> nanos);
    }

    private void pass(Duration time, Replica... replicas) {
        nanos += time.toNanos();
        List.of(replicas).forEach(each -> each.parts().tick());
    }

    private static ReplicatedExpiringMap<String, String> online(Replica replica) {
        return replica.expiringMap("online");
    }

    private static ReplicatedMapOf<String, ExpiringMap<String, String>, ?> rooms(Replica replica) {
        return replica.mapOf("rooms", ExpiringMap.<String, String>type());
    }

    @Test
    void listenersHearOfTheExpiryOnce_onTime() {
        List<Set<String>> gone = new ArrayList<>();
        online(eu).put("ann", "here", LEASE);
        Talk.exchange(eu, us);
        online(us).onChange(event -> gone.add(event.change().removed().keySet()));
        pass(LEASE.minusNanos(1), us);
        assertEquals(List.of(), gone);
        pass(Duration.ofNanos(1), us);
        assertEquals(List.of(Set.of("ann")), gone);
        assertEquals(0, us.stats().localEvents(), "the removal is left to the author");
        pass(Duration.ofSeconds(2), us);
        assertEquals(1, us.stats().localEvents());
        Talk.among(eu, us);
        assertEquals(List.of(Set.of("ann")), gone);
        assertEquals(Set.of(), eu.names());
    }

    @Test
    void oldExport_givesNoNewLease(@TempDir Path directory) {
        online(eu).put("ann", "here", LEASE);
        online(eu).put("bob", "here", Duration.ofMinutes(20));
        rooms(eu).update("hall", room -> room.put("ann", "here", LEASE));
        eu.exportTo(directory.resolve("eu"));
        pass(Duration.ofMinutes(11));

        us.importFrom(directory.resolve("eu"));
        assertEquals(Map.of("bob", "here"), online(us).snapshot());
        pass(Duration.ofSeconds(2), us);
        assertEquals(Optional.of(0), rooms(us).read("hall", ExpiringMap::size));
        us.importFrom(directory.resolve("eu"));
        pass(Duration.ofMinutes(10).minusMillis(2_001), us); // the minute of maxSkew is added
        assertEquals(Map.of("bob", "here"), online(us).snapshot());
        pass(Duration.ofMillis(1), us);
        assertEquals(Map.of(), online(us).snapshot());
    }

    @Test
    void import_leavesTheLeasesOfOtherEntriesAlone(@TempDir Path directory) {
        online(eu).put("ann", "here", LEASE);
        rooms(eu).update("hall", room -> room.put("ann", "here", LEASE));
        downMillis += Duration.ofHours(1).toMillis(); // as if the clock of the writer were behind
        Talk.exchange(eu, us);
        online(eu).put("bob", "here", LEASE);
        eu.exportTo(directory.resolve("eu"));

        us.importFrom(directory.resolve("eu"));
        pass(LEASE.minusMillis(1), us);
        assertEquals(Set.of("ann", "bob"), online(us).snapshot().keySet());
        assertEquals(Optional.of(1), rooms(us).read("hall", ExpiringMap::size));
    }

    @Test
    void listeners_hearAnExpiryOnce_alsoIfTheAuthorRemovesTheEntryFirst() {
        List<String> goneInEu = new ArrayList<>();
        List<String> goneInUs = new ArrayList<>();
        online(eu).onChange(event -> goneInEu.addAll(event.change().removed().keySet()));
        online(us).onChange(event -> goneInUs.addAll(event.change().removed().keySet()));
        online(eu).put("ann", "here", LEASE);
        online(eu).put("bob", "here", LEASE);
        pass(Duration.ofSeconds(1));
        Talk.exchange(eu, us);
        pass(LEASE.minusSeconds(1), eu, us);
        online(eu).put("bob", "back", LEASE);
        Talk.exchange(eu, us);
        online(eu).expire();
        online(us).expire();
        online(us).expire();
        assertEquals(1, Collections.frequency(goneInEu, "ann"));
        assertEquals(1, Collections.frequency(goneInUs, "ann"), "removed by the author before it expired here");
        assertEquals(Set.of("bob"), online(us).snapshot().keySet());
    }

    @Test
    void listener_hearsAllKeysThatExpireAtOnce() {
        Set<String> gone = new HashSet<>();
        online(eu).onChange(event -> gone.addAll(event.change().removed().keySet()));
        for (int seat = 0; seat < 1_000; seat++) {
            online(eu).put("seat-" + seat, "held", LEASE);
        }
        pass(LEASE);
        eu.counter("other").increment();
        online(eu).expire();
        assertEquals(1_000, gone.size());
    }

    @Test
    void expiredEntry_doesNotReachANewcomer() {
        online(eu).put("ann", "here", LEASE);
        rooms(eu).update("lobby", room -> room.put("ann", "here", LEASE));
        Replica asia = builder(3).open();
        Talk.exchange(eu, us);
        Talk.exchange(eu, asia);
        pass(LEASE, us, asia);

        Replica byDeltas = builder(4).open();
        Talk.exchange(us, byDeltas);
        Replica byPull = builder(5).open();
        Talk.answer(asia, byPull).forEach(byPull::receive);
        for (Replica fresh : List.of(byDeltas, byPull)) {
            assertEquals(Map.of(), online(fresh).snapshot());
            assertEquals(Map.of("lobby", Map.of()), rooms(fresh).snapshot());
        }
    }

    @Test
    void expiredEntry_staysAwayAfterARestart() {
        Storage storage = new InMemoryStorage();
        online(eu).put("ann", "here", LEASE);
        try (Replica stored = builder(3).storage(storage).open()) {
            Talk.exchange(eu, stored);
            pass(LEASE, stored);
        }
        try (Replica again = builder(3).storage(storage).open()) {
            assertEquals(Map.of(), online(again).snapshot());
        }
    }

    @Test
    void leasesGoOnWhileTheReplicaIsDown() {
        Storage storage = new InMemoryStorage();
        online(eu).put("peer", "here", LEASE);
        try (Replica stored = builder(3).storage(storage).open()) {
            Talk.exchange(eu, stored);
            online(stored).put("short", "here", LEASE);
            online(stored).put("long", "here", LEASE.multipliedBy(2));
            rooms(stored).update("lobby", room -> room.put("short", "here", LEASE));
        }
        downMillis = 40_000;
        try (Replica again = builder(3).storage(storage).open()) {
            again.parts().tick();
            assertEquals(Set.of("long", "peer"), online(again).snapshot().keySet(), "a peer's clock may be behind");
            assertEquals(Map.of("lobby", Map.of()), rooms(again).snapshot());
            pass(Duration.ofSeconds(20), again);
            assertEquals(Set.of("peer"), online(again).snapshot().keySet());
        }
    }

    @Test
    void renewalThatWasCutOff_survivesTheRemoval() {
        online(eu).put("ann", "here", LEASE);
        rooms(eu).update("lobby", room -> room.put("ann", "here", LEASE));
        Talk.exchange(eu, us);
        pass(Duration.ofSeconds(20), eu, us);
        assertTrue(online(eu).renew("ann"));
        rooms(eu).update("lobby", room -> room.renew("ann"));
        pass(Duration.ofSeconds(20), eu, us);
        assertTrue(online(us).isEmpty());
        assertEquals(Map.of("lobby", Map.of()), rooms(us).snapshot());
        Talk.among(eu, us);
        assertEquals(Optional.of("here"), online(us).get("ann"));
        assertEquals(Map.of("lobby", Map.of("ann", "here")), rooms(us).snapshot());
    }

    @Test
    void entriesTwoLevelsDown_expireAndAreReported() {
        var type = ObservedRemoveMap.of(ExpiringMap.<String, String>type());
        var houses = eu.mapOf("houses", type);
        houses.update("villa", house -> house.update("hall", room -> room.put("ann", "here", LEASE)));
        houses.update("villa", house -> house.update("hall", room -> room.put("bob", "here", LEASE.plus(LEASE))));
        Talk.exchange(eu, us);
        List<Object> heard = new ArrayList<>();
        houses.onChange(heard::add);
        nanos += LEASE.toNanos();
        Talk.pushes(eu, each -> each.parts().tick()).forEach(us::receive);
        assertEquals(Map.of("villa", Map.of("hall", Map.of("bob", "here"))), houses.snapshot());
        assertEquals(houses.snapshot(), us.mapOf("houses", type).snapshot());
        assertEquals(1, heard.size());
        Invariants.check(eu);
    }

    @Test
    void nestedExpiry_doesNotKeepARemovedKeyAlive() {
        rooms(eu).update("lobby", room -> room.put("ann", "here", LEASE));
        Talk.exchange(eu, us);
        rooms(us).remove("lobby");
        pass(LEASE, eu);
        Talk.among(eu, us);
        assertFalse(rooms(eu).containsKey("lobby"));
    }

    @Test
    void ofManyReplicas_fewRemoveTheEntryOfADeadAuthor() {
        List<Replica> all =
                IntStream.range(10, 70).mapToObj(id -> builder(id).open()).toList();
        byte[] put = Talk.push(eu, replica -> online(replica).put("ann", "here", LEASE));
        all.forEach(replica -> replica.receive(put));
        nanos += LEASE.toNanos();
        for (int tick = 0; tick <= 20; tick++, nanos += 100_000_000) {
            List<byte[]> pushes = new ArrayList<>();
            all.forEach(replica ->
                    pushes.addAll(Talk.pushes(replica, each -> each.parts().tick())));
            all.forEach(replica -> pushes.forEach(replica::receive));
        }
        long removals =
                all.stream().mapToLong(replica -> replica.stats().localEvents()).sum();
        assertTrue(removals >= 1 && removals <= 4, removals + " removals");
    }

    @Test
    void churn_leavesNothingBehind() {
        for (int number = 0; number < 3_000; number++) {
            online(eu).put("user " + number, "here", LEASE);
            pass(Duration.ofSeconds(1), eu);
        }
        assertEquals(29, online(eu).size());
        int bytes = 0;
        for (var messages = eu.messagesSince(VersionVector.empty()); messages.hasNext(); ) {
            bytes += messages.next().length;
        }
        assertTrue(bytes < 29 * 50, bytes + " bytes");
    }

    @Test
    void replicaThatOnlyFoldsMessages_makesNoEvent() {
        Talk.pushes(eu, replica -> online(replica).put("ann", "here", LEASE)).forEach(us::receive);
        nanos += LEASE.multipliedBy(2).toNanos();
        us.digest();
        us.messagesSince(VersionVector.empty());
        assertTrue(online(us).isEmpty());
        assertEquals(eu.version(), us.version());
    }

    @Test
    void tickOfAClosedReplica_doesNothing() {
        online(eu).put("ann", "here", LEASE);
        eu.close();
        VersionVector before = eu.version();
        pass(LEASE, eu);
        assertEquals(before, eu.version());
        assertEquals(0, online(eu).size());
    }
}
