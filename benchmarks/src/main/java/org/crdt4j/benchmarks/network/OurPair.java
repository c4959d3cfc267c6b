// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;

/** Two replicas with one node each. An update increments a counter; the far end receives it through a listener of that counter. */
final class OurPair implements Pair {

    private final Replica near = Replica.builder("near").open();
    private final Replica far = Replica.builder("far").open();
    private final ReplicatedCounter counter = near.counter("updates");
    private final GossipNode nearNode;
    private final GossipNode farNode;

    OurPair(Arrivals arrivals) throws IOException {
        nearNode = GossipNode.builder(near).start();
        farNode = GossipNode.builder(far).seeds(nearNode.address().toString()).start();
        if (!nearNode.awaitPeers(1, Duration.ofSeconds(30))) {
            close();
            throw new IOException("two nodes on loopback did not find each other");
        }
        far.counter("updates")
                .onChange(change -> arrivals.heard(change.change().after().longValueExact()));
    }

    @Override
    public void update() {
        counter.increment();
    }

    @Override
    public long bytesSent() {
        return nearNode.stats().bytesOut() + farNode.stats().bytesOut();
    }

    @Override
    public void close() {
        farNode.close();
        nearNode.close();
        far.close();
        near.close();
    }
}
