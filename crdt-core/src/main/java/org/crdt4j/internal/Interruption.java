// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import org.jspecify.annotations.Nullable;

/** Refuses to give out a delta that differs from what has happened to its object, because a change failed halfway. */
public final class Interruption {

    private Interruption() {}

    /** Throws if there was such a failure. */
    public static void check(@Nullable Throwable failure) {
        if (failure != null) {
            throw new IllegalStateException("a change was interrupted halfway by " + failure, failure);
        }
    }
}
