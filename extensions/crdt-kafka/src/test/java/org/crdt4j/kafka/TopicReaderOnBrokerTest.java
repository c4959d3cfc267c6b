// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.Subscription;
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
    private final Replica replica = Replica.builder(topic).open();
    private final ReplicatedOperations<OpGrowOnlyCounter, OpPnCounter.Add, ?> sold =
            replica.operations("sold", OpGrowOnlyCounter.type());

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
            Future<?> _ = till.send(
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
                Future<?> _ = till.send(new ProducerRecord<>(topic, sale % 2, null, new byte[1]));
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

    private void sell(int records) {
        try (Producer<String, String> till =
                new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            for (int sale = 0; sale < records; sale++) {
                Future<?> _ = till.send(new ProducerRecord<>(topic, sale % 2, null, "tea"));
            }
        }
    }

    @Test
    @Tag("long")
    void topicThatWasCreatedAgain_isRefusedWithItsId_andBothWaysOnWork() throws Exception {
        create("delete");
        sell(10);
        try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
            pollUntil(reader, () -> sold.value().equals(10L) && sold.position(TopicIdentity.noteOf(topic, topic)) > 0);
        }
        admin.deleteTopics(List.of(topic)).all().get();
        Await.until(() -> !admin.listTopics()
                .names()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .contains(topic));
        Uuid id = admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1)))
                .topicId(topic)
                .get();
        sell(12);
        try (var reader = TopicReader.open(kafka, topic, topic, sold)) {
            var refusal = assertThrows(
                    KafkaObjectsException.class,
                    () -> pollUntil(reader, () -> !sold.value().equals(10L)));
            assertTrue(refusal.getMessage().contains("has the ID " + id), refusal.getMessage());
            reader.acceptCopy(id.toString());
            pollUntil(reader, () -> sold.value().equals(12L));
        }
        kafka.put("group.id", topic + " again");
        try (var renamed = TopicReader.open(kafka, topic, "second", sold)) {
            pollUntil(renamed, () -> sold.value().equals(24L));
        }
    }

    private static void pollUntil(TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader, BooleanSupplier condition) {
        Await.until(() -> {
            reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
            return condition.getAsBoolean();
        });
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void groupOfTheApplication_isRefused_andItsConsumerGetsEveryRecord(String protocol) throws Exception {
        create("delete");
        kafka.putAll(Map.of(
                "group.id",
                topic,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                "false"));
        AtomicInteger sent = new AtomicInteger(10);
        Set<String> received = new HashSet<>();
        sell(10);
        try (Consumer<String, String> own =
                new KafkaConsumer<>(kafka, new StringDeserializer(), new StringDeserializer())) {
            own.subscribe(List.of(topic));
            BooleanSupplier hasAll = () -> {
                own.poll(Duration.ofMillis(100)).forEach(each -> received.add(each.partition() + "/" + each.offset()));
                own.commitAsync();
                return received.size() == sent.get();
            };
            Await.until(hasAll);
            own.commitSync();
            try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
                KafkaObjectsException refusal = assertThrows(
                        KafkaObjectsException.class,
                        () -> pollUntil(reader, () -> {
                            sell(2);
                            sent.addAndGet(2);
                            boolean _ = hasAll.getAsBoolean();
                            return false;
                        }));
                assertEquals(Reason.WRONG_TOPIC, refusal.reason());
            }
            Await.until(hasAll);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void nodeThatWaitsForItsData_leavesTheGroup_andJoinsAgain(String protocol) throws Exception {
        create("delete");
        kafka.put("group.protocol", protocol);
        sell(2);
        try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader = open()) {
            pollUntil(reader, () -> sold.value().equals(2L));
            Subscription waiting = replica.parts().succession().hasDataWhen(() -> false);
            sell(2);
            reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
            Thread.currentThread().interrupt();
            assertThrows(InterruptException.class, () -> pollUntil(reader, () -> false));
            assertTrue(Thread.interrupted());
            assertEquals(2L, sold.value());
            waiting.close();
            pollUntil(reader, () -> sold.value().equals(4L));
        }
    }

    @Tag("long")
    @Test
    void twoTopicsInOneGroup_countIntoOneCounter() throws Exception {
        String returns = topic + "-returns";
        create("delete");
        admin.createTopics(List.of(new NewTopic(returns, 1, (short) 1))).all().get();
        try (TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> first = open();
                var second = TopicReader.open(kafka, returns, sold);
                Producer<String, String> till =
                        new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer());
                Logged log = new Logged("the group " + topic + ",")) {
            for (long total = 2; total <= 20; total += 2) {
                till.send(new ProducerRecord<>(topic, "tea")).get();
                till.send(new ProducerRecord<>(returns, "tea")).get();
                Long expected = total;
                pollUntil(first, () -> {
                    second.poll(Duration.ofMillis(500), record -> OpGrowOnlyCounter::increment);
                    return sold.value().equals(expected);
                });
            }
            assertEquals(List.of(), log.lines());
        }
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
            pollUntil(reader, () -> sold.position(TopicIdentity.noteOf(topic, topic)) > 0);
            assertEquals(1, log.lines().size());
        }
        assertEquals(10L, sold.value());
    }
}
