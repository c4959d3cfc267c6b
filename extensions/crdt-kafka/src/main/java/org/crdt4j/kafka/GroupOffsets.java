// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The committed offsets of the group of a {@link TopicReader}. All readers must skip the same offsets, but the beginning of a partition moves. So
 * its first owner stores the start of the count with the offset, where Kafka refuses an owner that has been replaced. Not thread-safe.
 */
final class GroupOffsets {

    static final Duration REQUEST = Duration.ofSeconds(10);

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final String PREFIX = "crdt4j counts from ";
    private static final Pattern METADATA = Pattern.compile(PREFIX + "([0-9]{1,18})( .*)?");

    private final Consumer<byte[], byte[]> consumer;
    private final String object;

    /* A hash stands for the name of the object, since the brokers limit the length of metadata. */
    private final String suffix;
    private boolean hasWarned;

    GroupOffsets(Consumer<byte[], byte[]> consumer, String object) {
        this.consumer = consumer;
        this.object = object;
        suffix = " for " + Integer.toHexString(object.hashCode());
    }

    /**
     * Returns the offset before which no replica has counted anything. If counting began without this group's start, only 0 is certain.
     *
     * @param first the first offset of which the partition has a record or the object a waiting event
     * @param position the position of the object
     */
    long agreeOnStart(TopicPartition log, long first, long position) {
        OffsetAndMetadata committed = consumer.committed(Set.of(log), REQUEST).get(log);
        if (committed == null) {
            long start = position == 0 ? first : 0;
            consumer.commitSync(commit(log, start, Math.max(start, position)), REQUEST);
            return start;
        }
        if (!committed.metadata().endsWith(suffix) && !hasWarned) {
            hasWarned = true;
            LOGGER.log(
                    Level.WARNING,
                    "the group that counts " + log.topic() + " in '" + object
                            + "' has offsets of another consumer or object. If that"
                            + " still runs, each gets only some partitions: give the readers of each object a group.id of their own");
        }
        Matcher stored = METADATA.matcher(committed.metadata());
        return stored.matches() ? Long.parseLong(stored.group(1)) : 0;
    }

    /** Commits a position without waiting. No reader continues from it. */
    void show(TopicPartition log, long start, long position, Runnable onFailure) {
        consumer.commitAsync(commit(log, start, position), (committed, failure) -> {
            if (failure != null) {
                onFailure.run();
            }
        });
    }

    private Map<TopicPartition, OffsetAndMetadata> commit(TopicPartition log, long start, long position) {
        return Map.of(log, new OffsetAndMetadata(position, PREFIX + start + suffix));
    }
}
