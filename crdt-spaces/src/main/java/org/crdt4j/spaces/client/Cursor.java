// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.Receipt;
import org.crdt4j.spaces.store.Store;

/**
 * What a client keeps beside a space. Each value is true from the moment at which it is made, so it may be stored at any later time.
 *
 * @param generation of the space on the device
 * @param receipt for all that the device has got from the server, and perhaps more
 * @param tag of a head at the server whose changes the device has stored
 * @param sentUpTo a position of the local log up to which the server has all changes
 */
record Cursor(int generation, Receipt receipt, long tag, long sentUpTo) {

    static final String MARK = "server";
    private static final int FORMAT = 1;

    /** The generation of a cursor that holds for any. */
    static final int ANY = -1;

    static final Cursor NONE = new Cursor(ANY, Receipt.NONE, Frame.NO_TAG, 0);

    Cursor withTag(long newTag) {
        return new Cursor(generation, receipt, newTag, sentUpTo);
    }

    Cursor withSentUpTo(long position) {
        return new Cursor(generation, receipt, tag, position);
    }

    Map<String, byte[]> toMarks() {
        Output out = new Output().count(FORMAT);
        receipt.write(out);
        return Map.of(MARK, out.number(tag).count(sentUpTo).toBytes());
    }

    static Cursor of(Store.Mark mark, int generation) {
        try {
            Input in = new Input(mark.value());
            if (in.count() == FORMAT) {
                return new Cursor(generation, Receipt.read(in), in.number(), in.count());
            }
        } catch (CorruptDataException damaged) { // reported below
        }
        throw new CorruptDataException(
                "the cursor of space '" + mark.space() + "' is damaged, or was written by a newer version of crdt4j");
    }
}
