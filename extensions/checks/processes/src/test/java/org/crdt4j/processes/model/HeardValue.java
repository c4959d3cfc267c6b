// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The value of an object as a listener knows it: the first value, with all differences applied. Thread-safe. */
public final class HeardValue<V> {
    private final Consumer<String> complaints;
    private V value;

    public HeardValue(Consumer<String> complaints) {
        this.complaints = complaints;
    }

    /** Returns the value, or null before the first. */
    public synchronized V value() {
        return value;
    }

    synchronized void first(V first) {
        if (value != null) {
            complaints.accept("got a first value again instead of a difference");
        }
        value = first;
    }

    /** Applies a difference, which throws if it does not fit the value. */
    synchronized void apply(UnaryOperator<V> difference) {
        try {
            value = difference.apply(Objects.requireNonNull(value, "there was no first value"));
        } catch (RuntimeException misfit) {
            complaints.accept("heard a difference that does not fit: " + misfit);
        }
    }

    static void require(boolean condition, Object difference) {
        if (!condition) {
            throw new IllegalStateException(String.valueOf(difference));
        }
    }
}
