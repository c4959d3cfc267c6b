// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/** Makes the clients of Kafka, with the settings on which it depends that nothing is lost. Thread-safe. */
final class Clients implements AutoCloseable {

    static final int ATTEMPT_MILLIS = 10_000;
    private static final int BUFFER_BYTES = 32 << 20;
    private static final int REQUEST_BYTES = 1 << 20;
    private static final int RETRY_MILLIS = 5;

    private final Map<String, Object> common;
    private final Deque<Consumer<byte[], byte[]>> readers = new ArrayDeque<>();
    private boolean closed;

    /* tests shorten it once an instance is open */
    volatile int patienceMillis;

    /** Takes the settings of the application: where the brokers are, and how to authenticate. */
    Clients(Map<String, Object> settings, Duration patience) {
        common = new HashMap<>(settings);
        common.remove("transactional.id"); // these may be there for the application's own clients
        common.remove("group.id");
        patienceMillis = (int) Math.min(Integer.MAX_VALUE, patience.toMillis());
    }

    private Map<String, Object> with(Map<String, ?> ours) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.putAll(ours);
        return settings;
    }

    Admin admin() {
        int limit = Math.max(patienceMillis, ATTEMPT_MILLIS);
        return Admin.create(with(Map.of("default.api.timeout.ms", limit, "request.timeout.ms", ATTEMPT_MILLIS / 2)));
    }

    /** Sends changes one by one. A change that is given up has to be sent again by a bundle, so it is not given up while the process lives. */
    Producer<byte[], byte[]> producer() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("linger.ms", 0);
        settings.put("delivery.timeout.ms", Integer.MAX_VALUE);
        settings.put("max.block.ms", 0); // if the buffer is full, a bundle takes over, see Outlet
        settings.put("metadata.max.idle.ms", Integer.MAX_VALUE); // a send cannot wait for metadata
        return producer(settings);
    }

    /**
     * Writes a record with the {@link #producer()}, which does not wait for metadata or room by itself.
     *
     * @return its offset
     * @throws KafkaObjectsException if it is not acknowledged in time
     */
    long write(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
        String partition = "partition " + record.partition() + " of " + record.topic();
        try {
            while (true) {
                try {
                    return producer.send(record)
                            .get(end - System.nanoTime(), TimeUnit.NANOSECONDS)
                            .offset();
                } catch (ExecutionException failure) {
                    if (!(failure.getCause() instanceof RetriableException) || System.nanoTime() - end > 0) {
                        throw failure;
                    }
                    TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                }
            }
        } catch (ExecutionException | TimeoutException failure) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    partition + " cannot be written, so its objects cannot be opened now. Check that the brokers run"
                            + " and that this process may write the topic; open shards can still be used",
                    failure);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new KafkaObjectsException(Reason.UNREACHABLE, "interrupted while writing " + partition, interruption);
        }
    }

    /** Writes bundles, and states. Only one at a time has the name; one that wakes up later can write nothing any more. */
    Producer<byte[], byte[]> transactional(String name, Duration longest) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("transactional.id", name);
        settings.put("buffer.memory", BUFFER_BYTES); // whatever the application sets for single changes
        settings.put("transaction.timeout.ms", Math.toIntExact(longest.toMillis()));
        settings.put("delivery.timeout.ms", ATTEMPT_MILLIS);
        settings.put("request.timeout.ms", ATTEMPT_MILLIS / 2);
        settings.put("max.block.ms", ATTEMPT_MILLIS);
        return producer(settings);
    }

    private Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        settings.put("key.serializer", ByteArraySerializer.class);
        settings.put("value.serializer", ByteArraySerializer.class);
        settings.put("max.request.size", REQUEST_BYTES);
        settings.put("acks", "all");
        settings.put("enable.idempotence", true);
        settings.put("compression.type", "lz4");
        return new KafkaProducer<>(with(settings));
    }

    /** A consumer that is told what to read, and that notices when it is not there any more. */
    Consumer<byte[], byte[]> consumer(Map<String, ?> more) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("key.deserializer", ByteArrayDeserializer.class);
        settings.put("value.deserializer", ByteArrayDeserializer.class);
        settings.put("auto.offset.reset", "none");
        settings.put("enable.auto.commit", false);
        settings.put("allow.auto.create.topics", false);
        settings.put("isolation.level", "read_committed");
        settings.put("max.poll.records", 5_000);
        settings.put("default.api.timeout.ms", patienceMillis);
        settings.putAll(more);
        return new KafkaConsumer<>(with(settings));
    }

    /** Lends out a consumer for reading up to the end of a partition. */
    <R> R reading(Function<Consumer<byte[], byte[]>, R> use) {
        Consumer<byte[], byte[]> reader;
        synchronized (readers) {
            reader = readers.poll();
        }
        if (reader == null) {
            reader = consumer(Map.of("fetch.max.wait.ms", 10)); // a fetch at the end holds up the next one
        }
        boolean isSound = false;
        try {
            R result = use.apply(reader);
            isSound = true;
            return result;
        } finally {
            giveBack(reader, isSound);
        }
    }

    private void giveBack(Consumer<byte[], byte[]> reader, boolean isSound) {
        synchronized (readers) {
            if (isSound && !closed) {
                readers.add(reader);
                return;
            }
        }
        reader.close(CloseOptions.timeout(Duration.ZERO));
    }

    @Override
    public void close() {
        Collection<Consumer<byte[], byte[]>> left;
        synchronized (readers) {
            closed = true;
            left = new ArrayDeque<>(readers);
            readers.clear();
        }
        left.forEach(reader -> reader.close(CloseOptions.timeout(Duration.ZERO)));
    }
}
