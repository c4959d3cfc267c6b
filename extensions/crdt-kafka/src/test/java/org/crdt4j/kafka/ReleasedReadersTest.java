// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.kafka.released.AnyReader;
import org.crdt4j.kafka.released.ReaderProgram;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Readers of the last release and of today's version count one topic in one group, through a rolling update, a failover of a broker, and a rollback. */
@Isolated
@Tag("long")
@Tag("faults")
final class ReleasedReadersTest {

    private static final int PARTITIONS = 6;

    private final Map<String, AnyReader> pods = new TreeMap<>();
    private final Map<String, Long> sold = new TreeMap<>();
    private BrokerProcesses brokers;
    private Producer<String, String> till;

    @Test
    void eachCommittedRecordCountsOnce(@TempDir Path folder) throws Exception {
        try (BrokerProcesses started = BrokerProcesses.withDefaults(folder);
                Admin admin = Admin.create(started.properties());
                Logged log = new Logged("'sold'")) {
            brokers = started;
            brokers.startAll(admin);
            admin.createTopics(List.of(new NewTopic("sales", PARTITIONS, (short) 3)))
                    .all()
                    .get();
            try (Producer<String, String> producer = till()) {
                till = producer;
                till.initTransactions();
                deploy("pod-1", released());
                deploy("pod-2", released());
                deploy("pod-1", new ReaderProgram());
                failOver(admin);
                deploy("pod-2", new ReaderProgram());
                deploy("pod-1", released());
            } finally {
                pods.values().forEach(AnyReader::close);
            }
            List<String> lines = new ArrayList<>(log.lines());
            lines.removeIf(line -> line.contains("check that the brokers run"));
            assertEquals(List.of(), lines);
        }
    }

    private static AnyReader released() {
        return ReleasedVersion.last().start(AnyReader.class, ReaderProgram.class);
    }

    private Producer<String, String> till() {
        Properties kafka = brokers.properties();
        kafka.put("transactional.id", "till");
        return new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer());
    }

    private void deploy(String pod, AnyReader next) {
        sell(true);
        AnyReader before = pods.put(pod, next);
        if (before != null) {
            before.close();
            assertEquals(List.of(), before.failures(), pod);
        }
        Properties kafka = brokers.properties();
        kafka.put("group.id", "sold");
        next.start(pod, kafka);
        sellUntilAllCount();
    }

    /* The coordinator of the group also leads some partitions. */
    private void failOver(Admin admin) throws Exception {
        BrokerProcesses.awaitBalance(admin, List.of("sales", "shop.changes"));
        int coordinator = admin.describeConsumerGroups(List.of("sold"))
                .all()
                .get()
                .get("sold")
                .coordinator()
                .id();
        sell(true);
        brokers.kill(coordinator);
        sellUntilAllCount();
        brokers.start(coordinator);
        sellUntilAllCount();
    }

    private void sellUntilAllCount() {
        Map<AnyReader, Long> before = new HashMap<>();
        pods.values().forEach(reader -> before.put(reader, reader.records()));
        sell(false);
        Await.until(() -> {
            sell(true);
            pods.forEach((pod, reader) -> {
                Await.until(() -> !reader.failures().isEmpty() || sold.equals(reader.counts()));
                assertEquals(List.of(), reader.failures(), pod);
            });
            return pods.values().stream().allMatch(reader -> reader.records() > before.get(reader));
        });
    }

    /* An aborted transaction has more records in a partition than one update passes. */
    private void sell(boolean commits) {
        till.beginTransaction();
        for (int sale = 0; sale < PARTITIONS * (commits ? 10 : 1_100); sale++) {
            String article = "article " + sale % 7;
            Future<?> _ = till.send(new ProducerRecord<>("sales", sale % PARTITIONS, null, article));
            if (commits) {
                sold.merge(article, 1L, Long::sum);
            }
        }
        till.flush();
        if (commits) {
            till.commitTransaction();
        } else {
            till.abortTransaction();
        }
    }
}
