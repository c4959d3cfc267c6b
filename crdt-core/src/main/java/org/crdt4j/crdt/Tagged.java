// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * An operation as it is sent: with its dot, its dependencies and its time.
 *
 * @param <O> the operation
 * @param operation the operation itself
 * @param dot its unique name
 * @param dependencies the events of <em>other</em> replicas that its author had seen and that the author's previous operation did not
 * depend on; the author's own previous operations are always required
 * @param time the time when it was made
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record Tagged<O>(O operation, Dot dot, VersionVector dependencies, HybridTimestamp time)
        implements Serializable {

    /**
     * Returns the format of tagged operations.
     *
     * @param <O> the operation
     * @param operation how the operation is written
     */
    public static <O> WireFormat<Tagged<O>> format(WireFormat<O> operation) {
        WireFormat<VersionVector> vector = WireFormat.versionVector();
        return new WireFormat<>() {
            @Override
            public void write(Tagged<O> tagged, WireOutput out) {
                out.writeDot(tagged.dot.replica(), tagged.dot.counter());
                vector.write(tagged.dependencies, out);
                out.writeTimestamp(tagged.time);
                operation.write(tagged.operation, out);
            }

            @Override
            public Tagged<O> read(WireInput in) {
                Dot dot = in.readDot(Dot::new);
                VersionVector dependencies = vector.read(in);
                HybridTimestamp time = in.readTimestamp();
                return new Tagged<>(operation.read(in), dot, dependencies, time);
            }
        };
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
