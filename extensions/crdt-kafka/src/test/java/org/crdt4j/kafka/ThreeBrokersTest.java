// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.crdt4j.house.Scale;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Replication and killed brokers. Starting three takes long, so all steps share them. */
@Isolated
@Tag("long")
@Tag("faults")
final class ThreeBrokersTest {

    private BrokerProcesses brokers;
    private Admin admin;

    @Test
    void nothingConfirmedIsLost(@TempDir Path folder) throws Exception {
        try (BrokerProcesses started = new BrokerProcesses(folder);
                Admin client = Admin.create(started.properties())) {
            brokers = started;
            admin = client;
            for (int broker = 0; broker < BrokerProcesses.COUNT; broker++) {
                brokers.start(broker);
            }
            awaitBrokers(3);
            refuseWeakTopics();
            brokers.kill(2);
            awaitBrokers(2);
            Cluster cluster = new Cluster("shop", this::builder);
            try (KafkaObjects a = cluster.open("a", 100);
                    KafkaObjects b = cluster.open("b", 100)) {
                partitions()
                        .forEach(partition ->
                                assertEquals(3, partition.replicas().size(), "made while one is down"));
                killWhileWriting(cluster, a, b);
                cluster.checkAgreement(a, b);
                assertEquals(0, a.stats().repaired() + b.stats().repaired());
            }
        }
    }

    private KafkaObjectsBuilder builder(String name) {
        return KafkaObjects.builder(name, brokers.properties()).patience(Duration.ofMinutes(2));
    }

    private void awaitBrokers(int count) {
        Await.until(() -> {
            try {
                return admin.describeCluster().nodes().get().size() == count;
            } catch (ExecutionException | InterruptedException notYet) {
                return false;
            }
        });
    }

    private List<TopicPartitionInfo> partitions() {
        return admin.describeTopics(List.of("shop.changes"))
                .allTopicNames()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .get("shop.changes")
                .partitions();
    }

    private void refuseWeakTopics() throws Exception {
        refuse("single", 1, Map.of(), "replication factor of 3");
        refuse("lonely", 3, Map.of("min.insync.replicas", "1"), "min.insync.replicas=2");
        refuse(
                "unclean",
                3,
                Map.of("min.insync.replicas", "2", "unclean.leader.election.enable", "true"),
                "enable=false");
        builder("single").shards(1).acceptWeakTopics().open().close();
        builder("single").shards(1).open().close(); // since they have been used
    }

    private void refuse(String name, int replicas, Map<String, String> settings, String remedy) throws Exception {
        admin.createTopics(List.of(new NewTopic(name + ".changes", 1, (short) replicas).configs(settings)))
                .all()
                .get();
        KafkaObjectsException refusal =
                assertThrows(KafkaObjectsException.class, builder(name).shards(1)::open);
        assertEquals(Reason.WRONG_TOPIC, refusal.reason(), refusal.getMessage());
        assertTrue(refusal.getMessage().contains(remedy), refusal.getMessage());
    }

    /* The leader of a shard, and then two brokers, which leaves no majority. An instance closes during each of these faults. */
    private void killWhileWriting(Cluster cluster, KafkaObjects a, KafkaObjects b) throws Exception {
        Writer x = new Writer("x", a);
        Writer y = new Writer("y", b);
        x.awaitRounds(3);
        brokers.start(2);
        for (int round = 0; round < Math.min(5, Scale.of(1)); round++) {
            Await.until(() ->
                    partitions().stream().allMatch(partition -> partition.isr().size() == 3));
            int leader = partitions().get(round % partitions().size()).leader().id();
            int other = (leader + 1) % BrokerProcesses.COUNT;
            Shutdown inFailover = new Shutdown("failover" + round, cluster.open("c", 100));
            Shutdown inOutage = new Shutdown("outage" + round, cluster.open("d", 100));
            brokers.kill(leader);
            inFailover.write(100);
            inFailover.begin();
            x.awaitRounds(3);
            y.awaitRounds(3);
            assertFalse(inFailover.reportsLoss());
            brokers.kill(other);
            inOutage.write(100);
            inOutage.begin();
            brokers.start(leader);
            brokers.start(other);
            x.awaitRounds(3);
            y.awaitRounds(3);
            cluster.checkStored(inFailover);
            cluster.checkStored(inOutage);
        }
        long written = a.stats().statesWritten() + b.stats().statesWritten();
        Await.until(() -> a.stats().statesWritten() + b.stats().statesWritten() > written);
        cluster.stop(x);
        cluster.stop(y);
    }
}
