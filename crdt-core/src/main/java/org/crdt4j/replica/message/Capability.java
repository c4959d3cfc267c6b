// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

/** Something that a replica announces to its peers. All supported releases have all of these, and announce them in their {@link Profile}. */
public enum Capability {
    /** Reads rows that come in {@link Message.Piece}s, and the floors of rows. */
    PIECES(1),

    /**
     * Marks the waiting events in its pulls, accepts an answer that leaves out objects on which it has everything, and requests lost messages
     * {@link Message.Again}.
     */
    GAPS(2),

    /** Compares registered classes. The parameter is their layouts. */
    CLASSES(3),

    /** Reads {@link Message.Progress}. */
    PROGRESS(8);

    /* never reused */
    final int code;

    Capability(int code) {
        this.code = code;
    }
}
