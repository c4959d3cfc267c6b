// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Input;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.store.Store;

/**
 * What a client keeps beside a space. Each value is true from the moment at which it is made, so it may be stored at any later time.
 *
 * @param generation of the space on the device
 * @param signed for all that the device has got from the server, and perhaps more
 * @param tag of a head at the server whose changes the device has stored
 * @param sentUpTo a position of the local log up to which the server has all changes
 */
record Cursor(int generation, SignedVersion signed, long tag, long sentUpTo) {

    static final String MARK = "server";
    private static final int FORMAT = 1;

    /** The generation of a cursor that holds for any. */
    static final int ANY = -1;

    static final Cursor NONE = new Cursor(ANY, SignedVersion.NONE, Frame.NO_TAG, 0);

    Cursor withTag(long newTag) {
        return new Cursor(generation, signed, newTag, sentUpTo);
    }

    Cursor withSentUpTo(long position) {
        return new Cursor(generation, signed, tag, position);
    }

    /** Whether the server has ever answered a request for the space. */
    boolean hasAnswer() {
        return signed.generation() >= 0;
    }

    /** Whether the server is known to have all changes up to a head of the local log. */
    boolean hasSent(Store.Head head) {
        return generation == head.generation() && sentUpTo == head.position();
    }

    Map<String, byte[]> toMarks() {
        Output out = new Output().count(FORMAT);
        signed.write(out);
        return Map.of(MARK, out.number(tag).count(sentUpTo).toBytes());
    }

    static Cursor of(Store.Mark mark, int generation) {
        try {
            Input in = new Input(mark.value());
            if (in.count() == FORMAT) {
                return new Cursor(generation, SignedVersion.read(in), in.number(), in.count());
            }
        } catch (CorruptDataException damaged) { // reported below
        }
        throw new CorruptDataException(
                "the cursor of space '" + mark.space() + "' is damaged, or was written by a newer version of crdt4j");
    }
}
