// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.OpCounter;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.replica.ReplicatedOperations;
import org.jspecify.annotations.Nullable;

/**
 * Counts each committed record of a topic once, in an operation-based counter or counter map of a replica, a shard or a space. Not thread-safe.
 *
 * <p>The object itself has the position in each partition, so you need no commit, {@code confirm} or rebalance listener. What a crash loses is
 * read again, and a record that two instances read counts once. The group's offsets show the lag, and resetting them does not move a reader.
 *
 * <p>All readers of an object need the same {@code group.id}, which nothing else may use for that topic. The count begins with the oldest record
 * that a partition has when the group first reads it. A gossip node has to {@code awaitData} before it polls: <b>if the group is new or has
 * expired, a node without the earlier counts chooses a second start, and counts can be lost</b>.
 *
 * @param <T> the counter or counter map
 * @param <O> its operations
 * @since 1.0.0
 */
public final class TopicReader<T, O> implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /* A new partition is paused until its position is known, so a long wait for records is divided. */
    private static final long LONGEST_FETCH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /* The records of a poll are one update. With more, their skipped offsets would often make it send the whole object. */
    private static final int RECORDS_IN_A_POLL = 500;

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, CountedPartition<T, O>> partitions = new LinkedHashMap<>();
    private Runnable beforeReading = () -> {};
    private boolean isClosed;

    TopicReader(
            Consumer<byte[], byte[]> consumer,
            String topic,
            ReplicatedOperations<T, O, ?> object,
            LongSupplier ticker) {
        this.consumer = consumer;
        GroupOffsets offsets = new GroupOffsets(consumer, object.name());
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> logs) {
                consumer.pause(logs);
                for (TopicPartition log : logs) {
                    consumer.seek(log, 0); // without a position, the poll would throw
                    partitions.put(log, new CountedPartition<>(consumer, offsets, log, object, ticker));
                }
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> logs) {
                logs.forEach(partitions::remove);
            }
        });
    }

    /**
     * Opens a reader. If the topic does not exist yet, the reader logs that and waits for it.
     *
     * <p>The process needs the right to Read the topic and the group. A compacted topic is refused only if it may also DescribeConfigs.
     *
     * @param <T> the counter or counter map
     * @param <O> its operations
     * @param properties the settings of a Kafka consumer, with a {@code group.id}. Deserializers, the isolation level, and the settings for
     *     committing and resetting offsets are ignored. Interceptors and reporters are treated as by {@link KafkaObjects#builder}
     * @param object an {@code OpCounterMap}, an {@code OpPnCounter} or an {@code OpGrowOnlyCounter}
     * @throws IllegalArgumentException if the object has another type, if the topic is blank, or if there is no {@code group.id}
     * @throws KafkaObjectsException with {@code WRONG_TOPIC} if the topic is compacted, and with {@code UNREACHABLE} if a property is invalid or
     *     no broker answers within 30 s
     */
    public static <T, O> TopicReader<T, O> open(
            Properties properties, String topic, ReplicatedOperations<T, O, ?> object) {
        ClientVersion.check();
        Map<String, Object> settings = SharedProperties.settingsOf(properties);
        if (topic.isBlank()) {
            throw new IllegalArgumentException("the name of the topic is blank");
        } else if (!(settings.get("group.id") instanceof String group) || group.isBlank()) {
            throw new IllegalArgumentException("the properties have no group.id: give all readers of '" + object.name()
                    + "' the same one, which nothing else uses");
        } else if (!object.read(live -> live instanceof OpCounter || live instanceof OpCounterMap<?>)) {
            throw new IllegalArgumentException("'" + object.name() + "' is no counter or counter map: use an"
                    + " OpCounterMap, an OpPnCounter or an OpGrowOnlyCounter");
        }
        try {
            Clients clients = new Clients(settings, PATIENCE);
            CompactionCheck check = new CompactionCheck(clients, topic);
            check.run();
            TopicReader<T, O> reader =
                    new TopicReader<>(clients.member(settings, RECORDS_IN_A_POLL), topic, object, System::nanoTime);
            reader.beforeReading = check;
            return reader;
        } catch (KafkaException failure) {
            throw CompactionCheck.unreachable(topic, failure);
        }
    }

    /**
     * Counts the next records. Call it in a loop, as you would poll a consumer. To end the loop from another thread, set a flag or interrupt it.
     *
     * <p>If the function throws, or the object refuses its change, the earlier records and those of other partitions are counted, and then
     * that exception is thrown. You may go on polling: the record is tried again, and only its partition waits.
     *
     * @param timeout how long to wait for records. Finding the position in a newly assigned partition can take longer
     * @param changeOf returns the change for a record, or null if the record counts nothing. It may be called several times for one record, and
     *     must give the same result each time and at every instance
     * @throws KafkaObjectsException with {@code DATA_MISSING} if the topic lacks the records that the object needs next, and no other replica has
     *     supplied their counts within 30 s. The message has the offsets and the remedy, and the other partitions go on
     */
    public void poll(
            Duration timeout,
            Function<ConsumerRecord<byte[], byte[]>, @Nullable Function<? super T, ? extends O>> changeOf) {
        Objects.requireNonNull(changeOf, "changeOf");
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout is negative: " + timeout);
        } else if (isClosed) {
            throw new KafkaObjectsException(Reason.CLOSED, "the reader is closed");
        }
        long start = System.nanoTime();
        long limit = TimeUnit.NANOSECONDS.convert(timeout);
        long left = limit;
        do {
            ConsumerRecords<byte[], byte[]> records = fetch(Duration.ofNanos(Math.min(left, LONGEST_FETCH_NANOS)));
            count(records, changeOf);
            left = records.isEmpty() ? limit - (System.nanoTime() - start) : 0;
        } while (left > 0);
    }

    private ConsumerRecords<byte[], byte[]> fetch(Duration timeout) {
        partitions.values().forEach(CountedPartition::beforeFetch);
        try {
            return consumer.poll(timeout);
        } catch (OffsetOutOfRangeException outside) {
            outside.partitions()
                    .forEach(log -> Objects.requireNonNull(partitions.get(log)).pause());
            if (outside instanceof LogTruncationException) {
                throw new KafkaObjectsException(
                        Reason.DATA_MISSING,
                        "Kafka has lost records that were counted, before the offsets "
                                + outside.offsetOutOfRangePartitions()
                                + ". New records with their offsets will not count. For exact totals, count the topic in a new object with a new group.id",
                        outside);
            }
            return ConsumerRecords.empty();
        }
    }

    private void count(
            ConsumerRecords<byte[], byte[]> records,
            Function<ConsumerRecord<byte[], byte[]>, @Nullable Function<? super T, ? extends O>> changeOf) {
        if (!partitions.isEmpty()) {
            beforeReading.run();
        }
        Map<TopicPartition, OffsetAndMetadata> ends = Clients.nextOffsets(records);
        Exception first = null;
        for (CountedPartition<T, O> partition : List.copyOf(partitions.values())) {
            try {
                partition.afterFetch(records.records(partition.log), ends.get(partition.log), changeOf);
            } catch (Exception failure) { // a function in Kotlin may throw a checked one
                first = first == null ? failure : combined(first, failure);
            }
        }
        if (first != null) {
            TopicReader.<RuntimeException>rethrow(first);
        }
    }

    /* Retention usually overtakes several partitions, and one stop of the readers should be enough to repair them all. */
    private static Exception combined(Exception first, Exception second) {
        return isDataMissing(first) && isDataMissing(second)
                ? new KafkaObjectsException(Reason.DATA_MISSING, first.getMessage() + ".\n" + second.getMessage())
                : first;
    }

    private static boolean isDataMissing(Exception failure) {
        return failure instanceof KafkaObjectsException known && known.reason() == Reason.DATA_MISSING;
    }

    @SuppressWarnings("unchecked") // the cast is erased, so a checked exception passes unchanged
    private static <X extends Exception> void rethrow(Exception failure) throws X {
        throw (X) failure;
    }

    /** Leaves the group. The object stays open. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            try {
                partitions.values().forEach(CountedPartition::showProgress);
            } catch (KafkaException notShown) { // only the lag of the group is out of date
            } finally {
                Clients.close(consumer, PATIENCE);
            }
        }
    }
}
