// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/** The result of reading a field, a component or a record. */
sealed interface Read {

    /** A value that the application can be given. Only that of a component can be null. */
    record Value(@Nullable Object orNull) implements Read {}

    /** The reasons for which there is no value. */
    enum None implements Read {
        /** There is no field, or it has a constant or a class that this version does not have. */
        ABSENT,
        /** There is no field, and the constructor computes a {@link KotlinDefault}. */
        KOTLIN_DEFAULT,
        /** A removal has left a part of the record, see {@link Remainders}. */
        REMOVED
    }

    /**
     * A record whose constructor refuses it, or refuses a nested record that cannot be absent. A new record can be compared with it.
     *
     * @param content the results for the components
     * @param lacking the positions of the registers that have neither a default nor a value that this version can read
     * @param stored the positions of the components that have a field with content
     * @param reason the exception for a caller that wants the record
     */
    record Refused(List<Read> content, BitSet lacking, BitSet stored, IllegalStateException reason) implements Read {

        /** Returns whether a register at any depth holds a constant or a class that this version does not have. */
        boolean hasUnknownValue() {
            return lacking.intersects(stored)
                    || content.stream().anyMatch(part -> part instanceof Refused inner && inner.hasUnknownValue());
        }
    }

    static Read of(Optional<?> value) {
        return value.isPresent() ? new Value(value.get()) : None.ABSENT;
    }

    /** Returns the value, or null if there is none. */
    default @Nullable Object orNull() {
        return null;
    }

    /** Returns the record, or throws the reason of its refusal. */
    default Object orThrow() {
        if (this instanceof Refused refused) {
            throw refused.reason;
        }
        return Objects.requireNonNull(orNull());
    }

    /** Returns whether this is a value with the same content as another one. */
    default boolean is(@Nullable Object value) {
        return this instanceof Value && Contents.areSame(orNull(), value);
    }

    /** Returns the value, or those of the components of a refused record, for comparing two states of a document. */
    default @Nullable Object comparable() {
        return this instanceof Refused refused
                ? refused.content.stream().map(Read::comparable).toList()
                : orNull();
    }
}
