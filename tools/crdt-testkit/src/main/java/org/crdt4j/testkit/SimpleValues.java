// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Random values of the classes of the JDK. There are only a few of each, so that zeros, equal values and equal keys are frequent. */
final class SimpleValues {

    private static final List<String> TEXTS =
            List.of("", "a", "b", "c", "red door", "Zo\u00eb", "a/b", "@id", "0", "x y z");

    private static final Map<Class<?>, IntFunction<Object>> BY_CLASS = Map.ofEntries(
            Map.entry(String.class, TEXTS::get),
            Map.entry(Object.class, TEXTS::get),
            Map.entry(Boolean.class, number -> number % 2 == 1),
            Map.entry(Character.class, number -> (char) ('a' + number)),
            Map.entry(Byte.class, number -> (byte) number),
            Map.entry(Short.class, number -> (short) number),
            Map.entry(Integer.class, number -> number),
            Map.entry(Long.class, number -> (long) number),
            Map.entry(Float.class, number -> number / 2f),
            Map.entry(Double.class, number -> number / 2.0),
            Map.entry(BigInteger.class, BigInteger::valueOf),
            Map.entry(BigDecimal.class, number -> BigDecimal.valueOf(number, 2)),
            Map.entry(byte[].class, byte[]::new),
            Map.entry(UUID.class, number -> new UUID(0, number)),
            Map.entry(Instant.class, Instant::ofEpochSecond),
            Map.entry(Duration.class, Duration::ofSeconds),
            Map.entry(LocalDate.class, LocalDate::ofEpochDay),
            Map.entry(LocalTime.class, LocalTime::ofSecondOfDay),
            Map.entry(LocalDateTime.class, number -> LocalDateTime.ofEpochSecond(number, 0, ZoneOffset.UTC)));

    private SimpleValues() {}

    /**
     * Returns a source of values of a class, or null if there is none.
     *
     * @param least the least number, which is 0 or 1
     */
    static @Nullable Function<Random, Object> of(Class<?> type, int least) {
        if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return random -> constants[random.nextInt(constants.length)];
        }
        IntFunction<Object> values = BY_CLASS.get(boxed(type));
        return values == null
                ? null
                : random -> values.apply(random.nextInt(4) == 0 ? least : random.nextInt(least, TEXTS.size()));
    }

    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }
}
