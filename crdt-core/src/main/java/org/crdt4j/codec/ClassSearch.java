// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import java.util.Set;
import org.crdt4j.annotation.InternalApi;

/**
 * Finds the registered records and plain classes in encoded content, without decoding it. Each of their values begins with a tag and the id of
 * its class, however deeply it is nested, so no class is missed. Other bytes can look the same, and then a class is found needlessly. Immutable.
 */
@InternalApi
public final class ClassSearch {

    private static final int MAX_ID_BYTES = 5;

    private final Limits limits;
    private final long[] ids;

    /** Prepares the search for the classes of a codec. */
    public ClassSearch(Codec codec) {
        limits = codec.limits();
        ids = codec.layouts().stream().mapToLong(ClassLayout::id).sorted().toArray();
    }

    /**
     * Adds the ids of the classes that a message may have to a set.
     *
     * @throws org.crdt4j.error.CrdtException if it is compressed, and cannot be expanded
     */
    public void collect(byte[] message, Set<Integer> found) {
        byte[] bytes = Compression.isCompressed(message) ? Compression.expand(message, limits) : message;
        for (int at = 0; at < bytes.length && found.size() < ids.length; at++) {
            if (bytes[at] == Tag.RECORD || bytes[at] == Tag.OBJECT) {
                long id = varintAt(bytes, at + 1);
                if (Arrays.binarySearch(ids, id) >= 0) {
                    found.add((int) id);
                }
            }
        }
    }

    /* returns -1 if the bytes there are no id */
    private static long varintAt(byte[] bytes, int from) {
        long number = 0;
        for (int index = 0; index < MAX_ID_BYTES && from + index < bytes.length; index++) {
            number |= (bytes[from + index] & 0x7FL) << (7 * index);
            if (bytes[from + index] >= 0) {
                return number;
            }
        }
        return -1;
    }
}
