// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.nio.ByteBuffer;
import java.util.Map;
import org.crdt4j.spaces.store.Store;

/**
 * The time of a space from one deletion to the next. After a restore, a store gives the same number to another deletion, so the tag of the
 * deletion is compared too. A log has that tag only while it is empty; its first commit copies it into a mark.
 *
 * @param number how often the space was deleted
 * @param tag a part of the tag of the last deletion; 0 if there was none, or if release 0.3.0 has made the first commit
 */
public record Generation(int number, int tag) {

    private static final String MARK = "generation";

    /** Returns the generation of a log with some head. It may read a mark. */
    public static Generation of(Store store, String space, Store.Head head) {
        if (head.generation() == 0) {
            return new Generation(0, 0);
        } else if (head.position() == 0) {
            return new Generation(head.generation(), Long.hashCode(head.tag()) | 1);
        }
        byte[] mark = store.mark(space, MARK);
        boolean isKnown = mark != null && mark.length == Integer.BYTES;
        return new Generation(head.generation(), isKnown ? ByteBuffer.wrap(mark).getInt() : 0);
    }

    /** Returns the marks for the first commit. */
    public Map<String, byte[]> marks() {
        return tag == 0
                ? Map.of()
                : Map.of(MARK, ByteBuffer.allocate(Integer.BYTES).putInt(tag).array());
    }

    /** Whether this is the same generation as another, as far as their tags are known. */
    public boolean isSameAs(Generation other) {
        return number == other.number && (tag == other.tag || tag == 0 || other.tag == 0);
    }
}
