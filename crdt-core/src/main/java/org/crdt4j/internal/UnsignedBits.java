// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The signed number that an unsigned one of Kotlin wraps. It has the same bits, so it cannot change its size as other integers do. */
public final class UnsignedBits {

    private static final List<Class<?>> SIZES = List.of(Byte.class, Short.class, Integer.class, Long.class);

    private UnsignedBits() {}

    /** Returns whether a type is that of such a number. Its type argument marks it, as that of {@link DurationBits} does. */
    public static boolean isType(Type type) {
        return GenericType.argumentsOf(type).contains(UnsignedBits.class);
    }

    /** Returns the value that some bits stand for. */
    public static BigInteger valueOf(Number bits) {
        BigInteger signed = BigInteger.valueOf(bits.longValue());
        int length = Byte.SIZE << SIZES.indexOf(bits.getClass());
        return signed.signum() < 0 ? signed.add(BigInteger.ONE.shiftLeft(length)) : signed;
    }

    /** Returns the bits of a value in the size of a type; empty if it does not fit. */
    public static Optional<Object> of(BigInteger value, Type type) {
        int size = SIZES.indexOf(Wrappers.boxed(GenericType.classOf(type)));
        List<Object> all = List.of(value.byteValue(), value.shortValue(), value.intValue(), value.longValue());
        return Optional.of(all.get(size)).filter(any -> value.signum() >= 0 && value.bitLength() <= Byte.SIZE << size);
    }

    /** Returns stored bits in the size of an unsigned type if they fit, and anything else as it is. */
    static Object resized(Object stored, Type type) {
        boolean isBits = isType(type) && SIZES.contains(stored.getClass());
        return isBits ? of(valueOf((Number) stored), type).orElse(stored) : stored;
    }
}
