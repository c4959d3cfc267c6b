// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * Says what the states of a shard are worth: those from the base up to the marker, joined in their order, reflect all changes before an offset.
 *
 * @param shards over how many shards the objects are spread
 * @param next the offset of the first change that may not be reflected
 * @param epoch the leader epoch of the last change before it, by which a broker knows whether the log has lost its end since; -1 if there was none
 * @param lives the newest life of each identity there
 * @param base where the last whole state begins in the topic of states; -1 if there are no states yet
 * @param baseBytes its size
 * @param laterBytes the size of the increments after it
 * @param version what a replica that has joined all of it has seen
 */
record Marker(
        int shards,
        long next,
        int epoch,
        Map<ReplicaId, Integer> lives,
        long base,
        long baseBytes,
        long laterBytes,
        VersionVector version) {

    private static final int FORMAT = 1;

    private static final WireFormat<Marker> WIRE = new WireFormat<>() {
        @Override
        public void write(Marker marker, WireOutput out) {
            out.writeCount(FORMAT);
            out.writeCount(marker.shards);
            out.writeCount(marker.next);
            out.writeCount(marker.epoch + 1L);
            out.writeSize(marker.lives.size());
            marker.lives.forEach((identity, life) -> {
                out.writeReplica(identity);
                out.writeCount(life);
            });
            out.writeCount(marker.base + 1);
            out.writeCount(marker.baseBytes);
            out.writeCount(marker.laterBytes);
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
            int epoch = Math.toIntExact(in.readCount()) - 1;
            Map<ReplicaId, Integer> lives = new HashMap<>();
            for (int left = in.readSize(); left > 0; left--) {
                lives.put(in.readReplica(), Math.toIntExact(in.readCount()));
            }
            return new Marker(
                    shards,
                    next,
                    epoch,
                    lives,
                    in.readCount() - 1,
                    in.readCount(),
                    in.readCount(),
                    WireFormat.versionVector().read(in));
        }
    };

    /** Before anything was written. */
    static Marker none(int shards) {
        return new Marker(shards, 0, -1, Map.of(), -1, 0, 0, VersionVector.empty());
    }

    boolean hasStates() {
        return base >= 0;
    }

    /** Whether the increments outweigh the whole state, so that reading them takes more than twice as long. */
    boolean isOutweighed() {
        return laterBytes > baseBytes;
    }

    byte[] toBytes() {
        return Codec.standard().encode(WIRE, this);
    }

    static Marker parse(byte[] bytes) {
        return Codec.standard().decode(WIRE, bytes);
    }
}
