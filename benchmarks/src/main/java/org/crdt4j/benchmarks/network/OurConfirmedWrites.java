// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;

/** Replicas without a storage, with one node each and default settings. */
final class OurConfirmedWrites implements ConfirmedWrites {
    private final List<GossipNode> nodes = new ArrayList<>();
    private final List<ReplicatedCounter> counters;

    OurConfirmedWrites() {
        for (int number = 0; number < NODES; number++) {
            nodes.add(GossipNode.builder(Replica.builder("node-" + number).open())
                    .cluster("confirmed-writes")
                    .seeds(nodes.stream().map(node -> node.address().toString()).toList())
                    .start());
        }
        nodes.forEach(node -> node.catchUp(NODES - 1, TIMEOUT).join());
        Replica first = nodes.get(0).replica();
        counters = IntStream.range(0, WRITERS)
                .mapToObj(writer -> first.counter("orders-" + writer))
                .toList();
    }

    @Override
    public void write(int writer) {
        nodes.get(0).confirm(1, TIMEOUT, counters.get(writer)::increment).join();
    }

    @Override
    public void close() {
        nodes.forEach(GossipNode::close);
        nodes.forEach(node -> node.replica().close());
    }
}
