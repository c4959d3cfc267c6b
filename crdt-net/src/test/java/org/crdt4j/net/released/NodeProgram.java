// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeListener;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Uses only the released API, so it runs with the classes of any version. */
public final class NodeProgram implements AnyNode {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final AtomicInteger refusals = new AtomicInteger();
    private Replica replica = Replica.builder("closed").open();
    private GossipNode node = GossipNode.builder(replica).start();

    @Override
    public void start(Path directory, String name, List<String> seeds) {
        stop();
        replica = Replica.builder(name).storage(DurableStorage.open(directory)).open();
        node = GossipNode.builder(replica)
                .interval(Duration.ofMillis(50), Duration.ofMillis(200))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(100))
                .seeds(seeds)
                .listener(new NodeListener() {
                    @Override
                    public void rejected(RejectReason reason, String remote) {
                        count(reason);
                    }

                    @Override
                    public void rejectedBy(RejectReason reason, String remote) {
                        count(reason);
                    }
                })
                .start();
    }

    /* Two nodes may dial each other at once, and then close one of the links. */
    private void count(RejectReason reason) {
        if (reason != RejectReason.DUPLICATE_LINK) {
            refusals.incrementAndGet();
        }
    }

    @Override
    public String address() {
        return node.address().toString();
    }

    @Override
    public void sell(String order) {
        replica.<String>set("orders").add(order);
        replica.counter("sold").increment(1);
    }

    @Override
    public String version() {
        return replica.version().toText();
    }

    @Override
    public boolean await(String version) throws InterruptedException {
        return replica.await(VersionVector.parse(version), TIMEOUT);
    }

    @Override
    public String sold() {
        return new TreeSet<>(replica.<String>set("orders").snapshot()) + " "
                + replica.counter("sold").value();
    }

    @Override
    public int refusals() {
        return refusals.get();
    }

    @Override
    public void stop() {
        node.close();
        replica.close();
    }
}
