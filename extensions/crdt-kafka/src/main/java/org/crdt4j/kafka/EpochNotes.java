// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * Proves that records which the brokers have deleted were no changes. Each opening of a shard writes an epoch record, even for a read. If the
 * changes have a retention, the instance repeats that record among the states, where earlier releases skip it. Not thread-safe.
 */
final class EpochNotes {

    /* The header has the ids of the topics and the offset of the epoch record, and the value is its key. */
    private static final String HEADER = "epoch";
    private static final int HEADER_BYTES = 2 * Long.BYTES;

    private final long topicIds;
    private final Map<Long, Epoch> byOffset = new HashMap<>();

    EpochNotes(long topicIds) {
        this.topicIds = topicIds;
    }

    static ProducerRecord<byte[], byte[]> recordOf(TopicLayout layout, int partition, Epoch epoch) {
        var record = new ProducerRecord<byte[], byte[]>(
                layout.states(), partition, null, ChangeKey.ofEpoch(epoch.replicaId(), epoch.id()));
        record.headers()
                .add(
                        HEADER,
                        ByteBuffer.allocate(HEADER_BYTES)
                                .putLong(layout.topicIds())
                                .putLong(epoch.offset())
                                .array());
        return record;
    }

    /** Takes any record of the states. */
    void take(ConsumerRecord<byte[], byte[]> record) {
        Header header = record.headers().lastHeader(HEADER);
        if (header == null || header.value() == null || header.value().length != HEADER_BYTES) {
            return;
        }
        ByteBuffer place = ByteBuffer.wrap(header.value());
        ChangeKey key = ChangeKey.parse(record.value());
        ReplicaId replicaId = key.replicaId();
        if (place.getLong() == topicIds && replicaId != null) { // a copy of the topics has other offsets
            long offset = place.getLong();
            byOffset.put(offset, new Epoch(offset, replicaId, key.epochId()));
        }
    }

    /** Returns what a marker says about a log that begins at an offset, or null if a change after the marker may have been deleted. */
    @Nullable
    Marker advance(Marker marker, long firstChange) {
        if (marker.next() >= firstChange) {
            return marker;
        }
        Map<ReplicaId, Integer> epochIds = new HashMap<>(marker.epochIds());
        for (long offset = marker.next(); offset < firstChange; offset++) {
            Epoch epoch = byOffset.get(offset);
            if (epoch == null) {
                return null;
            }
            epochIds.put(epoch.replicaId(), epoch.id());
        }
        return marker.at(firstChange, epochIds);
    }
}
