// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The header of a {@link Marker}: where its offsets are valid, and how far the shard may be compacted. 0.2.0 ignores it and writes none.
 *
 * @param topicIds see {@link TopicLayout#topicIds}
 * @param partition the shard; -1 if the marker has no stamp
 * @param notedAt when the version {@code noted} was in the log, in milliseconds since 1970
 * @param settled a version that has been in the log for so long that every instance is taken to have it
 */
record Stamp(long topicIds, int partition, long notedAt, VersionVector noted, VersionVector settled) {

    static final Stamp NONE = new Stamp(0, -1, 0, VersionVector.empty(), VersionVector.empty());

    /* another format needs another name */
    private static final String HEADER = "s1";

    private static final WireFormat<Stamp> WIRE = new WireFormat<>() {
        @Override
        public void write(Stamp stamp, WireOutput out) {
            out.writeCount(stamp.topicIds);
            out.writeCount(stamp.partition);
            out.writeCount(stamp.notedAt);
            WireFormat.versionVector().write(stamp.noted, out);
            WireFormat.versionVector().write(stamp.settled, out);
        }

        @Override
        public Stamp read(WireInput in) {
            return new Stamp(
                    in.readCount(),
                    Math.toIntExact(in.readCount()),
                    in.readCount(),
                    WireFormat.versionVector().read(in),
                    WireFormat.versionVector().read(in));
        }
    };

    /**
     * Returns the stamp of the next marker. The log does not say which instances still run, so a version settles by its age.
     *
     * @param patience how long an instance may be cut off
     */
    Stamp next(TopicLayout layout, int shard, VersionVector version, Duration patience) {
        long now = System.currentTimeMillis();
        boolean isDue = partition < 0 || Duration.ofMillis(now - notedAt).compareTo(patience) >= 0;
        return isDue
                ? new Stamp(layout.topicIds(), shard, now, version, noted)
                : new Stamp(layout.topicIds(), shard, notedAt, noted, settled);
    }

    void addTo(Headers headers) {
        headers.add(HEADER, Codec.standard().encode(WIRE, this));
    }

    static Stamp of(Headers headers) {
        Header header = headers.lastHeader(HEADER);
        return header == null ? NONE : Codec.standard().decode(WIRE, header.value());
    }
}
