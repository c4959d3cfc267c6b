// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives equal keys the same group in every process. {@code hashCode} does not: that of an enum or a class differs between processes, and so
 * does that of any key with one inside. What cannot be taken apart safely counts as a constant, which is coarse but never wrong.
 */
final class KeyGroups {

    private static final int DEPTH = 8;
    private static final int OPAQUE = 0x5eed;

    /* their hash depends on the value alone */
    private static final Set<Class<?>> PLAIN = Set.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Character.class,
            Boolean.class,
            Double.class,
            Float.class,
            UUID.class);

    /* equal values have equal texts */
    private static final Set<Class<?>> PRINTED = Set.of(
            BigInteger.class,
            BigDecimal.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            YearMonth.class,
            Duration.class);

    private static final ClassValue<List<Field>> PARTS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return partsOf(type);
        }
    };

    private KeyGroups() {}

    /** Returns the group of a key, and reports the class of each part that counts as a constant. */
    static int of(Object key, Consumer<Class<?>> opaque) {
        return (hash(key, DEPTH, opaque) * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(Invalidations.GROUPS - 1);
    }

    private static int hash(@Nullable Object key, int depth, Consumer<Class<?>> opaque) {
        if (key == null || depth == 0) {
            return OPAQUE;
        } else if (PLAIN.contains(key.getClass())) {
            return key.hashCode();
        } else if (PRINTED.contains(key.getClass())) {
            return key.toString().hashCode();
        } else if (key instanceof Enum<?> constant) {
            return constant.name().hashCode();
        } else if (key instanceof Optional<?> optional) {
            return hash(optional.orElse(null), depth - 1, opaque);
        } else if (key instanceof List<?> list) {
            return inOrder(list, depth, opaque);
        } else if (key instanceof Set<?> set) {
            return set.stream()
                    .mapToInt(element -> hash(element, depth - 1, opaque))
                    .sum();
        }
        List<@Nullable Object> parts = new ArrayList<>();
        for (Field field : PARTS.get(key.getClass())) {
            Object part = ReflectionUtils.getField(field, key);
            parts.add(key instanceof SimpleKey && part instanceof Object[] arguments ? Arrays.asList(arguments) : part);
        }
        if (parts.isEmpty()) {
            opaque.accept(key.getClass());
            return OPAQUE;
        }
        return inOrder(parts, depth, opaque);
    }

    private static int inOrder(List<?> parts, int depth, Consumer<Class<?>> opaque) {
        int hash = 1;
        for (Object part : parts) {
            hash = 31 * hash + hash(part, depth - 1, opaque);
        }
        return hash;
    }

    /* The equals that the compiler writes for a record is final. Another one may ignore a component, or its case. */
    private static List<Field> partsOf(Class<?> type) {
        List<String> names = List.of();
        if (type == SimpleKey.class) {
            names = List.of("params");
        } else if (type.isRecord()
                && Modifier.isFinal(
                        ClassUtils.getMethod(type, "equals", Object.class).getModifiers())) {
            names = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getName)
                    .toList();
        }
        List<Field> fields = new ArrayList<>();
        for (String name : names) {
            Field field = ReflectionUtils.findField(type, name);
            if (field == null || !field.trySetAccessible()) {
                return List.of();
            }
            fields.add(field);
        }
        return fields;
    }
}
