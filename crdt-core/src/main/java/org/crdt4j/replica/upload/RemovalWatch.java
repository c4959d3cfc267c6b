// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/**
 * A format that passes on the events which a delta removes without having them in its context, however deeply they are nested.
 *
 * @param removals receives the highest such event of a replica
 */
record RemovalWatch<D>(WireFormat<D> format, DotConsumer removals) implements WireFormat<D> {

    @Override
    public void write(D value, WireOutput out) {
        format.write(value, out);
    }

    @Override
    public D read(WireInput in) {
        return format.read(new Watching(in, removals));
    }

    private record Watching(WireInput in, DotConsumer removals) implements WireInput {

        @Override
        public void noteRemoval(ReplicaId origin, long event) {
            removals.accept(origin, event);
        }

        @Override
        public long readCount() {
            return in.readCount();
        }

        @Override
        public int readSize() {
            return in.readSize();
        }

        @Override
        public long readSigned() {
            return in.readSigned();
        }

        @Override
        public ReplicaId readReplica() {
            return in.readReplica();
        }

        @Override
        public <T> T readDot(DotReader<T> reader) {
            return in.readDot(reader);
        }

        @Override
        public HybridTimestamp readTimestamp() {
            return in.readTimestamp();
        }

        @Override
        public Object readValue() {
            return in.readValue();
        }

        @Override
        public Object readCompared() {
            return in.readCompared();
        }

        @Override
        public Object readKey() {
            return in.readKey();
        }

        @Override
        public byte[] readBytes() {
            return in.readBytes();
        }
    }
}
