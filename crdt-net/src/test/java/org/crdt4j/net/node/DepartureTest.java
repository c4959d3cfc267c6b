// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a node that stops waits during outages and on congested links, on virtual time. */
final class DepartureTest {
    private static final int WITH_STORAGE = 9;

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    private final SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(1, this::open);
    private final SimulatedNode<Participant.Real> first = join(1);

    private Participant.Real open(int port) {
        var builder = Replica.builder("pod").parts().id(ReplicaId.of(port)).random(new Random(port));
        return new Participant.Real((port == WITH_STORAGE ? builder.storage(disk) : builder).open());
    }

    private SimulatedNode<Participant.Real> startUntilLinked(int port, int seed) {
        var node = cluster.add(port, seed);
        assertTrue(cluster.runUntil(() -> node.engine.members().present().size() > 1, Duration.ofSeconds(5)));
        return node;
    }

    private SimulatedNode<Participant.Real> join(int port) {
        var node = cluster.add(port, 1);
        cluster.run(Duration.ofSeconds(5));
        return node;
    }

    private void write(SimulatedNode<Participant.Real> node, int length) {
        StringBuilder value = new StringBuilder();
        cluster.random.ints(length, '!', '~').forEach(value::appendCodePoint);
        node.replica.replica().<String>set("orders").add(value.toString());
    }

    private void stopWithin(int seconds, SimulatedNode<Participant.Real> node, boolean forGood) {
        node.stop(forGood);
        assertTrue(cluster.runUntil(() -> !node.up, Duration.ofSeconds(seconds)), "the node still waits");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6, 60})
    void outageThatEndsDuringTheSearch_losesNothing(int secondsBefore) {
        var second = join(2);
        first.outage(Duration.ofSeconds(secondsBefore + 4L));
        cluster.run(Duration.ofSeconds(secondsBefore));
        write(first, 10);
        stopWithin(6, first, true);
        assertEquals(1, second.replica.replica().set("orders").size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7, 12})
    void linkThatBreaksBeforeThePeerAnswers_isFollowedByAWholeSearch(int secondsAfter) {
        var second = join(2);
        second.bytesPerSecond = 16_000;
        write(first, 400_000);
        cluster.run(Duration.ofSeconds(1));
        first.stop(true);
        cluster.run(Duration.ofSeconds(secondsAfter));

        second.bytesPerSecond = 0;
        first.outage(Duration.ofSeconds(3));

        assertTrue(cluster.runUntil(() -> !first.up, Duration.ofSeconds(5)), "the node still waits");
        assertEquals(1, second.replica.replica().set("orders").size());
        assertEquals(0, first.remaining);
    }

    @Test
    void onlyPeerThatRestartsFromItsStorage_isWaitedFor() {
        var stored = join(WITH_STORAGE);
        stopWithin(1, stored, false);
        stored.replica.replica().close();
        write(first, 10);
        first.stop(true);
        cluster.run(Duration.ofSeconds(3));

        var restarted = cluster.add(WITH_STORAGE);

        assertTrue(cluster.runUntil(() -> !first.up, Duration.ofSeconds(2)), "the node still waits");
        assertEquals(1, restarted.replica.replica().set("orders").size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5, 10, 20, 1000})
    void onlyPeerThatRestartsFromItsStorage_getsTheRights(int millisBetweenStops) throws InterruptedException {
        first.replica.replica().boundedCounter("seats").increment(10);
        var stored = join(WITH_STORAGE);
        stored.stop(false);
        cluster.run(Duration.ofMillis(millisBetweenStops));
        first.stop(true);
        cluster.run(Duration.ofSeconds(3));
        assertFalse(stored.up);
        stored.replica.replica().close();

        var restarted = join(WITH_STORAGE);

        assertFalse(first.up);
        assertEquals(0, first.remaining);
        assertTrue(restarted.replica.replica().boundedCounter("seats").requestRights(10, Duration.ZERO));
    }

    @Test
    void rightsThatAreOnTheirWayToALastNode_reachTheStorage() throws InterruptedException {
        write(first, 10);
        var stored = join(WITH_STORAGE);
        var seats = stored.replica.replica().boundedCounter("seats");
        seats.increment(10);
        cluster.run(Duration.ofSeconds(1));
        stored.stop(false);
        first.stop(true);
        assertTrue(cluster.runUntil(() -> first.hasHandedOverReplicaId, Duration.ofSeconds(3)));

        seats.transfer(10, ReplicaId.of(1));

        assertTrue(cluster.runUntil(() -> !first.up && !stored.up, Duration.ofSeconds(2)), "a node still waits");
        assertTrue(seats.requestRights(10, Duration.ZERO));
    }

    @Test
    void rightsThatNoRestartTakes_areReportedAsChanges() {
        first.replica.replica().boundedCounter("seats").increment(10);
        stopWithin(1, join(WITH_STORAGE), false);

        stopWithin(6, first, true);

        assertTrue(first.remaining > 0);
    }

    @Test
    void stoppedPeerThatHasStoredEverything_isNotWaitedFor() {
        write(first, 10);
        stopWithin(1, join(WITH_STORAGE), false);

        stopWithin(1, first, true);

        assertEquals(0, first.remaining);
    }

    @Test
    void newcomerThatOnlyALeavingPeerKnows_getsTheLastWrites() {
        var second = join(2);
        var newcomer = startUntilLinked(3, 2);
        newcomer.bytesPerSecond = 1_000;
        write(first, 10);
        second.stop(true);

        stopWithin(5, first, true);

        assertEquals(0, first.remaining);
        assertEquals(1, newcomer.replica.replica().set("orders").size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newcomerWhoseSeedHasJustStopped_getsTheLastWritesOfAnother(boolean forGood) {
        var second = join(2);
        var newcomer = startUntilLinked(3, 1);
        first.sayFarewell(forGood);
        cluster.run(Duration.ofMillis(50));
        write(second, 10);

        stopWithin(2, second, true);

        assertEquals(1, newcomer.replica.replica().set("orders").size());
    }

    @Test
    void jobWhoseSeedAnswersLate_losesNothing() {
        first.outage(Duration.ofSeconds(3));
        var job = cluster.add(2, 1);
        write(job, 10);
        stopWithin(6, job, true);
        assertEquals(1, first.replica.replica().set("orders").size());
    }

    @Test
    void nodeThatStaysCutOff_doesNotTakeItselfForTheLast() {
        join(2);
        first.outage(Duration.ofHours(1));
        cluster.run(Duration.ofSeconds(30));
        write(first, 10);
        stopWithin(6, first, true);
        assertEquals(Departure.Outcome.GAVE_UP, first.engine.departure().outcome());
        assertEquals(1, first.remaining);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receiverOnACongestedLink_doesNotWaitForTheTransfer(boolean forGood) {
        write(first, 10);
        var receiver = join(2);
        receiver.bytesPerSecond = 16_000;
        write(first, 600_000);
        cluster.run(Duration.ofSeconds(2));
        stopWithin(4, receiver, forGood);
        assertEquals(0, receiver.remaining);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 500, 1200, 1250, 1275})
    void nodeThatStopsWhileOthersWrite_reportsNoLossOfTheirChanges(int millisOneWay) {
        cluster.nearest = Duration.ofMillis(millisOneWay / 2);
        cluster.farthest = Duration.ofMillis(millisOneWay);
        var others = List.of(join(2), join(3), join(4));
        cluster.run(Duration.ofSeconds(10));
        for (int step = 0; step < 500; step++) {
            write(others.get(step % others.size()), 10);
            cluster.run(Duration.ofMillis(20));
            if (step == 100) {
                first.stop(false);
            }
        }
        assertFalse(first.up);
        assertEquals(0, first.remaining);
    }

    @Test
    void senderWithAFastPeer_doesNotWaitForTheSlowOne() {
        var fast = join(2);
        join(3).bytesPerSecond = 16_000;
        for (int order = 0; order < 60; order++) {
            write(first, 10_000);
        }
        cluster.run(Duration.ofSeconds(1));
        stopWithin(4, first, false);
        assertEquals(60, fast.replica.replica().set("orders").size());
    }

    @Test
    void newcomerWithAStorage_leavesTheUnusedIdentityToOneWithout() {
        first.listeners.add(new Successions(first.replica.replica()));
        write(first, 10);
        var second = join(2);
        write(second, 10);
        stopWithin(1, second, true);

        join(WITH_STORAGE);

        assertEquals(ReplicaId.of(2), join(3).replica.id());
    }

    @Test
    void identityThatArrivesAfterTheFirstHandover_isPassedOnToo() throws InterruptedException {
        var stays = join(2);
        write(first, 10);
        Replica job = open(3).replica();
        job.boundedCounter("seats").increment(10);
        job.parts().succession().handOver(first.replica.id());
        first.stop(false);
        assertTrue(cluster.runUntil(() -> first.hasHandedOverReplicaId, Duration.ofSeconds(1)));

        Replica closing = first.replica.replica();
        job.deltasSince(closing.version()).forEach(closing::receive);

        assertTrue(cluster.runUntil(() -> !first.up, Duration.ofSeconds(2)), "the node still waits");
        assertTrue(stays.replica.replica().boundedCounter("seats").requestRights(10, Duration.ZERO));
    }

    @Test
    void heirThatCloses_passesOnTheRightsThatItHasNotUsed() throws InterruptedException {
        var heir = join(2);
        var stays = join(3);
        first.replica.replica().boundedCounter("seats").increment(10);
        stopWithin(1, first, true);
        assertEquals(ReplicaId.of(1), heir.replica.id());
        write(heir, 10);
        stopWithin(1, heir, false);
        assertTrue(stays.replica.replica().boundedCounter("seats").requestRights(10, Duration.ZERO));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void memberThatEndedBeforeThisNodeJoined_isWaitedForUnlessItSaidFarewell(boolean saysFarewell) {
        var replaced = join(2);
        if (saysFarewell) {
            stopWithin(1, replaced, false);
        } else {
            replaced.outage(Duration.ofHours(1));
        }
        var last = startUntilLinked(3, 1);
        write(last, 10);
        cluster.run(Duration.ofSeconds(1));
        stopWithin(1, first, false);

        stopWithin(saysFarewell ? 1 : 6, last, false);

        assertEquals(
                saysFarewell ? Departure.Outcome.LAST : Departure.Outcome.GAVE_UP,
                last.engine.departure().outcome());
    }
}
