// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.internal.Shrinking;
import org.jspecify.annotations.Nullable;

/**
 * The names that stand for the constants of an enum in a document. A constant is written under its first name. It is also read from its
 * present name, which releases up to 0.3.0 wrote, and from the names of the removed constants that it replaces.
 */
final class ConstantNames {

    private final Map<String, Object> byName = new HashMap<>();
    private final Map<Object, List<String>> byConstant = new HashMap<>();
    private final @Nullable Object forUnknown;

    ConstantNames(Class<?> type, DeclaredChanges.Constants changes) {
        changes.renamed().forEach(this::add);
        for (Object constant : Shrinking.constantsOf(type)) {
            add(((Enum<?>) constant).name(), constant);
        }
        new TreeMap<>(changes.removed()).forEach(this::add);
        forUnknown = changes.unknown();
    }

    private void add(String name, Object constant) {
        if (byName.putIfAbsent(name, constant) == null) {
            byConstant.computeIfAbsent(constant, none -> new ArrayList<>(1)).add(name);
        }
    }

    /** Returns all names of a constant, beginning with the one that is written. */
    List<String> namesOf(Object constant) {
        return Objects.requireNonNull(byConstant.get(constant));
    }

    /** Returns the constant with a name, or an empty result if this version does not have it. */
    Optional<Object> constantOf(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the constant that was declared as the substitute for those of later versions. */
    Optional<Object> forUnknown() {
        return Optional.ofNullable(forUnknown);
    }
}
