// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

/** Something that a replica understands in addition to the messages of 0.1.0. It is used only with peers that have announced it. */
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
