// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A value of a class that only its writer has registered. {@link NamedForms} converts it, and the application never gets it. */
public sealed interface ForeignValue {

    /** A record, with the simple name of its class and with its components by their first names. */
    record Components(String className, Map<String, @Nullable Object> byName) implements ForeignValue {}

    /** An enum constant, with its first name. */
    record Constant(String name) implements ForeignValue {}

    /** A component that was left out, because it has a default that only the writer knows. */
    record Omitted() implements ForeignValue {}

    /** Returns whether an object is such a value, or a container that has one at any depth. */
    static boolean isIn(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().anyMatch(ForeignValue::isIn);
        }
        if (value instanceof Map<?, ?> map) {
            return isIn(map.entrySet());
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return isIn(entry.getKey()) || isIn(entry.getValue());
        }
        if (value instanceof Object[] array) {
            return isIn(Arrays.asList(array));
        }
        return value instanceof Optional<?> optional ? isIn(optional.orElse(null)) : value instanceof ForeignValue;
    }
}
