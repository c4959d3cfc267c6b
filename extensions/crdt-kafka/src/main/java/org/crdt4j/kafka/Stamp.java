// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * The header of a {@link Marker}, which says where its offsets are valid. 0.2.0 ignores it and writes none.
 *
 * @param topicIds see {@link TopicLayout#topicIds}
 * @param partition the shard; -1 if the marker has no stamp
 */
record Stamp(long topicIds, int partition) {

    static final Stamp NONE = new Stamp(0, -1);

    /* another format needs another name */
    private static final String HEADER = "s1";

    /* A time and two versions follow, by which 0.3.0 compacts. Empty versions let it drop nothing. */
    private static final WireFormat<Stamp> WIRE = new WireFormat<>() {
        @Override
        public void write(Stamp stamp, WireOutput out) {
            out.writeCount(stamp.topicIds);
            out.writeCount(stamp.partition);
            out.writeCount(0);
            WireFormat.versionVector().write(VersionVector.empty(), out);
            WireFormat.versionVector().write(VersionVector.empty(), out);
        }

        @Override
        public Stamp read(WireInput in) {
            Stamp stamp = new Stamp(in.readCount(), Math.toIntExact(in.readCount()));
            in.readCount();
            WireFormat.versionVector().read(in);
            WireFormat.versionVector().read(in);
            return stamp;
        }
    };

    void addTo(Headers headers) {
        headers.add(HEADER, Codec.standard().encode(WIRE, this));
    }

    static Stamp of(Headers headers) {
        Header header = headers.lastHeader(HEADER);
        return header == null ? NONE : Codec.standard().decode(WIRE, header.value());
    }
}
