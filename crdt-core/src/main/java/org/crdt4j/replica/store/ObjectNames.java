// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Objects;
import org.crdt4j.replica.message.Message;

/** The rules for the names of application objects. */
public final class ObjectNames {

    /** What applications are told in place of the name of an internal object. */
    private static final String INTERNAL = "(internal data of crdt4j)";

    /** A message has only the start of a longer name, which may itself be the input that is too large. */
    private static final int MAX_QUOTED = 1_000;

    private ObjectNames() {}

    /** Returns the name that a report to the application has for an object. */
    public static String shown(String name) {
        return isInternal(name) ? INTERNAL : name;
    }

    /** Returns the words for an object in a message: its name in quotes, unless it is internal. */
    public static String quoted(String name) {
        if (isInternal(name)) {
            return "the library's internal data";
        }
        return name.length() <= MAX_QUOTED
                ? "'" + name + "'"
                : "'" + name.substring(0, MAX_QUOTED) + "...' (a name of " + name.length() + " characters)";
    }

    /** Whether a name is reserved for an object of the library, see {@link InternalSet}. */
    public static boolean isInternal(String name) {
        return Message.Row.isInternal(name);
    }

    /** Rejects a name that an application cannot use. */
    public static void check(String name) {
        if (Objects.requireNonNull(name, "object").isEmpty() || isInternal(name)) {
            throw new IllegalArgumentException(
                    "an object needs a name: give it one that is not empty, and does not begin with a NUL");
        }
    }
}
