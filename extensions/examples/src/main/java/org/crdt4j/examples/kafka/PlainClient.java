// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The floor: a producer and a consumer with the settings of an instance, which do nothing with the records. */
final class PlainClient implements AutoCloseable {

    private final TopicPartition log;
    private final Producer<byte[], byte[]> producer;
    private final Consumer<byte[], byte[]> consumer;
    private final Thread reader = new Thread(this::read, "plain-reader");
    private IntConsumer received = count -> {};

    PlainClient(Topic topic) {
        topic.builder().open().close(); // makes the topic
        log = new TopicPartition(topic.name() + ".changes", 0);
        Properties sending = topic.broker().properties();
        sending.put("acks", "all");
        sending.put("linger.ms", "0");
        sending.put("compression.type", "lz4");
        producer = new KafkaProducer<>(sending, new ByteArraySerializer(), new ByteArraySerializer());
        producer.partitionsFor(log.topic());
        Properties reading = topic.broker().properties();
        reading.put("isolation.level", "read_committed");
        reading.put("max.poll.records", "5000");
        reading.put("fetch.max.wait.ms", "100");
        consumer = new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Reads the log from its beginning, and reports the number of records of each poll. */
    void follow(IntConsumer counts) {
        received = counts;
        consumer.assign(List.of(log));
        consumer.seek(log, 0);
        consumer.poll(Duration.ofMillis(200)); // connects
        reader.start();
    }

    private void read() {
        try {
            while (true) {
                int count = consumer.poll(Duration.ofMillis(500)).count();
                if (count > 0) {
                    received.accept(count);
                }
            }
        } catch (WakeupException closing) { // the end
        }
    }

    /** Sends a message under a key that is as long as that of a change. */
    void send(int number, byte[] message) {
        byte[] key = {1, 2, 3, 4, 5, (byte) (number >> 16), (byte) (number >> 8), (byte) number};
        var _ = producer.send(new ProducerRecord<>(log.topic(), 0, key, message));
    }

    @Override
    public void close() {
        consumer.wakeup();
        try {
            reader.join();
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
        consumer.close();
        producer.close();
    }
}
