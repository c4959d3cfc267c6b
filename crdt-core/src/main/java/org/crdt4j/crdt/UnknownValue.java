// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Arrays;
import org.crdt4j.annotation.InternalApi;

/**
 * A value in a document that this version of the application cannot read, because it has a class, a constant or a component that a later
 * version added. The replica keeps its bytes, stores them and passes them on unchanged.
 *
 * <p>Records and plain values leave such a value out. It appears in change reports, in snapshots, and among the elements that are read by
 * path. Two unknown values are equal if their bytes are. Immutable.
 */
public final class UnknownValue {

    private final byte[] bytes;
    private final int items;
    private final String reason;

    /** Creates a value from its encoded form, which counts as a number of items towards the limit of a message. */
    @InternalApi
    public UnknownValue(byte[] bytes, int items, String reason) {
        this.bytes = bytes.clone();
        this.items = items;
        this.reason = reason;
    }

    /** Returns what this replica does not know, and what to do about it. */
    public String reason() {
        return reason;
    }

    /** Returns a copy of the encoded form. */
    @InternalApi
    public byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the number of items that the value counts towards the limit of a message. */
    @InternalApi
    public int items() {
        return items;
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof UnknownValue other && Arrays.equals(bytes, other.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "UnknownValue[" + bytes.length + " bytes]";
    }
}
