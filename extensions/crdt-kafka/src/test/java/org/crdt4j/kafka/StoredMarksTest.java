// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A reader continues with the counter and the committed offset that the reader of a release has left. {@link #main} wrote both with the jars
 * of that release. Never change the files.
 */
@Tag("slow")
final class StoredMarksTest {
    private static final String TOPIC = "recorded-sales";
    private static final TopicPartition LOG = new TopicPartition(TOPIC, 0);

    /** Takes the file for the export, and the file for the committed offset with its metadata. */
    public static void main(String[] arguments) throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties());
                Replica replica = Replica.builder("shop").open()) {
            createTopic(admin);
            assertEquals(16, count(replica, 33));
            replica.exportTo(Path.of(arguments[0]));
            OffsetAndMetadata committed = committed(admin);
            Files.writeString(Path.of(arguments[1]), committed.offset() + "\n" + committed.metadata() + "\n");
        }
        System.exit(0);
    }

    @ParameterizedTest
    @ValueSource(strings = "1.0.0")
    void reader_continuesTheCount_andKeepsTheStartOfItsGroup(String release, @TempDir Path directory) throws Exception {
        Path export = Files.write(directory.resolve("export"), resource(release + "-counter.bin"));
        List<String> mark = new String(resource(release + "-mark.txt"), StandardCharsets.UTF_8)
                .lines()
                .toList();
        try (Admin admin = Admin.create(SharedBroker.properties());
                Replica replica = Replica.builder("shop").open()) {
            createTopic(admin);
            admin.alterConsumerGroupOffsets(
                            TOPIC, Map.of(LOG, new OffsetAndMetadata(Long.parseLong(mark.get(0)), mark.get(1))))
                    .all()
                    .get();
            assertEquals(List.of(), replica.importFrom(export));
            sell(List.of(false, true));
            deleteBefore(admin, 20);

            assertEquals(26, count(replica, 55));
            assertEquals(new OffsetAndMetadata(55, mark.get(1)), committed(admin));
            admin.deleteTopics(List.of(TOPIC)).all().get();
        }
    }

    /** Leaves 33 offsets with 16 sales. The other offsets are deleted, aborted, or the markers of transactions. */
    private static void createTopic(Admin admin) throws Exception {
        admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        sell(List.of(true, false, true));
        deleteBefore(admin, 4);
    }

    private static void sell(List<Boolean> commits) {
        try (Producer<byte[], byte[]> till =
                SharedBroker.clients().transactional(TOPIC, Duration.ZERO, TransactionTime.LONGEST)) {
            for (boolean isCommitted : commits) {
                till.beginTransaction();
                for (int sale = 0; sale < 10; sale++) {
                    Future<?> unused = till.send(new ProducerRecord<>(TOPIC, new byte[1]));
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

    private static void deleteBefore(Admin admin, long offset) throws Exception {
        admin.deleteRecords(Map.of(LOG, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private static long count(Replica replica, long end) {
        var sold = replica.operations("sold", OpGrowOnlyCounter.type());
        Properties kafka = SharedBroker.properties();
        kafka.put("group.id", TOPIC);
        try (var reader = TopicReader.open(kafka, TOPIC, sold)) {
            Await.equal(end, () -> {
                reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
                return sold.position(new SourcePartition(TOPIC, 0));
            });
        }
        return (Long) sold.value();
    }

    private static OffsetAndMetadata committed(Admin admin) throws Exception {
        return admin.listConsumerGroupOffsets(TOPIC)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(LOG);
    }

    private static byte[] resource(String name) throws Exception {
        try (InputStream bytes = StoredMarksTest.class.getResourceAsStream(name)) {
            return bytes.readAllBytes();
        }
    }
}
