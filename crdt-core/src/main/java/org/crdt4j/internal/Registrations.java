// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What a {@link Conversion} and {@link ValueCopier} need to know about the classes that are registered with a codec. Thread-safe. */
public interface Registrations {

    /** Returns whether the codec has a form for a class. */
    boolean isRegistered(Class<?> type);

    /** Returns the history of a record or an enum, or null unless it declares a change. */
    default @Nullable NamedHistory historyOf(Class<?> type) {
        return null;
    }

    /** Returns what the custom codec of a value reads from a copy of what it writes, or null if the value has no such codec. */
    default @Nullable Object copyByCustomCodec(Object value, UnaryOperator<Object> copier) {
        return null;
    }

    /** Returns what the custom codec of a value writes, or null if the value has no such codec. */
    default @Nullable Object writtenByCustomCodec(Object value) {
        return null;
    }

    /** Gives a copy what the codec remembers about its original, such as the components of a later version. */
    default void copyNotes(Object original, Object copy) {}
}
