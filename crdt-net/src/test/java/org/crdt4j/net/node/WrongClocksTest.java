// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.causality.ClockWitness;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.net.threads.Threads;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node whose clock is far from those of its peers erases nothing for them, and all others do their upkeep. */
@Tag("slow")
final class WrongClocksTest extends LiveNodes {
    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(1));
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
    private static final Set<String> ALL_DATA = Set.of("post", "driver", "pending", "paid", "open order");

    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final Map<String, Duration> errors = new ConcurrentHashMap<>();
    private final List<String> names = new ArrayList<>();
    private volatile Duration elapsed = Duration.ZERO;

    @Override
    Transport newTransport() {
        return network.transport();
    }

    @Override
    ThreadFactory newThreads(String prefix) {
        return Threads.platform(prefix);
    }

    private Replica replica(String name) {
        return Replica.builder(name)
                .time((InstantSource) () -> START.plus(elapsed).plus(errors.getOrDefault(name, Duration.ZERO)))
                .ticker(() -> elapsed.toNanos())
                .open();
    }

    private GossipNode node(Replica replica, GossipNode... seeds) {
        names.add(replica.name());
        return start(
                builder(Participant.of(replica)).transport(network.transport()).timers(PATIENT), seeds);
    }

    private GossipNode node(String name, GossipNode... seeds) {
        return node(replica(name), seeds);
    }

    private static Feed<String> feed(Replica replica) {
        return Feed.of(replica, "feed", LATENESS, DAY);
    }

    private static LatestValues<String> drivers(Replica replica) {
        return LatestValues.of(replica, "drivers", LATENESS, DAY);
    }

    private static Cases<String> cases(Replica replica) {
        return Cases.of(replica, "cases", LATENESS, DAY);
    }

    private static Stock stock(Replica replica) {
        return Stock.of(replica, "stock", LATENESS, DAY);
    }

    private static void record(Replica replica) {
        feed(replica).post("post", "", START);
        drivers(replica).put("driver", "", START);
        cases(replica).open("pending", "", Set.of("bank"), START);
        cases(replica).open("paid", "", Set.of("bank"), START);
        cases(replica).confirm("paid", "bank", START);
        cases(replica).upkeep((key, payment) -> {});
        stock(replica).order("tea", "order", 1, START);
    }

    /** Returns what a replica still has as it was recorded. */
    private static Set<String> data(Replica replica) {
        List<String> data = new ArrayList<>();
        replica.plainValue("feed").ifPresent(any -> data.add("post"));
        replica.plainValue("drivers").ifPresent(any -> data.add("driver"));
        cases(replica).get("paid").ifPresent(any -> data.add("paid"));
        cases(replica).get("pending").filter(it -> it.rejectedBy().isEmpty()).ifPresent(any -> data.add("pending"));
        stock(replica).unsettled(Instant.EPOCH, "", 1).forEach(any -> data.add("open order"));
        return Set.copyOf(data);
    }

    private static void dropOld(Replica replica) {
        feed(replica).upkeep();
        drivers(replica).upkeep();
        cases(replica).upkeep((key, payment) -> {});
    }

    private void upkeep(GossipNode node) {
        Instant complete = node.completeAsOf(names, TIMEOUT);
        assertEquals(node.replica().parts().wallTime(), complete);
        cases(node.replica()).rejectOverdue(DAY, complete);
        stock(node.replica()).upkeep(complete, (key, order) -> {});
        dropOld(node.replica());
    }

    @Test
    void fastOneOfTwoNodes_holdsBack_untilItsClockIsRight() {
        errors.put("fast", YEAR);
        GossipNode right = node("right");
        record(right.replica());
        GossipNode fast = node("fast", right);
        try (CapturedLog log = new CapturedLog()) {
            upkeep(fast);
            upkeep(fast);
            assertEquals(1, log.with("fast: the clock", "PT8760H ahead").size(), log::toString);
        }
        assertEquals(ALL_DATA, data(fast.replica()));
        assertEquals(List.of(), cases(fast.replica()).overdue(DAY));
        errors.clear();
        elapsed = DAY.multipliedBy(3);
        upkeep(fast);
        assertEquals(Set.of(), data(fast.replica()));
    }

    @Test
    void slowOneOfThreeNodes_stopsNoOther_andReplacesNoTruePosition() {
        errors.put("slow", YEAR.negated());
        GossipNode eu = node("eu");
        record(eu.replica());
        GossipNode us = node("us", eu);
        GossipNode slow = node("slow", eu, us);
        // A node knows that it is behind only when both peers have reported their time.
        try (CapturedLog log = new CapturedLog()) {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            do {
                upkeep(slow);
            } while (log.with("slow: the clock", "behind").isEmpty() && System.nanoTime() < end);
        }
        assertEquals(Arrival.REPEATED, drivers(slow.replica()).put("driver", "old", START.minus(YEAR)));
        elapsed = DAY.multipliedBy(3);
        upkeep(eu);
        assertEquals(Set.of(), data(eu.replica()));
    }

    @Test
    void slowOneOfThreeNodes_takesEventsByTheTimeOfItsPeers() {
        errors.put("slow", Duration.ofMinutes(-30));
        GossipNode eu = node("eu");
        GossipNode us = node("us", eu);
        GossipNode slow = node("slow", eu, us);
        long end = System.nanoTime() + TIMEOUT.toNanos();
        do {
            upkeep(slow);
        } while (drivers(slow.replica()).put("driver", "", START) != Arrival.NEW && System.nanoTime() < end);
        Instant settled = START.minus(Duration.ofMinutes(62));
        assertEquals(
                Arrival.TOO_LATE,
                stock(slow.replica()).order("tea", "old", 1, settled).arrival());
        assertEquals(Arrival.TOO_LATE, cases(slow.replica()).open("old", "", Set.of("bank"), settled));
        assertEquals(Arrival.TOO_LATE, feed(slow.replica()).post("old", "", settled));
        assertEquals(
                Arrival.NEW, stock(slow.replica()).order("tea", "new", 1, START).arrival());
    }

    @Test
    void clockThatJumps_dropsNothing_evenWithoutALink() {
        GossipNode eu = node("eu");
        record(eu.replica());
        GossipNode us = node("us", eu);
        upkeep(us);
        network.cutOff(us.address());
        errors.put("us", YEAR);
        elapsed = Duration.ofMinutes(30);
        dropOld(us.replica());
        assertEquals(ALL_DATA, data(us.replica()));
        network.healAll();
        upkeep(us);
        assertEquals(ALL_DATA, data(us.replica()));
    }

    @Test
    void nodeThatStartsWithDataOfOthers_waitsAMinuteForAPeer() {
        Replica eu = replica("eu");
        record(eu);
        errors.put("us", YEAR);
        Replica us = replica("us");
        eu.deltasSince(us.version()).forEach(us::receive);
        node(us);
        dropOld(us);
        assertEquals(ALL_DATA, data(us));
        elapsed = Duration.ofSeconds(61);
        dropOld(us);
        assertEquals(Set.of("pending", "open order"), data(us));
    }

    @Test
    void nodeThatStartsWithSeeds_waitsAMinuteForAPeer_evenIfAllDataIsItsOwn() {
        GossipNode eu = node("eu");
        network.cutOff(eu.address());
        Replica us = replica("us");
        record(us);
        errors.put("us", YEAR);
        node(us, eu);
        dropOld(us);
        assertEquals(ALL_DATA, data(us));
        elapsed = Duration.ofSeconds(61);
        dropOld(us);
        assertEquals(Set.of("pending", "open order"), data(us));
    }

    /* So it is after a laptop has slept, after a step of NTP, and in a test that sets the time but no ticker. */
    @Test
    void allClocksJump_andTheUpkeepGoesOnAfterCompleteAsOf() {
        GossipNode eu = node("eu");
        record(eu.replica());
        GossipNode us = node("us", eu);
        upkeep(us);
        errors.putAll(Map.of("eu", YEAR, "us", YEAR));
        upkeep(us);
        assertEquals(Set.of(), data(us.replica()));
    }

    @Test
    void allClocksJump_andTheUpkeepGoesOnByItself() {
        GossipNode eu = start(builder(Participant.of(replica("eu"))).transport(network.transport()));
        record(eu.replica());
        GossipNode us = start(builder(Participant.of(replica("us"))).transport(network.transport()), eu);
        assertEquals(START, us.completeAsOf(List.of("eu", "us"), TIMEOUT));
        errors.putAll(Map.of("eu", YEAR, "us", YEAR));
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (data(us.replica()).size() > 2 && System.nanoTime() < end) {
            dropOld(us.replica());
            LockSupport.parkNanos(1_000_000);
        }
        assertEquals(Set.of("pending", "open order"), data(us.replica()));
    }

    @Test
    void completeAsOf_doesNotFollowAJump_whileNoPeerTellsItsTime() {
        GossipNode eu = node("eu");
        GossipNode us = node("us", eu);
        ClockWitness witness = HandleInternals.clockWitness(us.replica().object("any", MultiValueRegister.type()));
        do {
            assertEquals(START, us.completeAsOf(names, TIMEOUT));
        } while (witness.confirmed(START.toEpochMilli()) == 0);
        us.replica().parts().witnessClockBy(ClockWitness.NONE); // no report reaches the node's witness
        errors.put("us", YEAR);
        assertEquals(START, us.completeAsOf(names, Duration.ofMillis(200)));
        us.replica().parts().witnessClockBy(witness);
        assertEquals(START.plus(YEAR), us.completeAsOf(names, TIMEOUT));
    }

    @Test
    void singleNode_trustsItsClock() {
        GossipNode eu = node("eu");
        record(eu.replica());
        errors.put("eu", YEAR);
        dropOld(eu.replica());
        assertEquals(Set.of("pending", "open order"), data(eu.replica()));
    }

    @Test
    void lastNode_goesOnWhenItsSlowPeerIsTakenOffTheList() {
        errors.put("slow", YEAR.negated());
        GossipNode eu = node("eu");
        record(eu.replica());
        GossipNode slow = node("slow", eu);
        assertTrue(slow.awaitPeers(1, TIMEOUT));
        elapsed = DAY.multipliedBy(3);
        upkeep(eu);
        assertEquals(ALL_DATA, data(eu.replica()));
        slow.leave();
        names.remove("slow");
        upkeep(eu);
        assertEquals(Set.of(), data(eu.replica()));
    }
}
