// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** An object that other replicas refuse, on virtual time: in this case because they allow only smaller values than its replica. */
final class RefusedRowTest {
    private static final long EPOCH_MILLIS = 1_700_000_000_000L;
    private static final int BYTES = 10_000;

    private final SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(1, this::participant);

    private Participant.Real participant(int port) {
        Limits limits = port == 1 ? Limits.defaults() : Limits.defaults().withMaxValueBytes(BYTES / 2);
        return new Participant.Real(Replica.builder("site-" + port)
                .parts()
                .id(ReplicaId.of(port))
                .time(() -> Instant.ofEpochMilli(EPOCH_MILLIS + cluster.now / 1_000_000))
                .codec(Codec.builder().limits(limits).build())
                .ticker(() -> cluster.now)
                .open());
    }

    private boolean isEverywhere(String counter, long value) {
        return cluster.nodes().stream()
                .allMatch(node -> node.replica.replica().counter(counter).value() == value);
    }

    @Test
    void refusedObject_isSentEverMoreRarelyAndHoldsUpNoOther() {
        SimulatedNode<Participant.Real> writer = cluster.add(1);
        writer.replica.replica().register("text").assign("x".repeat(BYTES));
        writer.replica.replica().counter("before").increment();
        cluster.add(2, 1);
        cluster.add(3, 1);
        assertTrue(cluster.runUntil(() -> isEverywhere("before", 1), Duration.ofSeconds(30)), "before");
        for (int i = 1; i <= 10; i++) {
            long value = i;
            writer.replica.replica().counter("after").increment();
            assertTrue(cluster.runUntil(() -> isEverywhere("after", value), Duration.ofSeconds(1)), "after " + i);
        }
        cluster.run(Duration.ofSeconds(60));
        long before = cluster.bytes;
        cluster.run(Duration.ofMinutes(2));
        long times = (cluster.bytes - before) / BYTES;
        assertTrue(times <= 50, () -> times + " times in two minutes");
        assertTrue(cluster.nodes()
                .get(1)
                .replica
                .replica()
                .register("text")
                .value()
                .isEmpty());
    }

    @Test
    void refusedObject_isSentRarelyThoughItsReplicaKeepsWriting() {
        SimulatedNode<Participant.Real> writer = cluster.add(1);
        writer.replica.replica().register("text").assign("x".repeat(BYTES));
        cluster.add(2, 1);
        cluster.add(3, 1);
        cluster.run(Duration.ofSeconds(60));
        long before = cluster.bytes;
        for (int i = 0; i < 600; i++) {
            writer.replica.replica().counter("after").increment();
            cluster.run(Duration.ofMillis(100));
        }
        long times = (cluster.bytes - before) / BYTES;
        assertTrue(times <= 45, () -> times + " times in a minute, the other changes included");
        assertTrue(isEverywhere("after", 600));
    }
}
