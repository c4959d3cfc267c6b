// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

/** Gossip nodes without a storage. */
final class OurNodes implements Nodes {
    private final String cluster = "requests-" + UUID.randomUUID();
    private final Map<Integer, Replica> replicas = new HashMap<>();
    private final Map<Integer, GossipNode> running = new HashMap<>();
    private final Function<Replica, Requests> object;

    OurNodes(Function<Replica, Requests> object) {
        this.object = object;
    }

    static Requests map(Replica replica) {
        ReplicatedMap<String, String> map = replica.map("map");
        return new Requests() {
            @Override
            public void write(String key, String value) {
                map.put(key, value);
            }

            @Override
            public Object read(String key) {
                return map.getOrDefault(key, "");
            }
        };
    }

    private Replica replica(int node) {
        return replicas.computeIfAbsent(
                node, number -> Replica.builder("node-" + number).open());
    }

    @Override
    public void start(int node) {
        var builder = GossipNode.builder(replica(node)).cluster(cluster).listen("127.0.0.1", 0);
        if (node > 0) {
            builder.seeds(Objects.requireNonNull(running.get(0)).address().toString());
        }
        running.put(node, builder.start());
    }

    @Override
    public void stop(int node) {
        Objects.requireNonNull(running.remove(node)).close();
    }

    @Override
    public Requests object(int node) {
        return object.apply(replica(node));
    }

    @Override
    public void close() {
        running.values().forEach(GossipNode::close);
        replicas.values().forEach(Replica::close);
    }
}
