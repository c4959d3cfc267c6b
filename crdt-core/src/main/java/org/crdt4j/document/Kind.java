// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Optional;

/**
 * The kind of a field of a document, which determines how concurrent changes are joined.
 *
 * <p>The numbers are used in messages and never change.
 */
public enum Kind {

    /** One value; among concurrent assignments the newest wins ({@code LastWriterWinsRegister}). */
    REGISTER(1),

    /** Usually one value; concurrent assignments are all kept until the next one ({@code MultiValueRegister}). */
    MULTI_VALUE(2),

    /** A number; concurrent increments and decrements all count ({@code ResettableCounter}). */
    COUNTER(3),

    /** A set of elements; an add wins over a concurrent remove ({@code AddWinsSet}). */
    SET(4),

    /** On or off; enabling wins over concurrent disabling ({@code EnableWinsFlag}). */
    FLAG(5),

    /** A nested document with its own fields ({@code Document}). */
    DOCUMENT(6),

    /** A list; of concurrent inserts at one place, both appear ({@code Sequence}). */
    LIST(7),

    /** A text that several users can edit concurrently ({@code Text}). */
    TEXT(8),

    /** A list whose elements can be moved and replaced concurrently ({@code MovableList}). */
    MOVABLE_LIST(9),

    /** A text whose parts can have marks, such as bold and links ({@code RichText}). */
    RICH_TEXT(10);

    /* values() copies its array, and each decoded field needs its kind */
    private static final Kind[] ALL = values();

    private final int number;

    Kind(int number) {
        this.number = number;
    }

    /**
     * Returns the number of this kind in messages.
     *
     * @return the number, from 1
     */
    public int number() {
        return number;
    }

    static Optional<Kind> of(long number) {
        for (Kind kind : ALL) {
            if (kind.number == number) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    boolean isRegister() {
        return this == REGISTER || this == MULTI_VALUE;
    }
}
