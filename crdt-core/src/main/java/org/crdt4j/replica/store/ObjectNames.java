// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Objects;

/** The rules for the names of application objects. */
public final class ObjectNames {

    private ObjectNames() {}

    /** Whether a name is reserved for an object of the library, see {@link InternalSet}. */
    public static boolean isInternal(String name) {
        return name.startsWith("\u0000");
    }

    /** Rejects a name that an application cannot use. */
    public static void check(String name) {
        if (Objects.requireNonNull(name, "object").isEmpty() || isInternal(name)) {
            throw new IllegalArgumentException(
                    "an object needs a name: give it one that is not empty, and does not begin with a NUL");
        }
    }
}
