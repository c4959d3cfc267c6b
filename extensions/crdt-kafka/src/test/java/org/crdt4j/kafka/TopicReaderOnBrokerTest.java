// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader with Kafka's own consumer. */
@Tag("slow")
final class TopicReaderOnBrokerTest {

    private final String topic = SharedBroker.name();
    private final Properties kafka = SharedBroker.properties();
    private final Admin admin = Admin.create(kafka);
    private final ReplicatedOperations<OpGrowOnlyCounter, OpPnCounter.Add, ?> sold =
            Replica.builder(topic).open().operations("sold", OpGrowOnlyCounter.type());

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private void create(String policy) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(Map.of("cleanup.policy", policy))))
                .all()
                .get();
    }

    private TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> open() {
        kafka.put("group.id", topic);
        return TopicReader.open(kafka, topic, sold);
    }

    /* The clock of the producer is half an hour ahead. */
    private void sellTen(Producer<byte[], byte[]> till, boolean commits) {
        till.beginTransaction();
        for (int sale = 0; sale < 10; sale++) {
            Future<?> unused = till.send(
                    new ProducerRecord<>(topic, 0, System.currentTimeMillis() + 1_800_000, null, new byte[1]));
        }
        till.flush();
        if (commits) {
            till.commitTransaction();
        } else {
            till.abortTransaction();
        }
    }

    private void readUpTo(TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader, long offset) {
        Await.equal(offset, () -> {
            reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
            return sold.position(new SourcePartition(topic, 0));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void committedRecordsCount_whateverThePropertiesSay(String protocol) throws Exception {
        create("delete");
        TopicPartition log = new TopicPartition(topic, 0);
        kafka.putAll(Map.of(
                "group.protocol",
                protocol,
                "isolation.level",
                "read_uncommitted",
                "auto.offset.reset",
                "latest",
                "enable.auto.commit",
                "true"));
        try (Producer<byte[], byte[]> till =
                SharedBroker.clients().transactional(topic, Duration.ZERO, TransactionTime.LONGEST)) {
            List.of(true, false, true, false).forEach(commits -> sellTen(till, commits));
            admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(4)))
                    .all()
                    .get();
            try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
                readUpTo(reader, 44);
                sellTen(till, true);
                readUpTo(reader, 55);
            }
        }
        assertEquals(26L, sold.value());
        assertEquals(
                55,
                admin.listConsumerGroupOffsets(topic)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(log)
                        .offset());
    }

    @Test
    void recordThatAlwaysFails_holdsUpNoOtherPartition() throws Exception {
        create("delete");
        try (Producer<byte[], byte[]> till =
                SharedBroker.clients().transactional(topic, Duration.ZERO, TransactionTime.LONGEST)) {
            till.beginTransaction();
            for (int sale = 0; sale < 4_000; sale++) {
                Future<?> unused = till.send(new ProducerRecord<>(topic, sale % 2, null, new byte[1]));
            }
            till.commitTransaction();
        }
        try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
            Await.equal(2_007L, () -> {
                try {
                    reader.poll(Duration.ofMillis(100), record -> {
                        if (record.partition() == 0 && record.offset() == 7) {
                            throw new NumberFormatException();
                        }
                        return OpGrowOnlyCounter::increment;
                    });
                } catch (NumberFormatException expected) { // the application goes on polling
                }
                return sold.value();
            });
            readUpTo(reader, 2_001);
        }
        assertEquals(4_000L, sold.value());
    }

    @Test
    void compactedTopic_isRefused_evenIfItIsCreatedLater() throws Exception {
        try (Logged log = new Logged("waits for the topic " + topic + ":");
                TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> early = open()) {
            assertEquals(1, log.lines().size());
            create("compact,delete");
            assertEquals(
                    Reason.WRONG_TOPIC,
                    assertThrows(KafkaObjectsException.class, () -> readUpTo(early, 1))
                            .reason());
        }
        assertEquals(
                Reason.WRONG_TOPIC,
                assertThrows(KafkaObjectsException.class, this::open).reason());
    }

    @Test
    void rightToRead_isEnough() throws Exception {
        create("delete");
        try (Producer<byte[], byte[]> till =
                SharedBroker.clients().transactional(topic, Duration.ZERO, TransactionTime.LONGEST)) {
            sellTen(till, true);
        }
        AclBinding onlyRead = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.READ, AclPermissionType.ALLOW));
        admin.createAcls(List.of(onlyRead)).all().get();
        Await.until(() -> !admin.describeAcls(onlyRead.toFilter())
                .values()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .isEmpty());
        try (Logged log = new Logged(topic + " cannot be read");
                TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
            readUpTo(reader, 11);
            assertEquals(1, log.lines().size());
        }
        assertEquals(10L, sold.value());
    }
}
