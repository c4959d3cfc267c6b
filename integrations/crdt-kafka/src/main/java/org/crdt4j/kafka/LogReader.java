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

/** Reads the two logs of a shard from where a newcomer has to begin. Belongs to one thread. */
final class LogReader {

    private static final Duration POLL = Duration.ofMillis(200);

    /* the last marker is among the last records; if a long increment was being written when its writer died, further back */
    private static final int FIRST_WINDOW = 4;
    private static final int WIDER = 32;

    private final Consumer<byte[], byte[]> consumer;
    private final TopicPartition changes;
    private final TopicPartition states;
    private final int shards;
    private final long patienceNanos;
    private final Runnable beforePoll;
    private long waitedNanos;

    /* a marker that was written before there were states */
    private @Nullable Place beginning;

    LogReader(Consumer<byte[], byte[]> consumer, Layout layout, int partition) {
        this(consumer, layout, partition, () -> {});
    }

    LogReader(Consumer<byte[], byte[]> consumer, Layout layout, int partition, Runnable beforePoll) {
        this.beforePoll = beforePoll;
        this.consumer = consumer;
        this.changes = new TopicPartition(layout.changes(), partition);
        this.states = new TopicPartition(layout.states(), partition);
        this.shards = layout.shards();
        this.patienceNanos = layout.patience().toNanos();
    }

    /**
     * The last marker.
     *
     * @param offset where it is; -1 if there is none yet
     * @param marker what it says
     */
    record Place(long offset, Marker marker) {}

    /* Both logs stay assigned: whenever a topic is new to a consumer it asks for metadata, and that at most every 100 ms. */
    private void read(TopicPartition from, long offset, int epoch) {
        List<TopicPartition> both = List.of(states, changes);
        consumer.assign(both);
        for (TopicPartition each : both) {
            if (each.equals(from)) {
                consumer.resume(List.of(each));
                Optional<Integer> known = epoch < 0 ? Optional.empty() : Optional.of(epoch);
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
        if (waitedNanos > patienceNanos) {
            throw new KafkaObjectsException(
                    Reason.UNREACHABLE,
                    "partition " + changes.partition() + " of " + changes.topic()
                            + " cannot be read: no broker has answered for " + patienceNanos / 1_000_000_000
                            + " s. Check that the brokers run and that this process may read the topics");
        }
        return records;
    }

    /** The last marker; one of an empty shard if all changes are still there. */
    Place newestMarker() {
        while (true) {
            try {
                return searchMarker();
            } catch (OffsetOutOfRangeException replaced) { // by a new base, while it was searched
            }
        }
    }

    private Place searchMarker() {
        read(states, 0, -1);
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(List.of(states, changes));
        long begin = Objects.requireNonNull(begins.get(states));
        long firstChange = Objects.requireNonNull(begins.get(changes));
        long end = end(consumer, states);
        for (long window = FIRST_WINDOW; ; window *= WIDER) {
            long start = Math.max(begin, end - window);
            Place best = newestMarker(start, end, begin, firstChange);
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
                Place first = beginning;
                return first == null ? new Place(-1, Marker.none(shards)) : first;
            }
        }
    }

    private @Nullable Place newestMarker(long start, long end, long begin, long firstChange) {
        consumer.seek(states, start);
        Place best = null;
        while (consumer.position(states) < end) {
            for (ConsumerRecord<byte[], byte[]> record : poll()) {
                if (record.key() != null && record.offset() < end) {
                    Marker marker = Marker.parse(record.value());
                    checkShards(marker);
                    Place place = new Place(record.offset(), marker);
                    if (!marker.hasStates()) {
                        beginning = place;
                    } else if (marker.next() >= firstChange && marker.base() >= begin) {
                        best = place;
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

    /** Joins the newest states into a replica, which may hold something already; returns their marker. */
    Marker load(Intake intake) {
        while (true) {
            try {
                return loadOnce(intake);
            } catch (OffsetOutOfRangeException replaced) { // while it was read; joining twice does no harm
            }
        }
    }

    private Marker loadOnce(Intake intake) {
        Place place = newestMarker();
        if (place.marker.hasStates()) {
            read(states, place.marker.base(), -1);
            OpenBundles bundles = new OpenBundles();
            while (consumer.position(states) < place.offset) {
                for (ConsumerRecord<byte[], byte[]> record : poll()) {
                    Bundle bundle = Bundle.of(record.headers());
                    if (record.offset() < place.offset && bundle != null) {
                        byte[] message = bundles.take(record, bundle, true).message();
                        if (message != null) {
                            intake.takeState(message);
                        }
                    }
                }
            }
        }
        return place.marker;
    }

    /** Reads changes until all before an offset are taken, and no bundle is open. Returns whether the log has lost its end since the states were made. */
    boolean readChanges(Intake intake, long until) {
        boolean hasLostEnd = false;
        read(changes, intake.position(), intake.epoch());
        boolean isChecked = intake.position() < until; // by the first poll
        while (!isChecked || intake.position() < until || intake.hasOpenBundles()) {
            try {
                if (isChecked) {
                    poll().forEach(intake::take);
                    intake.moveTo(Math.max(intake.position(), consumer.position(changes)));
                } else {
                    isChecked = true;
                    checkPosition();
                }
            } catch (OffsetOutOfRangeException outside) {
                long place = placeAfter(consumer, changes, outside);
                if (place < 0) {
                    throw outside;
                }
                hasLostEnd = true;
                intake.goBack(place);
                read(changes, place, -1);
            }
        }
        return hasLostEnd;
    }

    /* A marker may stand beyond the end of a log that has lost its end; what was written there since then would be passed over. */
    private void checkPosition() {
        long position = consumer.position(changes); // has the broker compare the leader epoch
        if (position > end(consumer, changes)) {
            throw new OffsetOutOfRangeException(Map.of(changes, position));
        }
    }

    /** Where the next record will be; before that, transactions that are open. */
    static long end(Consumer<byte[], byte[]> consumer, TopicPartition log) {
        return Objects.requireNonNull(consumer.endOffsets(List.of(log)).get(log));
    }

    /** Where a log goes on that has lost its end; -1 if it has lost its beginning. */
    static long placeAfter(Consumer<byte[], byte[]> consumer, TopicPartition log, OffsetOutOfRangeException outside) {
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
