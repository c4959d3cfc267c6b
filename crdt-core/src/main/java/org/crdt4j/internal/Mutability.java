// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.platform.PerClass;

/** What the class of a value says about the ways to change it. */
public enum Mutability {
    /** Nothing in the value can change. */
    IMMUTABLE,
    /** A collection or a map always has the same elements, which may be mutable. */
    FIXED_ELEMENTS,
    /** A collection or a map can be changed only by the owner of another one that it shows. */
    READ_ONLY_VIEW,
    /** The class promises nothing. */
    UNKNOWN;

    private static final Set<Class<?>> SIMPLE = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            URI.class,
            Currency.class,
            Locale.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class);
    private static final List<String> IMMUTABLE_PREFIXES =
            List.of("java.time.", "j$.time.", "kotlin.time.", "kotlin.uuid.", "kotlin.ranges.");
    private static final List<String> FIXED_PREFIXES = List.of(
            "java.util.ImmutableCollections$",
            "java.util.Collections$Empty",
            "java.util.Collections$Singleton",
            "kotlin.collections.Empty",
            "kotlinx.collections.immutable.implementations.",
            "com.google.common.collect.Immutable");
    private static final Set<Class<?>> DECODED = Set.of(ReadOnlyList.class, ReadOnlySet.class, ReadOnlyMap.class);

    private static final PerClass<Mutability> KNOWN = new PerClass<>() {
        @Override
        protected Mutability computeValue(Class<?> type) {
            String name = type.getName();
            if (SIMPLE.contains(type)
                    || type == Enum.class
                    || IMMUTABLE_PREFIXES.stream().anyMatch(name::startsWith)) {
                return IMMUTABLE;
            } else if (DECODED.contains(type)
                    || (FIXED_PREFIXES.stream().anyMatch(name::startsWith) && !name.endsWith("Builder"))) {
                return FIXED_ELEMENTS;
            } else if (name.startsWith("java.util.Collections$Unmodifiable")) {
                return READ_ONLY_VIEW;
            }
            return type.getSuperclass() == null ? UNKNOWN : computeValue(type.getSuperclass());
        }
    };

    /** Returns what the class of a value says. */
    public static Mutability of(Object value) {
        return value instanceof String ? IMMUTABLE : KNOWN.get(value.getClass());
    }

    /** Returns what a class says about all its instances. */
    static Mutability ofClass(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns whether this is a collection or a map whose own methods cannot change it. */
    public boolean isReadOnlyContainer() {
        return this == FIXED_ELEMENTS || this == READ_ONLY_VIEW;
    }
}
