// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes of Kotlin's libraries that have a counterpart in the JDK. They are called by reflection, since this module does not depend on
 * Kotlin. The rules for R8 in this jar keep what is called here.
 */
final class KotlinValues {

    static final String DURATION = "kotlin.time.Duration";

    private static final String IMMUTABLE = "kotlinx.collections.immutable.";

    /** A class that is stored as one of the JDK. */
    private record Counterpart(
            Class<?> declared, Class<?> storedClass, UnaryOperator<Object> there, UnaryOperator<Object> back)
            implements Conversion {

        @Override
        public Object stored(Object value, Registrations classes) {
            return declared.isInstance(value) && !classes.isRegistered(declared) ? there.apply(value) : value;
        }

        @Override
        public Object shown(Object stored, Registrations classes) {
            return storedClass.isInstance(stored) ? back.apply(stored) : stored;
        }
    }

    private KotlinValues() {}

    /** Returns the conversion of a class, or null if it is none of these. */
    static @Nullable Conversion conversionOf(Class<?> type) {
        try {
            return switch (type.getName()) {
                case "kotlin.time.Instant" -> ofInstant(type);
                case "kotlin.uuid.Uuid" -> ofUuid(type);
                case "kotlin.ranges.IntRange", "kotlin.ranges.LongRange", "kotlin.ranges.CharRange" -> ofRange(type);
                default -> null;
            };
        } catch (ReflectiveOperationException removed) {
            throw Shrinking.refusal(type, "a member is missing (" + removed.getMessage() + ")");
        }
    }

    /** Converts {@link DurationBits}. A number that release 0.4.0 has stored is shown as it is. */
    static Conversion ofDuration() {
        return new Counterpart(
                Long.class,
                Duration.class,
                bits -> DurationBits.toDuration((Long) bits),
                duration -> DurationBits.of((Duration) duration));
    }

    private static Conversion ofInstant(Class<?> type) throws ReflectiveOperationException {
        Object companion = type.getField("Companion").get(null);
        Method create = companion.getClass().getMethod("fromEpochSeconds", long.class, int.class);
        Method seconds = type.getMethod("getEpochSeconds");
        Method nanos = type.getMethod("getNanosecondsOfSecond");
        return new Counterpart(
                type,
                Instant.class,
                value -> Instant.ofEpochSecond((Long) call(seconds, value), (Integer) call(nanos, value)),
                stored -> {
                    Instant time = (Instant) stored;
                    return call(create, companion, time.getEpochSecond(), time.getNano());
                });
    }

    private static Conversion ofUuid(Class<?> type) throws ReflectiveOperationException {
        Object companion = type.getField("Companion").get(null);
        Method create = companion.getClass().getMethod("fromLongs", long.class, long.class);
        return new Counterpart(
                type,
                UUID.class,
                value -> UUID.fromString(value.toString()),
                stored -> call(
                        create,
                        companion,
                        ((UUID) stored).getMostSignificantBits(),
                        ((UUID) stored).getLeastSignificantBits()));
    }

    private static Conversion ofRange(Class<?> type) throws ReflectiveOperationException {
        Method first = type.getMethod("getFirst");
        Method last = type.getMethod("getLast");
        Constructor<?> create = type.getConstructor(first.getReturnType(), first.getReturnType());
        return new Counterpart(type, List.class, value -> List.of(call(first, value), call(last, value)), ends -> {
            try {
                return create.newInstance(((List<?>) ends).toArray());
            } catch (ReflectiveOperationException | IllegalArgumentException otherList) {
                return ends;
            }
        });
    }

    /** Returns the interface of the JDK in the place of an immutable collection of kotlinx, and any other class as it is. */
    static Class<?> plainCollectionOf(Class<?> type) {
        if (!type.isInterface()
                || !type.getName().startsWith(IMMUTABLE)
                || type.getName().endsWith("Builder")) {
            return type;
        }
        return Stream.<Class<?>>of(List.class, Set.class, Map.class, Collection.class)
                .filter(plain -> plain.isAssignableFrom(type))
                .findFirst()
                .orElse(type);
    }

    /** Returns a function that copies a collection to an immutable one of kotlinx, and returns anything else as it is. */
    static UnaryOperator<Object> copierTo(Class<?> immutable) {
        Class<?> plain = plainCollectionOf(immutable);
        String name = "toPersistent" + (plain == Collection.class ? List.class : plain).getSimpleName();
        try {
            Method copy = Class.forName(IMMUTABLE + "ExtensionsKt", true, immutable.getClassLoader())
                    .getMethod(name, plain == Map.class ? Map.class : Iterable.class);
            return value -> plain.isInstance(value) ? call(copy, null, value) : value;
        } catch (ReflectiveOperationException removed) {
            throw Shrinking.refusal(immutable, "the function " + name + " is missing");
        }
    }

    private static Object call(Method method, @Nullable Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
