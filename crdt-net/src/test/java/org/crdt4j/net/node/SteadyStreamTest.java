// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.dissemination.Outbox;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** A node that writes 5,000 times a second to one peer, on virtual time. */
final class SteadyStreamTest {
    private final SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(
            1,
            port -> new Participant.Real(Replica.builder("pod")
                    .parts()
                    .id(ReplicaId.of(port))
                    .random(new Random(port))
                    .open()));
    private final SimulatedNode<Participant.Real> writer = cluster.add(1, 1);
    private final SimulatedNode<Participant.Real> peer = cluster.add(2, 1);
    private final Outbox outbox;

    SteadyStreamTest() {
        cluster.run(Duration.ofSeconds(10));
        outbox = writer.engine.roster().links().iterator().next().outbox;
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            cluster.run(Duration.ofNanos(200_000));
            writer.replica.replica().counter("visits").increment();
        }
        cluster.run(Duration.ofNanos(1));
    }

    @Test
    void singleWrite_leavesAtOnce() {
        write(1);
        assertFalse(outbox.hasPushes());
    }

    @Test
    void lastWriteOfAStream_leavesWithinAMillisecond() {
        write(11);
        assertTrue(outbox.hasPushes());
        cluster.run(Duration.ofMillis(1));
        assertFalse(outbox.hasPushes());
    }

    @Test
    void confirm_sendsTheGatheredWritesAtOnce() {
        write(11);
        assertTrue(outbox.hasPushes());
        AtomicInteger reached = new AtomicInteger();
        writer.step(engine ->
                engine.receipts().await(new PeerWaits.Request(false, 1, Long.MAX_VALUE, reached::set), cluster.now));
        cluster.run(Duration.ofNanos(1));
        assertFalse(outbox.hasPushes());
        assertTrue(cluster.runUntil(() -> reached.get() == 1, Duration.ofSeconds(1)));
        assertEquals(11, peer.replica.replica().counter("visits").value());
    }

    @Test
    void listenerOfThePeer_hearsEachChange() {
        AtomicInteger heard = new AtomicInteger();
        peer.replica.replica().onChange("visits", change -> heard.incrementAndGet());
        write(500);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(500, heard.get());
    }

    /* The link to a node that joins during the stream pauses at other times, so each peer is often ahead of the other when they compare. */
    @Test
    void listenersOfTwoPeers_hearEachChange_whenAnAnswerOvertakesThePausedPushes() {
        cluster.faults = new Faults(0, 0, 0, 0, 30_000, 60_000, cluster.faults.bufferBytes(), 0, 0, Set.of());
        write(12);
        List<Replica> peers =
                List.of(peer.replica.replica(), cluster.add(3, 1).replica.replica());
        write(1000);
        assertEquals(2, peer.engine.roster().size());
        long answers = answersAt(peers);
        List<AtomicInteger> heard = List.of(new AtomicInteger(), new AtomicInteger());
        long[] lacking = new long[2];
        for (int index = 0; index < 2; index++) {
            AtomicInteger calls = heard.get(index);
            peers.get(index).onChange("visits", change -> calls.incrementAndGet());
            lacking[index] = writer.replica.replica().counter("visits").value()
                    - peers.get(index).counter("visits").value();
        }
        write(10_000);
        cluster.run(Duration.ofMillis(2));
        assertTrue(answersAt(peers) > answers, "no peer has asked the other for changes");
        assertEquals(10_000 + lacking[0], heard.get(0).get());
        assertEquals(10_000 + lacking[1], heard.get(1).get());
    }

    private static long answersAt(List<Replica> replicas) {
        return replicas.stream()
                .mapToLong(replica -> replica.stats().answersCompleted())
                .sum();
    }
}
