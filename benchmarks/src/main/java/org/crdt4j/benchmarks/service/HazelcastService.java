// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntUnaryOperator;

/** The {@code ReplicatedMap} of one embedded member of Hazelcast, which by default keeps its values as objects. */
public final class HazelcastService implements Service {

    private static final String LOOPBACK = "127.0.0.1";

    private final HazelcastInstance member = Hazelcast.newHazelcastInstance(isolated());

    HazelcastService() {}

    /** Returns the settings of a member that listens on loopback, looks for no other member and reports nothing to its maker. */
    public static Config isolated() {
        Config config = new Config()
                .setClusterName("crdt4j-" + UUID.randomUUID())
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", LOOPBACK)
                .setProperty("hazelcast.logging.type", "none");
        NetworkConfig network = config.getNetworkConfig().setPort(0);
        network.getInterfaces().setEnabled(true).addInterface(LOOPBACK);
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(false);
        return config;
    }

    @Override
    public IntUnaryOperator prepare(String operation, String[] keys) {
        Map<String, String> map = member.getReplicatedMap("map");
        for (String key : keys) {
            map.put(key, key);
        }
        return switch (operation) {
            case "get" -> index -> map.get(keys[index]).length();
            case "put" -> index -> map.put(keys[index], keys[index]).length();
            default -> throw new IllegalArgumentException("this contender has no operation " + operation);
        };
    }

    @Override
    public void close() {
        member.getLifecycleService().terminate();
    }
}
