// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A reader continues with the counter and the committed offset that the reader of a release has left. {@link #main} wrote both with the jars
 * of that release. Never change the files.
 */
@Tag("slow")
final class StoredMarksTest {
    private String topic;
    private TopicPartition log;

    /* Each recording has its own topic, since a broker forgets a deleted one only after a while. */
    private void useTopicOf(ReleasedVersion release) {
        topic = release == ReleasedVersion.V1_0_0 ? "recorded-sales" : "recorded-sales-" + release;
        log = new TopicPartition(topic, 0);
    }

    /** Takes the constant of the release, the file for the export, and the file for the committed offset, its metadata and the ID of the topic. */
    public static void main(String[] arguments) throws Exception {
        new StoredMarksTest()
                .write(ReleasedVersion.valueOf(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]));
        System.exit(0);
    }

    private void write(ReleasedVersion release, Path export, Path mark) throws Exception {
        useTopicOf(release);
        try (Admin admin = Admin.create(SharedBroker.properties());
                Replica replica = Replica.builder("shop").open()) {
            createTopic(admin);
            assertEquals(16, count(replica, 33, reader -> {}));
            replica.exportTo(export);
            OffsetAndMetadata committed = committed(admin);
            Uuid id = idOfTopic(admin);
            Files.writeString(mark, committed.offset() + "\n" + committed.metadata() + "\n" + id + "\n");
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V1_0_0")
    void reader_continuesTheCount_andKeepsTheStartOfItsGroup(ReleasedVersion release, @TempDir Path directory)
            throws Exception {
        useTopicOf(release);
        Path export = Files.write(directory.resolve("export"), resource(release + "-counter.bin"));
        List<String> mark = mark(release);
        try (Admin admin = Admin.create(SharedBroker.properties());
                Replica replica = Replica.builder("shop").open()) {
            createTopic(admin);
            admin.alterConsumerGroupOffsets(
                            topic, Map.of(log, new OffsetAndMetadata(Long.parseLong(mark.get(0)), mark.get(1))))
                    .all()
                    .get();
            assertEquals(List.of(), replica.importFrom(export));
            sell(List.of(false, true));
            deleteBefore(admin, 20);

            Uuid copy = idOfTopic(admin);
            assertEquals(26, count(replica, 55, reader -> reader.acceptCopy(copy.toString())));
            assertEquals(new OffsetAndMetadata(55, mark.get(1)), committed(admin));
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V1_1_0")
    void counter_knowsItsTopic_andTellsAnotherFromIt(ReleasedVersion release, @TempDir Path directory)
            throws Exception {
        useTopicOf(release);
        Path export = Files.write(directory.resolve("export"), resource(release + "-counter.bin"));
        try (Replica replica = Replica.builder("shop").open()) {
            assertEquals(List.of(), replica.importFrom(export));

            check(Uuid.fromString(mark(release).get(2)), replica);
            assertThrows(KafkaObjectsException.class, () -> check(new Uuid(7, 7), replica));
        }
    }

    @Test
    void counter_knowsTheOffsetAtWhichItBegan(@TempDir Path directory) throws Exception {
        useTopicOf(ReleasedVersion.V2_0_0);
        Path export = Files.write(directory.resolve("export"), resource("2.0.0-counter.bin"));
        try (Replica replica = Replica.builder("shop").open()) {
            assertEquals(List.of(), replica.importFrom(export));
            var start = new StoredStart(
                    replica.operations("sold", OpGrowOnlyCounter.type()), new SourcePartition(topic, 0));

            assertEquals(4, start.get().orElseThrow());
            start.store(20);
            assertThrows(KafkaObjectsException.class, start::check);
        }
    }

    private void check(Uuid topicId, Replica replica) {
        var sold = replica.operations("sold", OpGrowOnlyCounter.type());
        try (var replicaId =
                new TopicIdentity(new CountedLog(topic, topic, topic), sold, () -> Optional.of(topicId), () -> 0)) {
            replicaId.check(true);
        }
    }

    private static List<String> mark(ReleasedVersion release) throws Exception {
        return new String(resource(release + "-mark.txt"), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    /** Leaves 33 offsets with 16 sales. The other offsets are deleted, aborted, or the markers of transactions. */
    private void createTopic(Admin admin) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        sell(List.of(true, false, true));
        deleteBefore(admin, 4);
    }

    private void sell(List<Boolean> commits) {
        try (Producer<byte[], byte[]> till =
                SharedBroker.clients().transactional(topic, Duration.ZERO, TransactionTime.LONGEST)) {
            for (boolean isCommitted : commits) {
                till.beginTransaction();
                for (int sale = 0; sale < 10; sale++) {
                    Future<?> _ = till.send(new ProducerRecord<>(topic, new byte[1]));
                }
                till.flush();
                if (isCommitted) {
                    till.commitTransaction();
                } else {
                    till.abortTransaction();
                }
            }
        }
    }

    private void deleteBefore(Admin admin, long offset) throws Exception {
        admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private Uuid idOfTopic(Admin admin) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .topicId();
    }

    private long count(Replica replica, long end, Consumer<TopicReader<?, ?>> beforePolling) {
        var sold = replica.operations("sold", OpGrowOnlyCounter.type());
        Properties kafka = SharedBroker.properties();
        kafka.put("group.id", topic);
        try (var reader = TopicReader.open(kafka, topic, sold)) {
            beforePolling.accept(reader);
            Await.equal(end, () -> {
                reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
                return sold.position(new SourcePartition(topic, 0));
            });
        }
        return (Long) sold.value();
    }

    private OffsetAndMetadata committed(Admin admin) throws Exception {
        return admin.listConsumerGroupOffsets(topic)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(log);
    }

    private static byte[] resource(String name) throws Exception {
        try (InputStream bytes = StoredMarksTest.class.getResourceAsStream(name)) {
            return bytes.readAllBytes();
        }
    }
}
