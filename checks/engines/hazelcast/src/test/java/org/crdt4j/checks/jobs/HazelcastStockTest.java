// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.UUID;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader merges the row that a member of Hazelcast has had with the row of its backup, after that member has failed. */
class HazelcastStockTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String TEA = "tea";
    private static final Column<PnCounter> STOCK = Codec.standard().column(PnCounter.type(), "eu-grid");

    private HazelcastInstance owner;
    private HazelcastInstance backup;

    static void book(HazelcastInstance hazelcast, String article, long units) {
        // snippet: engines-grid
        IMap<String, byte[]> rows = hazelcast.getMap("stock");
        rows.lock(article);
        try {
            rows.set(article, STOCK.update(rows.get(article), stock -> stock.increment(units)));
        } finally {
            rows.unlock(article);
        }
        // end
    }

    @BeforeEach
    void startTwoMembers() throws IOException {
        String cluster = "crdt4j-" + UUID.randomUUID();
        int seed = freePort();
        HazelcastInstance first = start(cluster, seed, seed);
        HazelcastInstance second = start(cluster, freePort(), seed);
        assertEquals(2, second.getCluster().getMembers().size());
        Await.until(
                "each partition has an owner and a backup",
                () -> first.getPartitionService().getPartition(TEA).getOwner() != null
                        && first.getPartitionService().isClusterSafe());
        boolean isFirst =
                first.getPartitionService().getPartition(TEA).getOwner().localMember();
        owner = isFirst ? first : second;
        backup = isFirst ? second : first;
    }

    @AfterEach
    void stopMembers() {
        Hazelcast.getAllHazelcastInstances()
                .forEach(member -> member.getLifecycleService().terminate());
    }

    @Test
    void lockAndSet_countsEachDeliveryOnce() {
        IntStream.range(0, 100).parallel().forEach(delivery -> book(delivery % 2 == 0 ? owner : backup, TEA, 1));
        assertEquals(100, mergedAcrossAFailure());
    }

    @Test
    void entryProcessor_runsAgainAtTheBackupAndCountsTwice() {
        IMap<String, byte[]> rows = owner.getMap("stock");
        for (int delivery = 0; delivery < 100; delivery++) {
            rows.executeOnKey(TEA, row -> row.setValue(STOCK.update(row.getValue(), PnCounter::increment)));
        }
        assertEquals(200, mergedAcrossAFailure());
    }

    private long mergedAcrossAFailure() {
        byte[] before = owner.<String, byte[]>getMap("stock").get(TEA);
        owner.getLifecycleService().terminate();
        byte[] after = backup.<String, byte[]>getMap("stock").get(TEA);
        assertEquals(100, STOCK.read(before).value());
        assertEquals(100, STOCK.read(after).value());
        return STOCK.read(STOCK.merge(before, after)).value();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /* The member looks for others only at the port of the seed. */
    private static HazelcastInstance start(String cluster, int port, int seed) {
        Config config = new Config()
                .setClusterName(cluster)
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", LOOPBACK)
                .setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(LOOPBACK);
        JoinConfig join = config.getNetworkConfig()
                .setPort(port)
                .setPortAutoIncrement(false)
                .getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember(LOOPBACK + ":" + seed);
        return Hazelcast.newHazelcastInstance(config);
    }
}
