// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedMap;
import org.jspecify.annotations.Nullable;

/** Two replicas with one node each and default settings. */
final class OurMapPair implements MapPair {
    private static final String CLUSTER = "write-costs";

    private final Replica near;
    private final Replica far;
    private final GossipNode nearNode;
    private final GossipNode farNode;
    private final ReplicatedMap<String, String> map;

    /** Connects the nodes. With a directory, both have a storage in it. */
    OurMapPair(@Nullable Path directory) throws IOException {
        near = open("near", directory);
        far = open("far", directory);
        map = near.map("map");
        nearNode = GossipNode.builder(near).cluster(CLUSTER).start();
        farNode = GossipNode.builder(far)
                .cluster(CLUSTER)
                .seeds(nearNode.address().toString())
                .start();
        if (!nearNode.awaitPeers(1, Duration.ofMinutes(1))) {
            close();
            throw new IOException("two nodes on loopback did not find each other");
        }
    }

    private static Replica open(String name, @Nullable Path directory) {
        ReplicaBuilder builder = Replica.builder(name);
        if (directory != null) {
            builder.storage(DurableStorage.open(directory.resolve(name), Durability.PROCESS_CRASH));
        }
        return builder.open();
    }

    @Override
    public void put(String key, String value) {
        map.put(key, value);
    }

    @Override
    public boolean hasArrived() {
        return far.version().covers(near.version());
    }

    @Override
    public Map<String, String> far() {
        return far.<String, String>map("map").snapshot();
    }

    @Override
    public void close() {
        farNode.close();
        nearNode.close();
        far.close();
        near.close();
    }
}
