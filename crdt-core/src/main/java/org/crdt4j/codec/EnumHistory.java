// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The changes of an enum since it was first stored. Constants are stored by name, so adding and reordering them needs no entry here.
 * The history also applies to the fields of documents. Immutable.
 */
public final class EnumHistory {

    private final Map<String, Enum<?>> renamed;
    private final Map<String, Enum<?>> removed;
    private final @Nullable Enum<?> unknown;

    private EnumHistory(Map<String, Enum<?>> renamed, Map<String, Enum<?>> removed, @Nullable Enum<?> unknown) {
        this.renamed = Map.copyOf(renamed);
        this.removed = Map.copyOf(removed);
        this.unknown = unknown;
    }

    /** Returns a history without changes. */
    public static EnumHistory start() {
        return new EnumHistory(Map.of(), Map.of(), null);
    }

    /**
     * Renames a constant. It is still stored under its first name, so replicas with the old and the new name are compatible.
     * A second renaming of the constant needs no further call.
     *
     * @param first the name under which it was first stored
     * @return the extended history
     */
    public EnumHistory renamed(String first, Enum<?> constant) {
        if (renamed.containsValue(constant)) {
            throw new IllegalArgumentException(constant + " is stored under another name already: " + renamed
                    + ". A constant keeps its first name however often it is renamed, so declare only that name");
        }
        return new EnumHistory(with(renamed, first, constant), removed, unknown);
    }

    /**
     * Removes a constant, and replaces it in stored data by another one. Do not remove a constant that is used as a key or an element: the
     * two constants could no longer be distinguished, so such data is refused.
     *
     * @param name the name of the constant that was removed
     * @param replacement the constant that replaces it
     * @return the extended history
     */
    public EnumHistory removed(String name, Enum<?> replacement) {
        return new EnumHistory(renamed, with(removed, name, replacement), unknown);
    }

    /**
     * Sets a substitute for constants that this version does not know because they were added later. This applies inside records, which
     * pass on the original constant; elsewhere an unknown constant is refused.
     *
     * <p>In a document, a register with an unknown constant reads as the substitute. Without one, the read throws if the register is
     * a component of the outermost record and no {@code Optional}; any other register reads as absent. A collection of a document leaves the
     * constant out in both cases.
     *
     * @param constant the constant shown instead
     * @return the extended history
     */
    public EnumHistory unknown(Enum<?> constant) {
        return new EnumHistory(renamed, removed, Objects.requireNonNull(constant, "constant"));
    }

    private static Map<String, Enum<?>> with(Map<String, Enum<?>> names, String name, Enum<?> constant) {
        Map<String, Enum<?>> more = new HashMap<>(names);
        if (more.put(name, constant) != null) {
            throw new IllegalArgumentException("'" + name + "' was renamed or removed already");
        }
        return more;
    }

    /** Returns all constants in the history. */
    Collection<Enum<?>> constants() {
        Set<Enum<?>> constants = new HashSet<>(renamed.values());
        constants.addAll(removed.values());
        if (unknown != null) {
            constants.add(unknown);
        }
        return constants;
    }

    /** Returns the renamed constants by the names under which they are stored. */
    Map<String, Enum<?>> renamed() {
        return renamed;
    }

    /** Returns the replacements of removed constants. */
    Map<String, Enum<?>> removed() {
        return removed;
    }

    /** Returns the substitute for constants of later versions. */
    @Nullable
    Enum<?> unknown() {
        return unknown;
    }
}
