// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import org.jspecify.annotations.Nullable;

/** What a {@link Conversion} needs to know about the classes that are registered with a codec. Thread-safe. */
public interface Registrations {

    /** Returns whether the codec has a form for a class. */
    boolean isRegistered(Class<?> type);

    /** Returns the history of a record or an enum, or null unless it declares a change. */
    default @Nullable NamedHistory historyOf(Class<?> type) {
        return null;
    }
}
