// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.crdt4j.platform.PerClass;
import org.crdt4j.platform.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * The accessible fields of a class of the application.
 *
 * @param stored the fields that hold its content
 * @param unstored the transient and synthetic fields
 * @param areAll whether an instance has no other state
 * @param constructor the one without parameters, if there is one
 * @param replacesItself whether Java's serialization puts another object in the place of an instance, instead of copying its fields
 * @param hasEquals whether the class overrides {@code equals}
 */
record InstanceFields(
        List<Field> stored,
        List<Field> unstored,
        boolean areAll,
        @Nullable Constructor<?> constructor,
        boolean replacesItself,
        boolean hasEquals) {

    private static final PerClass<InstanceFields> KNOWN = new PerClass<>() {
        @Override
        protected InstanceFields computeValue(Class<?> type) {
            return find(type);
        }
    };

    static InstanceFields of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static InstanceFields find(Class<?> type) {
        List<Field> stored = Contents.storedFieldsOf(type);
        List<Field> unstored = new ArrayList<>();
        boolean areAll = true;
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) || stored.contains(field)) {
                    continue;
                }
                if (!Reflection.isOfPlatform(each) && Reflection.trySetAccessible(field)) {
                    unstored.add(field);
                } else {
                    areAll = false;
                }
            }
        }
        Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 0 && Reflection.trySetAccessible(each))
                .findAny()
                .orElse(null);
        boolean replacesItself = Arrays.stream(type.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals("writeReplace")
                        || method.getName().equals("readResolve"));
        return new InstanceFields(stored, unstored, areAll, constructor, replacesItself, Contents.hasEquals(type));
    }

    /** Returns whether the content of an instance is known to be immutable without looking into its fields' values. */
    boolean areFinalAndImmutableIn(Object instance) {
        return areAll
                && stored.stream().allMatch(field -> {
                    Object value = Contents.valueOf(field, instance);
                    return Modifier.isFinal(field.getModifiers())
                            && (value == null || Mutability.of(value) == Mutability.IMMUTABLE);
                });
    }

    /** Returns whether the stored fields decide the comparison of two instances. A twin that fills a transient cache has not changed. */
    boolean needOnlyStoredFields(Object one, Object other) {
        return areAll && ((!hasEquals && Twins.arePair(one, other)) || shareUnstoredFields(one, other));
    }

    @SuppressWarnings("ReferenceEquality") // nothing is known about the content of such a field
    private boolean shareUnstoredFields(Object one, Object other) {
        return unstored.stream()
                .allMatch(field -> field.getType().isPrimitive()
                        ? Objects.equals(Contents.valueOf(field, one), Contents.valueOf(field, other))
                        : Contents.valueOf(field, one) == Contents.valueOf(field, other));
    }
}
