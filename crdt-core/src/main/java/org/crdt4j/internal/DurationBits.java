// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;

/**
 * The number that a {@code kotlin.time.Duration} wraps: twice its nanoseconds or, from about 146 years on, twice its milliseconds plus one.
 * Release 0.4.0 stored this number. It is still the value of such a component in memory, and {@link Conversions} stores it as a {@link
 * Duration}.
 */
public final class DurationBits {

    private static final long NANOS_IN_MILLI = 1_000_000;

    /* This stands for an infinite duration. */
    private static final long MAX_MILLIS = Long.MAX_VALUE / 2;
    private static final Duration INFINITE = Duration.ofMillis(MAX_MILLIS);
    private static final Duration LONGEST_IN_NANOS =
            Duration.ofNanos(Long.MAX_VALUE / 2 / NANOS_IN_MILLI * NANOS_IN_MILLI - 1);

    private DurationBits() {}

    /** Returns a type that has the class of the number, and that a type argument marks as a duration. */
    static Type typeOf(Class<?> number) {
        return new GenericType(number, List.of(Duration.class));
    }

    /** Returns whether a type is that of a component which Kotlin declares as a duration. */
    public static boolean isType(Type type) {
        Class<?> raw = GenericType.classOf(type);
        return (raw == long.class || raw == Long.class) && type.equals(typeOf(raw));
    }

    /** Returns what Kotlin's {@code toJavaDuration} returns. */
    public static Duration toDuration(long bits) {
        long amount = bits >> 1;
        if ((bits & 1) == 0) {
            return Duration.ofNanos(amount);
        }
        if (Math.abs(amount) >= MAX_MILLIS) {
            return Duration.ofSeconds(amount > 0 ? Long.MAX_VALUE : Long.MIN_VALUE);
        }
        return Duration.ofMillis(amount);
    }

    /** Returns the number for a duration. One that is too long for nanoseconds is cut to milliseconds, or becomes infinite. */
    public static long of(Duration duration) {
        long sign = duration.isNegative() ? -1 : 1;
        if (duration.compareTo(INFINITE) >= 0 || duration.compareTo(INFINITE.negated()) <= 0) {
            return 2 * sign * MAX_MILLIS + 1;
        }
        Duration length = duration.abs();
        return length.compareTo(LONGEST_IN_NANOS) <= 0 ? 2 * sign * length.toNanos() : 2 * sign * length.toMillis() + 1;
    }
}
