// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.Shrinking;
import org.jspecify.annotations.Nullable;

/** Enums are stored by name, so that constants can be added and reordered. */
record EnumClass(
        int id,
        Class<?> type,
        Map<String, Enum<?>> constants,
        Map<Enum<?>, String> renamed,
        Map<String, Enum<?>> removed,
        @Nullable Enum<?> unknown)
        implements KnownClass {

    static EnumClass of(Class<?> type, int id, EnumHistory history) {
        Map<String, Enum<?>> constants = new HashMap<>(history.renamed());
        Map<Enum<?>, String> renamed = new HashMap<>();
        history.renamed().forEach((name, constant) -> renamed.put(constant, name));
        for (Object each : Shrinking.constantsOf(type)) {
            Enum<?> constant = (Enum<?>) each;
            if (history.removed().containsKey(constant.name())) {
                throw new IllegalArgumentException(constant + " was removed from " + type.getName() + ", and is there");
            }
            if (!renamed.containsKey(constant) && constants.put(constant.name(), constant) != null) {
                throw new IllegalArgumentException(
                        "two constants of " + type.getName() + " would be stored as " + constant.name());
            }
        }
        history.constants().forEach(constant -> {
            if (constant.getDeclaringClass() != type) {
                throw new IllegalArgumentException(constant + " is no constant of " + type.getName());
            }
        });
        return new EnumClass(
                id, type, Map.copyOf(constants), Map.copyOf(renamed), history.removed(), history.unknown());
    }

    @Override
    public int tag() {
        return Tag.ENUM;
    }

    @Override
    public String describe() {
        return "enum " + type.getSimpleName() + new TreeSet<>(constants.keySet());
    }

    @Override
    public void write(Object value, ValueWriter out) {
        Enum<?> constant = (Enum<?>) value;
        Text.write(renamed.isEmpty() ? constant.name() : renamed.getOrDefault(constant, constant.name()), out.bytes());
    }

    @Override
    public Object read(ValueReader in) {
        String name = in.readText();
        Enum<?> constant = constants.get(name);
        return constant != null ? constant : readUnknown(name, in);
    }

    private Object readUnknown(String name, ValueReader in) {
        Enum<?> replacement = removed.get(name);
        if (replacement != null && !in.isExact()) {
            in.replaced();
            return replacement;
        }
        if (replacement != null) {
            throw UnusableValues.changed(
                    this,
                    "is the constant " + name
                            + ", which was removed, and a key, an element or a value that is compared: keep"
                            + " the constant for as long as there is such data");
        }
        if (unknown == null) {
            throw in.ofLaterVersion(unknown(name));
        }
        in.doubt(() -> unknown(name));
        return unknown;
    }

    private IncompatibleTypeException unknown(String name) {
        return UnusableValues.changed(
                this,
                "is the constant " + UnusableValues.shorten(name) + ", which is not known here: update this node");
    }
}
