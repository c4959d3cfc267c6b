// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.crdt4j.benchmarks.service.HazelcastService;

/** Embedded members of Hazelcast with a {@code ReplicatedMap}. A member that returns is empty. */
final class HazelcastNodes implements Nodes {
    private final String cluster = "crdt4j-" + UUID.randomUUID();
    private final Map<Integer, HazelcastInstance> members = new HashMap<>();
    private int seed;

    @Override
    public void start(int node) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        seed = node == 0 ? port : seed;
        Config config = HazelcastService.isolated().setClusterName(cluster);
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + seed);
        members.put(node, Hazelcast.newHazelcastInstance(config));
    }

    @Override
    public void stop(int node) {
        Objects.requireNonNull(members.remove(node)).shutdown();
    }

    @Override
    public Requests object(int node) {
        return Requests.to(Objects.requireNonNull(members.get(node)).getReplicatedMap("map"));
    }

    @Override
    public void close() {
        members.values().forEach(member -> member.getLifecycleService().terminate());
    }
}
