// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.time.Instant;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.LimitExceededException;

/**
 * The place of one event in an event log. It identifies the event, regardless of how often and to which consumer the log delivers it.
 *
 * <p>All consumers give the same {@linkplain #tag tag} to the operation that they create from an event. So it is the same operation
 * everywhere and counts once: the delivery recognises a repetition, and states that contain it can be joined. This requires that all
 * consumers create the <em>same</em> operation, which must depend only on the event and not on what they have seen; {@link SourceConsumer}
 * ensures the latter.
 *
 * @param topic the name of the log, see {@link SourcePartition}
 * @param partition the number of the partition, from 0
 * @param offset the offset in the partition, from 0
 */
public record SourceId(String topic, int partition, long offset) {

    /** Refuses places that are out of range. */
    public SourceId {
        if (offset < 0 || offset == Long.MAX_VALUE) {
            throw new IllegalArgumentException("an offset is from 0 to 2^63 - 2: " + offset);
        }
        if (partition < 0) {
            throw new IllegalArgumentException("a partition is not negative: " + partition);
        }
    }

    /** Returns the partition of the event. */
    public SourcePartition source() {
        return new SourcePartition(topic, partition);
    }

    /**
     * Returns the name of the event.
     *
     * @return a dot whose replica is the partition's {@linkplain SourcePartition#origin() origin}, and whose counter is the offset plus one
     */
    public Dot dot() {
        return new Dot(source().origin(), offset + 1);
    }

    /**
     * Tags the operation created from the event. It depends only on the earlier events of its partition.
     *
     * @param <O> the operation
     * @param operation the operation, which must depend only on the event
     * @param eventTime the event's own time, never the time of reading
     * @return the operation, the same at every consumer
     */
    public <O> Tagged<O> tag(O operation, HybridTimestamp eventTime) {
        return new Tagged<>(operation, dot(), VersionVector.empty(), eventTime);
    }

    /**
     * Tags the operation created from the event, with a time in milliseconds; fractions of a millisecond are dropped.
     *
     * @param <O> the operation
     * @param operation the operation, which must depend only on the event
     * @param eventTime the event's own time, never the time of reading
     * @return the operation, the same at every consumer
     * @throws LimitExceededException if the time is before 1970 or after the year 10889
     */
    public <O> Tagged<O> tag(O operation, Instant eventTime) {
        return tag(operation, timeOf(eventTime));
    }

    static HybridTimestamp timeOf(Instant eventTime) {
        if (eventTime.isBefore(Instant.EPOCH) || eventTime.isAfter(Instant.ofEpochMilli(HybridTimestamp.MAX_MILLIS))) {
            throw new LimitExceededException("event time " + eventTime
                    + " is before 1970 or after the year 10889: take another time of the event, the same at"
                    + " all consumers");
        }
        return HybridTimestamp.of(eventTime.toEpochMilli(), 0);
    }

    @Override
    public String toString() {
        return topic + "/" + partition + "@" + offset;
    }
}
