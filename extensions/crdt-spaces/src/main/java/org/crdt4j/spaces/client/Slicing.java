// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.Arrays;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.protocol.Block;
import org.crdt4j.spaces.protocol.Frame;

/**
 * How far a part has come that is larger than a message. Each round sends one slice of its bytes, and the server applies it when it has all.
 *
 * @param lastEvents those of the whole part
 * @param keptBytes how many bytes the server has said that it has
 */
record Slicing(Block.Key key, VersionVector lastEvents, int keptBytes) {

    /** Begins to send a part. The server may still have some of it from an earlier connection, and then says so. */
    static Slicing of(byte[] part, VersionVector lastEvents) {
        return new Slicing(Block.of(part).key(), lastEvents, 0);
    }

    Slicing withKept(int bytes) {
        return new Slicing(key, lastEvents, bytes);
    }

    /** Returns the next bytes of the part. */
    byte[] next(byte[] part, int mostBytes) {
        return Arrays.copyOfRange(part, keptBytes, keptBytes + Math.min(mostBytes, part.length - keptBytes));
    }

    /** Returns the frame that announces these bytes. */
    Frame.Slice announcement(String space, byte[] part) {
        return new Frame.Slice(space, key, part.length, keptBytes);
    }
}
