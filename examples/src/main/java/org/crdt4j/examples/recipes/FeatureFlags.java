// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.util.function.BooleanSupplier;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

/**
 * Holds the flags and settings that operators change at run time. Thread-safe.
 *
 * <p>A pod that starts from its storage and reaches no peer serves its stored values after 2 s.
 */
public final class FeatureFlags {
    private final ReplicatedMap<String, String> values;
    private final BooleanSupplier hasData;

    /** Pass {@code node::hasData}. Until that is true, all methods throw. */
    public FeatureFlags(Replica replica, BooleanSupplier hasData) {
        this.values = replica.map("flags");
        this.hasData = hasData;
    }

    /** Returns the operator's value, or else the default, which is never stored. */
    public String get(String name, String otherwise) {
        return values().getOrDefault(name, otherwise);
    }

    /** Returns whether the value is "true", or the default if no operator has set one. */
    public boolean isEnabled(String name, boolean otherwise) {
        return values().get(name).map(Boolean::parseBoolean).orElse(otherwise);
    }

    /** Sets a value for all pods. Call it only for an operator, and never at a start. */
    public void set(String name, String value) {
        values().put(name, value);
    }

    /** Removes the operator's value, so that each pod uses its default again. */
    public void reset(String name) {
        values().remove(name);
    }

    private ReplicatedMap<String, String> values() {
        if (!hasData.getAsBoolean()) {
            throw new IllegalStateException("This pod has no flags yet. Wait for awaitData.");
        }
        return values;
    }
}
