// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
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
}
