// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes of the page on Kafka for topics of the application. */
@Tag("long")
final class KafkaConsumersTest {

    private static final List<TopicPartition> VISITS =
            List.of(new TopicPartition("visits", 0), new TopicPartition("visits", 1));

    @Test
    void recipes() throws Exception {
        try (LocalBroker broker = new LocalBroker()) {
            visit(broker.properties());
            for (String instance : List.of("pod-1", "pod-2")) { // the second one reads everything again
                try (KafkaObjects shop = KafkaObjects.builder("shop", broker.properties())
                                .instance(instance)
                                .shards(2)
                                .open();
                        Consumer<String, String> consumer = consumer(broker.properties(), instance)) {
                    consumer.subscribe(List.of("visits"));
                    Await.until("all visits are committed", () -> {
                        track(consumer, shop);
                        var committed =
                                consumer.committed(Set.of(VISITS.get(0))).get(VISITS.get(0));
                        return committed != null && committed.offset() == 7;
                    });
                    assertEquals(2, shop.distinctCount("users").estimate());
                    assertEquals(
                            Map.of("ann", "/pay", "bob", "/cart"),
                            shop.map("last page").snapshot());
                }
            }
            countUntilCaughtUp(broker.properties());
        }
    }

    /* The second partition stays empty, and the first ends with the marker of a transaction. */
    private static void visit(Properties kafka) throws Exception {
        kafka.put("transactional.id", "site");
        long now = System.currentTimeMillis();
        try (Admin admin = Admin.create(kafka);
                Producer<String, String> site =
                        new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("visits", 2, (short) 1)))
                    .all()
                    .get();
            site.initTransactions();
            site.beginTransaction();
            site.send(new ProducerRecord<>("visits", 0, now - 10, "ann", "/pay"))
                    .get();
            site.send(new ProducerRecord<>("visits", 0, now - 20, "ann", "/late"))
                    .get();
            site.send(new ProducerRecord<>("visits", 0, now, "bob", "/tea")).get();
            site.send(new ProducerRecord<>("visits", 0, now, "bob", "/cart")).get();
            site.send(new ProducerRecord<>("visits", 0, now, null, "/home")).get();
            site.send(new ProducerRecord<>("visits", 0, now, "eve", (String) null))
                    .get();
            site.commitTransaction();
        }
    }

    private static Consumer<String, String> consumer(Properties kafka, String group) {
        kafka.putAll(Map.of(
                "group.id", group,
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed"));
        return new KafkaConsumer<>(kafka, new StringDeserializer(), new StringDeserializer());
    }

    private static void track(Consumer<String, String> consumer, KafkaObjects shop) {
        // snippet: kafka-plain-consumer
        ConsumerRecords<String, String> visits = consumer.poll(Duration.ofSeconds(1));
        Runnable changes = () -> {
            for (ConsumerRecord<String, String> visit : visits) {
                if (visit.key() != null && visit.value() != null) {
                    shop.distinctCount("users").add(visit.key());
                    shop.map("last page").put(visit.key(), visit.value(), Instant.ofEpochMilli(visit.timestamp()));
                }
            }
        };
        shop.confirm(changes).join();
        consumer.commitSync();
        // end
    }

    private static void countUntilCaughtUp(Properties kafka) {
        try (Replica replica = Replica.builder("site").open();
                Consumer<String, String> consumer = consumer(kafka, "count")) {
            var visits = replica.operations("visits", OpPnCounter.type());
            Map<TopicPartition, Long> ends = consumer.endOffsets(VISITS);
            assertFalse(hasReached(ends, visits));
            try (var reader = TopicReader.open(kafka, "visits", visits)) {
                Await.until("the count has caught up", () -> {
                    reader.poll(Duration.ofSeconds(1), record -> counter -> counter.increment(1));
                    return hasReached(ends, visits);
                });
            }
            assertEquals(6L, visits.value());
        }
    }

    private static boolean hasReached(Map<TopicPartition, Long> ends, ReplicatedOperations<?, ?, ?> count) {
        return ends.keySet().stream()
                .allMatch(
                        each -> count.position(new SourcePartition(each.topic(), each.partition())) >= ends.get(each));
    }
}
