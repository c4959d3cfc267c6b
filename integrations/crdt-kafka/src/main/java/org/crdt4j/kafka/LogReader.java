// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.jspecify.annotations.Nullable;

/** Loads a shard: finds the last marker, then reads the states and the changes after them. Not thread-safe. */
final class LogReader {

    private static final Duration POLL = Duration.ofMillis(200);

    /* The last marker is among the last records, unless a writer died during a long increment. */
    private static final int FIRST_WINDOW = 4;
    private static final int WINDOW_GROWTH = 32;

    private final Consumer<byte[], byte[]> consumer;
    private final TopicPartition changes;
    private final TopicPartition states;
    private final int shards;
    private final long timeoutNanos;
    private final Runnable beforePoll;
    private long waitedNanos;

    /* a marker that was written before there were states */
    private @Nullable StoredMarker beginning;

    LogReader(Consumer<byte[], byte[]> consumer, TopicLayout layout, int partition) {
        this(consumer, layout, partition, () -> {});
    }

    LogReader(Consumer<byte[], byte[]> consumer, TopicLayout layout, int partition, Runnable beforePoll) {
        this.beforePoll = beforePoll;
        this.consumer = consumer;
        this.changes = new TopicPartition(layout.changes(), partition);
        this.states = new TopicPartition(layout.states(), partition);
        this.shards = layout.shards();
        this.timeoutNanos = layout.timeout().toNanos();
    }

    /** A marker and its offset, which is -1 if none was written yet. */
    record StoredMarker(long offset, Marker marker) {}

    /* Both topics stay assigned: a new topic makes a consumer request metadata, which it does at most every 100 ms. */
    private void read(TopicPartition from, long offset, int leaderEpoch) {
        List<TopicPartition> both = List.of(states, changes);
        consumer.assign(both);
        for (TopicPartition each : both) {
            if (each.equals(from)) {
                consumer.resume(List.of(each));
                Optional<Integer> known = leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
                consumer.seek(each, new OffsetAndMetadata(offset, known, ""));
            } else {
                consumer.pause(List.of(each));
                consumer.seek(each, 0);
            }
        }
    }

    private ConsumerRecords<byte[], byte[]> poll() {
        beforePoll.run();
        long start = System.nanoTime();
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        waitedNanos = records.isEmpty() ? waitedNanos + System.nanoTime() - start : 0;
        if (waitedNanos > timeoutNanos) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "partition " + changes.partition() + " of " + changes.topic()
                            + " cannot be read: no broker has answered for " + timeoutNanos / 1_000_000_000
                            + " s. Check that the brokers run and that this process may read the topics");
        }
        return records;
    }

    /** Returns the last marker, or that of an empty shard if there is none and no change was deleted. */
    StoredMarker newestMarker() {
        while (true) {
            try {
                return searchMarker();
            } catch (OffsetOutOfRangeException replaced) { // by a new base, while it was searched
            }
        }
    }

    private StoredMarker searchMarker() {
        read(states, 0, -1);
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(List.of(states, changes));
        long begin = Objects.requireNonNull(begins.get(states));
        long firstChange = Objects.requireNonNull(begins.get(changes));
        long end = end(consumer, states);
        for (long window = FIRST_WINDOW; ; window *= WINDOW_GROWTH) {
            long start = Math.max(begin, end - window);
            StoredMarker best = newestMarker(start, end, begin, firstChange);
            if (best != null) {
                return best;
            }
            if (start == begin) {
                if (firstChange > 0) {
                    throw new KafkaObjectsException(
                            Reason.DATA_MISSING,
                            "changes before " + firstChange + " have left partition " + changes.partition() + " of "
                                    + changes.topic() + ", and no states reflect them. Put the topic "
                                    + states.topic() + " back from a backup; a longer retention gives more time");
                }
                StoredMarker first = beginning;
                return first == null ? new StoredMarker(-1, Marker.none(shards)) : first;
            }
        }
    }

    private @Nullable StoredMarker newestMarker(long start, long end, long begin, long firstChange) {
        consumer.seek(states, start);
        StoredMarker best = null;
        while (consumer.position(states) < end) {
            for (ConsumerRecord<byte[], byte[]> record : poll()) {
                if (record.key() != null && record.offset() < end) {
                    Marker marker = Marker.parse(record.value());
                    checkShards(marker);
                    StoredMarker stored = new StoredMarker(record.offset(), marker);
                    if (!marker.hasStates()) {
                        beginning = stored;
                    } else if (marker.next() >= firstChange && marker.base() >= begin) {
                        best = stored;
                    }
                }
            }
        }
        return best;
    }

    private void checkShards(Marker marker) {
        if (marker.shards() != shards) {
            throw new KafkaObjectsException(
                    Reason.WRONG_TOPIC,
                    "the objects of " + changes.topic() + " are spread over " + marker.shards() + " shards, not "
                            + shards + ": open them with shards(" + marker.shards() + ")");
        }
    }

    /** Joins the newest states into a replica, which need not be empty, and returns their marker. */
    Marker load(Inbox inbox) {
        while (true) {
            try {
                return loadOnce(inbox);
            } catch (OffsetOutOfRangeException replaced) { // while it was read; joining twice does no harm
            }
        }
    }

    private Marker loadOnce(Inbox inbox) {
        StoredMarker stored = newestMarker();
        if (stored.marker.hasStates()) {
            read(states, stored.marker.base(), -1);
            OpenBundles bundles = new OpenBundles();
            while (consumer.position(states) < stored.offset) {
                for (ConsumerRecord<byte[], byte[]> record : poll()) {
                    Bundle bundle = Bundle.of(record.headers());
                    if (record.offset() < stored.offset && bundle != null) {
                        byte[] message = bundles.take(record, bundle, true).message();
                        if (message != null) {
                            inbox.takeState(message);
                        }
                    }
                }
            }
        }
        return stored.marker;
    }

    /**
     * Reads changes up to an offset and until no bundle is open. Returns whether the log was truncated since the states were
     * written.
     */
    boolean readChanges(Inbox inbox, long until) {
        boolean isTruncated = false;
        read(changes, inbox.position(), inbox.leaderEpoch());
        boolean isChecked = inbox.position() < until; // by the first poll
        while (!isChecked || inbox.position() < until || inbox.hasOpenBundles()) {
            try {
                if (isChecked) {
                    poll().forEach(inbox::take);
                    inbox.moveTo(Math.max(inbox.position(), consumer.position(changes)));
                } else {
                    isChecked = true;
                    checkPosition();
                }
            } catch (OffsetOutOfRangeException outside) {
                long truncatedAt = truncationOffset(consumer, changes, outside);
                if (truncatedAt < 0) {
                    throw outside;
                }
                isTruncated = true;
                inbox.rewind(truncatedAt);
                read(changes, truncatedAt, -1);
            }
        }
        return isTruncated;
    }

    /* A marker may point beyond the end of a truncated log; records written there later would be skipped. */
    private void checkPosition() {
        long position = consumer.position(changes); // makes the broker validate the leader epoch
        if (position > end(consumer, changes)) {
            throw new OffsetOutOfRangeException(Map.of(changes, position));
        }
    }

    /** Returns the last stable offset: the end of the log, or the start of the first open transaction. */
    static long end(Consumer<byte[], byte[]> consumer, TopicPartition log) {
        return Objects.requireNonNull(consumer.endOffsets(List.of(log)).get(log));
    }

    /** Returns the offset at which a log was truncated, or -1 if its beginning was deleted instead. */
    static long truncationOffset(
            Consumer<byte[], byte[]> consumer, TopicPartition log, OffsetOutOfRangeException outside) {
        if (outside instanceof LogTruncationException truncation) {
            OffsetAndMetadata divergent = truncation.divergentOffsets().get(log);
            if (divergent != null) {
                return divergent.offset();
            }
        }
        long end = end(consumer, log);
        Long asked = outside.offsetOutOfRangePartitions().get(log);
        return asked != null && asked > end ? end : -1;
    }
}
