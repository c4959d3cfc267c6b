// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/** The few dots that a small delta changes, without a separate context object. */
@InternalApi
public interface SmallCover extends DotCover {

    /**
     * Returns the same dots as a context.
     *
     * @return a new context
     */
    CausalContext context();

    /**
     * Adds the dots to a context.
     *
     * @param seen the context to extend
     * @return whether any of them was new to it
     */
    boolean addTo(MutableCausalContext seen);

    /**
     * Returns the only dot, if the cover has exactly one and the store has it too. An optional shortcut.
     *
     * @return the dot, or null
     */
    default @Nullable Dot onlyDot() {
        return null;
    }

    /** Returns the dot that a single write supersedes, and otherwise null. An optional shortcut. */
    @InternalApi
    default @Nullable Dot supersededDot() {
        return null;
    }

    /** Two dots of one replica. The earlier one has the lower counter. */
    @InternalApi
    record TwoDots(ReplicaId origin, long earlier, long later) {}

    /** Returns the dots if the cover has exactly two of one replica, and otherwise null. An optional shortcut. */
    @InternalApi
    default @Nullable TwoDots twoDots() {
        return null;
    }
}
