// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.crdt4j.error.CorruptDataException;

/** The forms of the list of a user's spaces: its digest, and its bytes on a device. */
public final class Listings {

    /** The digest of a client that has no list yet. */
    public static final long UNKNOWN = 0;

    private static final int FORMAT = 1;

    private Listings() {}

    public static long digest(NavigableSet<String> names) {
        return new Output().names(new ArrayList<>(names)).hash() | 1;
    }

    public static byte[] toBytes(NavigableSet<String> names) {
        return new Output().count(FORMAT).names(List.copyOf(names)).toBytes();
    }

    public static NavigableSet<String> fromBytes(byte[] bytes) {
        Input in = new Input(bytes);
        if (in.count() != FORMAT) {
            throw new CorruptDataException("the list of spaces was written by a newer version of crdt4j");
        }
        return new TreeSet<>(in.names(bytes.length));
    }
}
