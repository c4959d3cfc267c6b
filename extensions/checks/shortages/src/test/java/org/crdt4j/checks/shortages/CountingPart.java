// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.replica.ReplicatedOperations;

/** Counts of the records of a topic, in a shard. The instance "reader" counts them, and any other produces them. */
final class CountingPart extends ShardsPart {

    static final String READER = "reader";

    private final String topic;
    private final ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> counts;
    private final Thread polling = new Thread(this::poll, "polling");
    private TopicReader<OpCounterMap<String>, OpCounterMap.Add<String>> reader;
    private KafkaProducer<String, String> producer;
    private volatile boolean isClosed;

    CountingPart(String broker, String topic, String instance) {
        super(broker, topic, instance);
        this.topic = topic;
        counts = objects.operations("counts", OpCounterMap.<String>type());
        counts.onChange(change -> heard.incrementAndGet());
        Properties properties = properties(broker);
        if (instance.equals(READER)) {
            properties.put("group.id", topic);
            reader = TopicReader.open(properties, topic, counts);
            polling.start();
        } else {
            producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        }
    }

    /* The application polls again after any error. */
    private void poll() {
        Duration timeout = Duration.ofMillis(200);
        long pause = timeout.toNanos();
        LockSupport.parkNanos(1); // the first call needs heap
        while (!isClosed) {
            try {
                reader.poll(timeout, record -> {
                    String element = new String(record.value(), StandardCharsets.UTF_8);
                    return map -> map.increment(element);
                });
            } catch (Throwable failure) {
                Load.log(failure);
                LockSupport.parkNanos(pause);
            }
        }
    }

    @Override
    public CompletableFuture<?> write(String element) {
        CompletableFuture<Void> stored = new CompletableFuture<>();
        var unused = producer.send(new ProducerRecord<>(topic, element, element), (position, failure) -> {
            if (failure == null) {
                stored.complete(null);
            } else {
                stored.completeExceptionally(failure);
            }
        });
        return stored;
    }

    @Override
    public Content content() {
        Map<String, BigInteger> all = counts.read(map -> new HashMap<>(map.value()));
        return new Content(
                all.keySet(),
                all.values().stream().mapToLong(BigInteger::longValueExact).sum());
    }

    @Override
    public String report() {
        return super.report() + (reader == null ? "" : Reports.of(reader));
    }

    @Override
    public void close() {
        isClosed = true;
        if (reader == null) {
            producer.close();
        } else {
            try {
                polling.join();
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
            }
            reader.close();
        }
        super.close();
    }
}
