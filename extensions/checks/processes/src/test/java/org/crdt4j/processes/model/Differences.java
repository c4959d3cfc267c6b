// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes briefly how two values differ. */
public final class Differences {
    private static final int SHOWN = 5;

    private Differences() {}

    /** Returns nothing if the values are equal. */
    public static Optional<String> between(Object expected, Object actual) {
        if (expected.equals(actual)) {
            return Optional.empty();
        } else if (expected instanceof Collection<?> wanted && actual instanceof Collection<?> found) {
            return Optional.of("has " + found.size() + " of " + wanted.size() + " elements; missing "
                    + firstNotIn(wanted, found) + ", unexpected " + firstNotIn(found, wanted));
        }
        return Optional.of("is " + shorten(actual) + " instead of " + shorten(expected));
    }

    /** Returns the first few elements that the other collection lacks. */
    public static List<String> firstNotIn(Collection<?> elements, Collection<?> other) {
        Set<?> known = new HashSet<>(other);
        return elements.stream()
                .filter(each -> !known.contains(each))
                .limit(SHOWN)
                .map(Differences::shorten)
                .toList();
    }

    private static String shorten(Object value) {
        String text = String.valueOf(value);
        return text.length() <= 120 ? text : text.substring(0, 120) + "...";
    }
}
