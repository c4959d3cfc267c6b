// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.crdt4j.net.metrics.MicrometerMetrics;
import org.crdt4j.replica.Explanation;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes compact without a call of the application. The replicas' wall clock is virtual, and runs while a test waits. */
@Tag("slow")
final class NodeCompactionTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);
    private final List<GossipNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(GossipNode::close);
    }

    private GossipNode start(String name) throws InterruptedException {
        return start(Replica.builder(name));
    }

    private GossipNode start(ReplicaBuilder builder) throws InterruptedException {
        Replica replica = builder.time(() -> Instant.ofEpochMilli(millis.get())).open();
        GossipNode node = GossipNode.builder(replica)
                .cluster("compaction")
                .interval(Duration.ofMillis(10))
                .seeds(nodes.stream().map(seed -> seed.address().toString()).toList())
                .start();
        assertTrue(nodes.isEmpty() || node.awaitCatchUp(LIMIT));
        nodes.add(node);
        return node;
    }

    private void await(Duration step, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, "the condition does not come true");
            millis.addAndGet(step.toMillis());
            LockSupport.parkNanos(10_000_000);
        }
    }

    /* These removals wait for every known replica, and for nothing else. */
    private void churn(GossipNode node) {
        removeKeys(node);
        node.replica().compaction().watermark("map", Instant.ofEpochMilli(millis.incrementAndGet()));
    }

    private static void removeKeys(GossipNode node) {
        node.replica().map("map").put("stays", "v");
        for (int key = 0; key < 100; key++) {
            node.replica().map("map").put(key, "v");
            node.replica().map("map").remove(key);
        }
    }

    private static boolean isCompacted(GossipNode node) {
        Explanation map = node.replica().explain("map").orElseThrow();
        return map.origins().stream().mapToLong(Explanation.Origin::dots).sum() == 1;
    }

    @Test
    void nodeWithoutPeers_dropsRemovedKeys_andEmptyObjects() throws InterruptedException {
        GossipNode alone = start("alone");
        churn(alone);
        alone.replica().counterMap("counts").increment("key");
        alone.replica().counterMap("counts").remove("key");
        await(
                Duration.ofMinutes(5),
                () -> isCompacted(alone) && alone.replica().explain("counts").isEmpty());
        assertEquals(1, alone.replica().stats().collected());
    }

    @Test
    void nodesThatForget_dropRemovedKeys_andCountALateWrite() throws InterruptedException {
        GossipNode eu = start(Replica.builder("eu").forgetAfter(Duration.ofDays(1)));
        GossipNode us = start(Replica.builder("us").forgetAfter(Duration.ofDays(1)));
        var registry = new SimpleMeterRegistry();
        MicrometerMetrics.bind(us, registry);
        Instant begin = Instant.ofEpochMilli(millis.get() - 1);
        removeKeys(eu);
        assertTrue(us.replica().await(eu.replica().version(), LIMIT));
        await(Duration.ofHours(1), () -> isCompacted(eu) && isCompacted(us));

        eu.replica().map("map").put(7, "late", begin);

        await(
                Duration.ZERO,
                () -> registry.get("crdt4j.replica.compaction.late")
                                .functionCounter()
                                .count()
                        == 1);
    }

    @Test
    void membersThatHaveLeft_holdNothingUp() throws InterruptedException {
        GossipNode eu = start("eu");
        GossipNode us = start("us");
        GossipNode reader = start("reader");
        GossipNode writer = start("writer");
        for (GossipNode node : nodes) {
            assertTrue(node.awaitPeers(3, LIMIT)); // a farewell goes only to the peers that are linked
        }
        writer.replica().counter("visits").increment();
        long begin = millis.get();
        reader.leave();
        writer.leave();
        churn(eu);
        assertTrue(us.replica().await(eu.replica().version(), LIMIT));

        await(Duration.ofSeconds(5), () -> isCompacted(eu) && isCompacted(us));
        assertTrue(millis.get() - begin < Duration.ofDays(7).toMillis());
    }

    @Test
    void memberThatGetsAPeerWhileItLeaves_holdsNothingUp() throws InterruptedException {
        GossipNode eu = start("eu");
        GossipNode writer = start("writer");
        writer.replica().counter("visits").increment();
        assertTrue(eu.replica().await(writer.replica().version(), LIMIT));
        assertTrue(writer.awaitPeers(1, LIMIT));
        writer.handOver(true);
        GossipNode us = start("us");
        assertTrue(writer.awaitPeers(2, LIMIT) && us.awaitPeers(2, LIMIT));
        writer.leave();
        churn(eu);
        assertTrue(us.replica().await(eu.replica().version(), LIMIT));

        await(Duration.ofSeconds(5), () -> isCompacted(eu) && isCompacted(us));
    }

    @Test
    void silentMember_isNamedByAMeter_untilItIsRetired() throws InterruptedException {
        GossipNode eu = start("eu");
        GossipNode ship = start("ship");
        ship.replica().counter("visits").increment();
        assertTrue(eu.replica().await(ship.replica().version(), LIMIT));
        ship.close();
        churn(eu);
        var registry = new SimpleMeterRegistry();
        MicrometerMetrics.bind(eu, registry);

        await(
                Duration.ofHours(1),
                () -> registry.get("crdt4j.replica.compaction.awaited").gauge().value() == 1);
        var silence = registry.get("crdt4j.replica.compaction.silence")
                .tag("awaited", ship.replica().id().toString())
                .gauge();
        assertTrue(silence.value() >= 3_600);

        eu.replica().retire(ship.replica().id());
        await(Duration.ofHours(3), () -> isCompacted(eu));
        assertEquals(0, silence.value());
        assertEquals(Map.of(), eu.replica().compaction().waitsFor());
    }
}
