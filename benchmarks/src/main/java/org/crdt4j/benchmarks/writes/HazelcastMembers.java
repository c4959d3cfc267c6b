// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.crdt.pncounter.PNCounter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.UUID;
import org.crdt4j.benchmarks.service.HazelcastService;

/** Two embedded members of Hazelcast with a {@code ReplicatedMap} and a {@code PNCounter}. They know only each other's port on loopback. */
final class HazelcastMembers implements Members {
    private static final String LOOPBACK = "127.0.0.1";

    private final String cluster = "crdt4j-" + UUID.randomUUID();
    private final HazelcastInstance near;
    private final HazelcastInstance far;
    private final Map<String, String> map;
    private final PNCounter counter;

    HazelcastMembers() throws IOException {
        int seed = freePort();
        near = start(seed, seed);
        far = start(freePort(), seed);
        map = near.getReplicatedMap("map");
        counter = near.getPNCounter("counter");
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private HazelcastInstance start(int port, int seed) {
        Config config = HazelcastService.isolated().setClusterName(cluster);
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember(LOOPBACK + ":" + seed);
        return Hazelcast.newHazelcastInstance(config);
    }

    @Override
    public void put(String key, String value) {
        map.put(key, value);
    }

    @Override
    public void increment() {
        counter.incrementAndGet();
    }

    @Override
    public Map<String, String> far() {
        return far.getReplicatedMap("map");
    }

    @Override
    public long farCount() {
        return far.getPNCounter("counter").get();
    }

    @Override
    public void close() {
        far.getLifecycleService().terminate();
        near.getLifecycleService().terminate();
    }
}
