// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.List;
import java.util.Objects;

/**
 * The change of a text.
 *
 * @param splices the changes, to be applied in sequence from left to right
 */
public record TextChange(List<Splice> splices) {

    /** Copies the list. */
    public TextChange {
        splices = List.copyOf(splices);
    }

    /**
     * Replaces a range of text.
     *
     * @param index the start in UTF-16 units, in the text that results from the preceding splices
     * @param removed the number of units to remove
     * @param inserted the text to insert in their place
     */
    public record Splice(int index, int removed, String inserted) {

        /** Checks the numbers and refuses null. */
        public Splice {
            Objects.checkIndex(index, Integer.MAX_VALUE);
            Objects.checkIndex(removed, Integer.MAX_VALUE);
            Objects.requireNonNull(inserted, "inserted");
        }
    }

    /**
     * Applies the change to a text, for instance that of an editor.
     *
     * @param text the text before the change; updated in place
     * @throws StringIndexOutOfBoundsException if the text is too short for a splice; the splices before that one stay applied
     */
    public void applyTo(StringBuilder text) {
        for (Splice splice : splices) {
            if (splice.removed > text.length() - splice.index) {
                throw new StringIndexOutOfBoundsException("cannot replace " + splice.removed + " units at index "
                        + splice.index + " in a text of length " + text.length());
            }
            text.replace(splice.index, splice.index + splice.removed, splice.inserted);
        }
    }
}
