// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotSet;
import org.crdt4j.crdt.WireFormat;

/**
 * An operation on a flag: turns it on or off and replaces the operations that its author had seen.
 *
 * @param isEnabling whether it turns the flag on
 * @param observed the dots of the current operations that its author had seen
 */
@InternalApi
public record FlagOperation(boolean isEnabling, DotSet observed) {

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
}
