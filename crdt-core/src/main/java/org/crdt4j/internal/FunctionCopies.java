// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import org.jspecify.annotations.Nullable;

/**
 * The copies that one function of the application gets, while a replica runs it on a live object. The object holds them for that time, and
 * passes them to the children that it hands out. Its public readers return their results through {@link #values} or {@link #keys}. A plain
 * object holds none, and returns what it stores. Not thread-safe, like the object.
 */
public final class FunctionCopies {

    private final Registrations classes;
    private @Nullable ReadCopies ofValues;
    private @Nullable ReadCopies ofKeys;
    private boolean hasSeenOwnType;

    /** Creates the copies for one call of a function. */
    public FunctionCopies(Registrations classes) {
        this.classes = classes;
    }

    /** Returns what a reader shows for a stored value, or for a collection of them. The function gets one copy of each value. */
    public static <T extends @Nullable Object> T values(@Nullable FunctionCopies copies, T stored) {
        return copies == null || stored == null || ImmutableValues.STORED.include(stored)
                ? stored
                : copies.ofValues().valueOfChangeable(stored);
    }

    /** Like {@link #values}, for keys and for the elements of sets, which the function may look up again. */
    public static <T extends @Nullable Object> T keys(@Nullable FunctionCopies copies, T stored) {
        return copies == null || stored == null || ImmutableValues.STORED.include(stored)
                ? stored
                : copies.ofKeys().valueOfChangeable(stored);
    }

    /** Notes that the function has got an object whose readers the application has written, and which therefore shows what it stores. */
    public void noteOwnType() {
        hasSeenOwnType = true;
    }

    /** Returns the result of the function. It is copied only if it may have come from a type of the application. */
    public <R extends @Nullable Object> R resultOf(R result) {
        return result == null || !hasSeenOwnType || ImmutableValues.STORED.include(result)
                ? result
                : ReadCopies.ofChangeable(result, classes, ReadCopies.Source.QUERY);
    }

    private ReadCopies ofValues() {
        if (ofValues == null) {
            ofValues = new ReadCopies(classes, ReadCopies.Source.VALUES);
        }
        return ofValues;
    }

    private ReadCopies ofKeys() {
        if (ofKeys == null) {
            ofKeys = new ReadCopies(classes, ReadCopies.Source.KEYS);
        }
        return ofKeys;
    }
}
