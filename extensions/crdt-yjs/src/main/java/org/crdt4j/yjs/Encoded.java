// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Arrays;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;

/** An operation: an update in version 1 of the format, which is shorter for a keystroke and is what browsers expect. */
final class Encoded {

    static final int VERSION = 1;

    final byte[] bytes;

    Encoded(byte[] bytes) {
        this.bytes = bytes;
    }

    static final WireFormat<Encoded> FORMAT = new WireFormat<>() {
        @Override
        public void write(Encoded update, WireOutput out) {
            out.writeBytes(update.bytes);
        }

        @Override
        public Encoded read(WireInput in) {
            return new Encoded(in.readBytes());
        }
    };

    @Override
    public boolean equals(Object other) {
        return other instanceof Encoded update && Arrays.equals(bytes, update.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes of a document";
    }
}
