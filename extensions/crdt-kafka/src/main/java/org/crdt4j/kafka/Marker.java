// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The offset up to which the stored states are complete: the states from the base to this marker, joined in order, cover all
 * changes before {@code next}.
 *
 * @param shards the number of shards
 * @param next the offset of the first change that may not be covered
 * @param leaderEpoch of the last covered change, by which a broker detects truncation; -1 if there is none
 * @param epochIds the current {@link Epoch} of each replica ID at that offset
 * @param base the offset of the last full state in the topic of states; -1 if there is none
 * @param baseBytes its size
 * @param incrementBytes the size of the increments after it
 * @param version the version of a replica that has joined all these states
 * @param stamp the header of its record
 * @param isCopy whether it was copied from other topics, so that {@code base} means nothing here; not stored
 */
record Marker(
        int shards,
        long next,
        int leaderEpoch,
        Map<ReplicaId, Integer> epochIds,
        long base,
        long baseBytes,
        long incrementBytes,
        VersionVector version,
        Stamp stamp,
        boolean isCopy) {

    private static final int FORMAT = 1;

    /* A later format keeps this key, so a record with another one is from another program. */
    private static final byte[] KEY = {'m'};

    private static final WireFormat<Marker> WIRE = new WireFormat<>() {
        @Override
        public void write(Marker marker, WireOutput out) {
            out.writeCount(FORMAT);
            out.writeCount(marker.shards);
            out.writeCount(marker.next);
            out.writeCount(marker.leaderEpoch + 1L);
            out.writeSize(marker.epochIds.size());
            marker.epochIds.forEach((replicaId, epochId) -> {
                out.writeReplica(replicaId);
                out.writeCount(epochId);
            });
            out.writeCount(marker.base + 1);
            out.writeCount(marker.baseBytes);
            out.writeCount(marker.incrementBytes);
            WireFormat.versionVector().write(marker.version, out);
        }

        @Override
        public Marker read(WireInput in) {
            long format = in.readCount();
            if (format != FORMAT) {
                throw WireInput.corrupt("a marker of format " + format + ": update this instance");
            }
            int shards = Math.toIntExact(in.readCount());
            long next = in.readCount();
            int leaderEpoch = Math.toIntExact(in.readCount()) - 1;
            Map<ReplicaId, Integer> epochIds = new HashMap<>();
            for (int left = in.readSize(); left > 0; left--) {
                epochIds.put(in.readReplica(), Math.toIntExact(in.readCount()));
            }
            return new Marker(
                    shards,
                    next,
                    leaderEpoch,
                    epochIds,
                    in.readCount() - 1,
                    in.readCount(),
                    in.readCount(),
                    WireFormat.versionVector().read(in),
                    Stamp.NONE,
                    false);
        }
    };

    /** Returns the marker of a shard without states. */
    static Marker none(int shards) {
        return new Marker(shards, 0, -1, Map.of(), -1, 0, 0, VersionVector.empty(), Stamp.NONE, false);
    }

    /** Returns what this marker says in a copy of the topics, where any change may be one that the states do not cover. */
    Marker inCopy(long firstChange) {
        return new Marker(
                shards, firstChange, -1, epochIds, base, baseBytes, incrementBytes, version, Stamp.NONE, true);
    }

    /** Returns a marker of the same states at a later offset. */
    Marker at(long offset, Map<ReplicaId, Integer> epochIdsThere) {
        return new Marker(shards, offset, -1, epochIdsThere, base, baseBytes, incrementBytes, version, stamp, isCopy);
    }

    /** Returns the size of all its states. */
    long bytes() {
        return baseBytes + incrementBytes;
    }

    boolean hasStates() {
        return base >= 0;
    }

    /** Returns whether the increments are larger than the base, which more than doubles the time to load. */
    boolean needsNewBase() {
        return incrementBytes > baseBytes;
    }

    byte[] toBytes() {
        return Codec.standard().encode(WIRE, this);
    }

    ProducerRecord<byte[], byte[]> toRecord(TopicLayout layout, int partition) {
        var record = new ProducerRecord<>(layout.states(), partition, KEY, toBytes());
        if (!stamp.equals(Stamp.NONE)) {
            stamp.addTo(record.headers());
        }
        return record;
    }

    static boolean isMarker(ConsumerRecord<byte[], byte[]> record) {
        return Arrays.equals(record.key(), KEY);
    }

    static Marker parse(ConsumerRecord<byte[], byte[]> record) {
        Marker read = Codec.standard().decode(WIRE, record.value());
        return new Marker(
                read.shards,
                read.next,
                read.leaderEpoch,
                read.epochIds,
                read.base,
                read.baseBytes,
                read.incrementBytes,
                read.version,
                Stamp.of(record.headers()),
                false);
    }
}
