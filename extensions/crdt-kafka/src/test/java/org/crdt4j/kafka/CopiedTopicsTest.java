// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mirror or a backup tool copies topics record by record, which gives the records other offsets. */
@Tag("slow")
final class CopiedTopicsTest {

    private static final int ROUNDS = 5;
    private static final int EACH = 10;

    private final String original = SharedBroker.name();

    private static KafkaObjects open(String name, String instance) {
        return SharedBroker.builder(name)
                .instance(instance)
                .shards(1)
                .writeStates(Long.MAX_VALUE, Duration.ofHours(1))
                .open();
    }

    private static void add(KafkaObjects objects, int round) {
        objects.confirm(() -> IntStream.range(round * EACH, (round + 1) * EACH)
                        .forEach(number -> objects.counter("order/" + number).increment()))
                .join();
    }

    private static long sum(KafkaObjects objects) {
        return objects.names(0, "", "", 1_000).stream()
                .mapToLong(name -> objects.counter(name).value())
                .sum();
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (Clients clients = SharedBroker.clients()) {
            return clients.reading(reader -> {
                TopicPartition log = new TopicPartition(topic, 0);
                reader.assign(List.of(log));
                reader.seekToBeginning(List.of(log));
                for (long end = LogReader.end(reader, log); reader.position(log) < end; ) {
                    reader.poll(Duration.ofMillis(100)).forEach(records::add);
                }
                return records;
            });
        }
    }

    /* Returns the name of new topics with these records. */
    private static String restore(
            List<ConsumerRecord<byte[], byte[]>> changes, List<ConsumerRecord<byte[], byte[]>> states) {
        String name = SharedBroker.name();
        try (Clients clients = SharedBroker.clients();
                Admin admin = clients.admin();
                Producer<byte[], byte[]> producer = clients.producer()) {
            new Topics(admin, SharedBroker.builder(name).shards(1).layout()).check();
            Map.of(".changes", changes, ".states", states)
                    .forEach((topic, records) -> records.forEach(each -> clients.write(
                            producer,
                            new ProducerRecord<>(
                                    name + topic, 0, each.timestamp(), each.key(), each.value(), each.headers()))));
        }
        return name;
    }

    private void deleteChangesBefore(long offset) throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties())) {
            admin.deleteRecords(
                            Map.of(new TopicPartition(original + ".changes", 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    /* Writes bases and increments, deletes what they cover, and leaves a round that only the changes have. Returns all states ever written. */
    private List<ConsumerRecord<byte[], byte[]>> fill() throws Exception {
        Map<Long, ConsumerRecord<byte[], byte[]>> mirrored = new TreeMap<>();
        try (KafkaObjects a = open(original, "a")) {
            for (int round = 0; round < ROUNDS - 1; round++) {
                add(a, round);
                deleteChangesBefore(a.engine().stateWriter.write(0).next() - 1);
                read(original + ".states").forEach(record -> mirrored.put(record.offset(), record));
            }
        }
        try (KafkaObjects b = open(original, "b")) {
            add(b, ROUNDS - 1);
        }
        return List.copyOf(mirrored.values());
    }

    private static void assertWhole(String name) {
        try (KafkaObjects copy = open(name, "a")) {
            assertEquals(ROUNDS * EACH, sum(copy));
        }
    }

    private static void assertRefused(String name, String reason) {
        KafkaObjectsException refusal = assertThrows(KafkaObjectsException.class, () -> {
            try (KafkaObjects copy = open(name, "a")) {
                sum(copy);
            }
        });
        assertEquals(Reason.DATA_MISSING, refusal.reason());
        assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
    }

    @Test
    @Tag("long")
    void mirroredLaggingAndOldCopies_open() throws Exception {
        List<ConsumerRecord<byte[], byte[]>> mirrored = fill();
        List<ConsumerRecord<byte[], byte[]>> changes = read(original + ".changes");
        List<ConsumerRecord<byte[], byte[]>> states = read(original + ".states");
        assertTrue(mirrored.size() > states.size(), "a mirror keeps the states that were replaced");
        assertWhole(restore(changes, mirrored));

        try (KafkaObjects lagging = open(restore(changes.subList(0, 1), states), "a")) {
            assertEquals((ROUNDS - 1) * EACH, sum(lagging));
        }

        states.forEach(record -> record.headers().remove("s1")); // as 0.2.0 writes them
        assertWhole(restore(changes, states));
    }

    @Test
    @Tag("long")
    void wholeCopy_opensWhole_andGoesOn() throws Exception {
        fill();
        String restored = restore(read(original + ".changes"), read(original + ".states"));
        try (KafkaObjects a = open(restored, "a")) {
            add(a, ROUNDS);
            Await.until(() -> a.stats().statesWritten() > 0);
            add(a, ROUNDS + 1);
        }
        try (KafkaObjects c = open(restored, "c")) {
            assertEquals((ROUNDS + 2) * EACH, sum(c));
            assertFalse(c.engine().stateWriter.write(0).isCopy());
        }
    }

    @Test
    void copyWithAGap_isRefused() throws Exception {
        fill();
        List<ConsumerRecord<byte[], byte[]>> changes = read(original + ".changes");
        changes.remove(changes.size() - 2); // of an object that no later change touches

        assertRefused(restore(changes, read(original + ".states")), "lacks changes");
    }

    @Test
    @Tag("long")
    void otherIncompleteCopies_areRefused() throws Exception {
        open(original, "a").close();
        List<ConsumerRecord<byte[], byte[]>> outdated = read(original + ".states");
        fill();
        List<ConsumerRecord<byte[], byte[]>> changes = read(original + ".changes");
        List<ConsumerRecord<byte[], byte[]>> states = read(original + ".states");

        assertRefused(restore(changes, List.of()), "copy both");
        assertRefused(restore(changes, outdated), "lacks changes");
        assertRefused(
                restore(
                        changes,
                        states.stream().filter(record -> record.key() != null).toList()),
                "lacks a part of its states");
        assertRefused(
                restore(
                        changes.stream()
                                .filter(record -> ChangeKey.parse(record.key()).replicaId() == null)
                                .toList(),
                        states),
                "lacks changes");

        /* the beginning of an aborted bundle, which a mirror takes unless it reads only what is committed */
        ConsumerRecord<byte[], byte[]> last = changes.get(changes.size() - 1);
        last.headers().add("b", new byte[] {0, 0, 0, 0, 0, 0, 0, 7, 5});
        assertRefused(restore(changes, states), "a part of a transaction");

        try (Admin admin = Admin.create(SharedBroker.properties())) {
            admin.deleteTopics(List.of(original + ".changes")).all().get();
            Await.until(() -> !admin.listTopics()
                    .names()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .contains(original + ".changes"));
        }
        assertRefused(original, "does not exist");
    }
}
