// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.ReplicatedOperations;

/**
 * Keeps a {@link TopicReader} out of its group while its gossip node waits for the data. Without the earlier counts, the reader would choose a
 * second start in a new group. As a member that waits, it would hold partitions that other readers can count. Not thread-safe.
 */
final class Membership {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    /* Each start of a node has a short wait. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<byte[], byte[]> consumer;
    private final String topic;
    private final ConsumerRebalanceListener listener;
    private final ReplicatedOperations<?, ?, ?> object;
    private final LongSupplier ticker;
    private boolean isWaiting;
    private long waitsSince;
    private boolean hasWarned;

    /** Subscribes to the topic. A consumer joins its group only when it is polled. */
    Membership(
            Consumer<byte[], byte[]> consumer,
            String topic,
            ConsumerRebalanceListener listener,
            ReplicatedOperations<?, ?, ?> object,
            LongSupplier ticker) {
        this.consumer = consumer;
        this.topic = topic;
        this.listener = listener;
        this.object = object;
        this.ticker = ticker;
        consumer.subscribe(List.of(topic), listener);
    }

    /** Joins or leaves the group if necessary, and returns whether the consumer may be polled. A node can start after the first poll. */
    boolean update() {
        boolean hasData = HandleInternals.hasData(object);
        if (hasData && isWaiting) {
            consumer.subscribe(List.of(topic), listener);
        } else if (!hasData && !isWaiting) {
            consumer.unsubscribe();
            waitsSince = ticker.getAsLong();
        } else if (!hasData && !hasWarned && ticker.getAsLong() - waitsSince >= QUIET_NANOS) {
            hasWarned = true;
            LOGGER.log(
                    Level.WARNING,
                    "'" + object.name() + "' counts nothing of " + topic
                            + " here until its gossip node has completed its initial"
                            + " sync: check that the seeds of the node answer");
        }
        isWaiting = !hasData;
        return hasData;
    }
}
