// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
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
            Map.entry(
                    OffsetTime.class, number -> zoned(number).toOffsetDateTime().toOffsetTime()),
            Map.entry(OffsetDateTime.class, number -> zoned(number).toOffsetDateTime()),
            Map.entry(ZonedDateTime.class, SimpleValues::zoned),
            Map.entry(ZoneId.class, number -> zoned(number).getZone()),
            Map.entry(ZoneOffset.class, ZoneOffset::ofHours),
            Map.entry(Period.class, Period::ofDays),
            Map.entry(Year.class, number -> Year.of(2000 + number)),
            Map.entry(YearMonth.class, number -> YearMonth.of(2000, 1 + number)),
            Map.entry(MonthDay.class, number -> MonthDay.of(1, 1 + number)),
            Map.entry(URI.class, number -> URI.create("https://example.org/" + number)),
            Map.entry(Locale.class, SimpleValues::locale),
            Map.entry(Currency.class, number -> Currency.getInstance(locale(number))),
            Map.entry(BitSet.class, number -> BitSet.valueOf(new long[] {number})),
            Map.entry(OptionalInt.class, number -> number == 0 ? OptionalInt.empty() : OptionalInt.of(number - 1)),
            Map.entry(OptionalLong.class, number -> number == 0 ? OptionalLong.empty() : OptionalLong.of(number - 1L)),
            Map.entry(
                    OptionalDouble.class,
                    number -> number == 0 ? OptionalDouble.empty() : OptionalDouble.of(number - 1.0)),
            Map.entry(Number.class, number -> number),
            Map.entry(CharSequence.class, TEXTS::get),
            Map.entry(LocalDateTime.class, number -> LocalDateTime.ofEpochSecond(number, 0, ZoneOffset.UTC)));

    private SimpleValues() {}

    private static ZonedDateTime zoned(int number) {
        return Instant.ofEpochSecond(number)
                .atZone(number % 2 == 0 ? ZoneOffset.ofHours(number) : ZoneId.of("Europe/Madrid"));
    }

    private static Locale locale(int number) {
        return List.of(Locale.UK, Locale.FRANCE, Locale.JAPAN, Locale.US).get(number % 4);
    }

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
