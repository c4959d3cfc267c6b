// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Throws an {@link OutOfMemoryError} once at a chosen step, also within Kafka's own clients. */
public final class Faults implements ProducerInterceptor<byte[], byte[]>, ConsumerInterceptor<byte[], byte[]> {

    enum Step {
        /** The consumer has moved its position, and is about to return the records. */
        FETCHED,
        /** The producer is called. */
        SENDING,
        /** The thread of the producer handles an answer, and ends by the error. */
        ACKNOWLEDGED,
        DECODING,
        JOINING
    }

    private static final String OWNER = "faults.owner";
    private static final Set<String> ARMED = ConcurrentHashMap.newKeySet();

    private String owner = "";

    /** Returns properties whose clients fail at the steps that are armed for an owner. */
    static Properties propertiesOf(String owner) {
        Properties properties = SharedBroker.properties();
        properties.put("interceptor.classes", Faults.class.getName());
        properties.put(OWNER, owner);
        return properties;
    }

    static void arm(String owner, Step step) {
        ARMED.add(owner + step);
    }

    static boolean isArmed(String owner, Step step) {
        return ARMED.contains(owner + step);
    }

    static void reach(String owner, Step step) {
        if (ARMED.remove(owner + step)) {
            throw new OutOfMemoryError("planted at " + step);
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {
        owner = String.valueOf(settings.get(OWNER));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        if (!records.isEmpty() && !Thread.currentThread().getName().matches(".*-(keeper|alarm)")) {
            reach(owner, Step.FETCHED);
        }
        return records;
    }

    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        reach(owner, Step.SENDING);
        return record;
    }

    @Override
    public void onAcknowledgement(RecordMetadata metadata, Exception failure) {
        if (failure == null) {
            reach(owner, Step.ACKNOWLEDGED);
        }
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
}
