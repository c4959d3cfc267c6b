// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotSet;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * An operation on a flag: turns it on or off and replaces the operations that its author had seen.
 *
 * @param isEnabling whether it turns the flag on
 * @param observed the dots of the current operations that its author had seen
 */
@InternalApi
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
public record FlagOperation(boolean isEnabling, DotSet observed) implements Serializable {

    /** Refuses null. */
    public FlagOperation {
        Objects.requireNonNull(observed, "observed");
    }

    /** Returns the format of these operations. */
    static WireFormat<FlagOperation> format() {
        return WireFormat.of(
                Formats.FLAG,
                FlagOperation::isEnabling,
                WireFormat.dotSet(),
                FlagOperation::observed,
                FlagOperation::new);
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
