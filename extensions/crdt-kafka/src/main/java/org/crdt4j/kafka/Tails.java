// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads the changes after the markers of some shards in order to count them. Offsets tell only the number of records, and the instance that
 * writes the states of a shard need not have it open. Not thread-safe.
 */
final class Tails implements AutoCloseable {

    private static final Duration POLL = Duration.ofSeconds(1);

    private final Clients clients;
    private final String topic;
    private final long limit;
    private final Map<TopicPartition, Tail> tails = new HashMap<>();

    /* It keeps its assignment, since Kafka's client logs each new one. */
    private @Nullable Consumer<byte[], byte[]> consumer;
    private @Nullable RepeatedRequests fetches;
    private boolean isInterrupted;

    Tails(Clients clients, String topic, long limit) {
        this.clients = clients;
        this.topic = topic;
        this.limit = limit;
    }

    /**
     * Counts the new records, and returns the logs whose states are due. It may stop early, and then goes on at the next call.
     *
     * @param markers the offset of the newest marker of each log
     */
    Set<TopicPartition> findLong(Map<TopicPartition, Long> markers, Map<TopicPartition, Long> ends) {
        if (markers.entrySet().stream().allMatch(each -> each.getValue() >= ends.getOrDefault(each.getKey(), 0L))) {
            return Set.of();
        }
        if (isInterrupted) { // the consumer may be ahead of the counts, or broken
            close();
        }
        isInterrupted = true;
        Consumer<byte[], byte[]> reader = assigned(markers);
        for (boolean hasRead = true; hasRead && resumeUnread(reader, ends); ) {
            ConsumerRecords<byte[], byte[]> records = reader.poll(POLL);
            tails.forEach((log, tail) ->
                    records.records(log).forEach(record -> tail.add(record, ChangeKey.parse(record.key()))));
            hasRead = !records.isEmpty();
            watch(reader, hasRead);
        }
        isInterrupted = false;
        return tails.entrySet().stream()
                .filter(each -> each.getValue().reaches(limit))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /* A fetch may also time out because the next call comes late, so only the timeouts since the last progress count. */
    private void watch(Consumer<byte[], byte[]> reader, boolean hasRead) {
        if (fetches == null || hasRead) {
            fetches = clients.watchFetches(reader, topic);
        }
        fetches.check();
    }

    private Consumer<byte[], byte[]> assigned(Map<TopicPartition, Long> markers) {
        Consumer<byte[], byte[]> reader = consumer != null
                ? consumer
                : clients.consumer(Map.of("fetch.max.wait.ms", 10, "auto.offset.reset", "earliest"));
        consumer = reader;
        if (!tails.keySet().equals(markers.keySet())) {
            reader.assign(markers.keySet());
            tails.keySet().retainAll(markers.keySet());
        }
        markers.forEach((log, next) -> {
            Tail known = tails.get(log);
            if (known == null || known.from != next) {
                tails.put(log, new Tail(next));
                reader.seek(log, next);
            }
        });
        return reader;
    }

    /* Returns whether any log has to be read further. */
    private boolean resumeUnread(Consumer<byte[], byte[]> reader, Map<TopicPartition, Long> ends) {
        List<TopicPartition> unread = new ArrayList<>();
        tails.forEach((log, tail) -> {
            if (!tail.reaches(limit) && reader.position(log) < ends.getOrDefault(log, 0L)) {
                unread.add(log);
            }
        });
        reader.pause(tails.keySet());
        reader.resume(unread);
        return !unread.isEmpty();
    }

    @Override
    public void close() {
        Consumer<byte[], byte[]> present = consumer;
        consumer = null;
        fetches = null;
        tails.clear();
        if (present != null) {
            Clients.close(present, Duration.ZERO);
        }
    }
}
