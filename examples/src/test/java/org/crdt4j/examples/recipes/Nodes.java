// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;

/** Nodes with default settings on an in-memory network. Their replicas have a clock that only the test moves. */
final class Nodes implements AutoCloseable {

    final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final AtomicLong millis = new AtomicLong();
    final InstantSource clock = () -> Instant.parse("2027-01-01T00:00:00Z").plusMillis(millis.get());
    private final List<GossipNode> nodes = new ArrayList<>();

    ReplicaBuilder builder(String name) {
        return Replica.builder(name).time(clock).ticker(() -> millis.get() * 1_000_000);
    }

    /** Starts a node, whose seed is the first one. */
    GossipNode start(ReplicaBuilder builder) {
        String[] seeds =
                nodes.stream().limit(1).map(first -> first.address().toString()).toArray(String[]::new);
        GossipNode node = GossipNode.builder(builder.open())
                .transport(network.transport())
                .seeds(seeds)
                .start();
        nodes.add(node);
        return node;
    }

    void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    void awaitAllChanges() throws InterruptedException {
        for (GossipNode from : nodes) {
            for (GossipNode to : nodes) {
                assertTrue(to.replica().await(from.replica().version(), Duration.ofMinutes(2)));
            }
        }
    }

    long bytesSent() {
        return nodes.stream().mapToLong(node -> node.stats().bytesOut()).sum();
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.replica().close());
    }
}
