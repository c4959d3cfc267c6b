// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The calls that only a JVM can make. Android never loads this class. */
final class Jdk {

    private Jdk() {}

    static Logger logger(String name) {
        return new SystemLogger(name);
    }

    static <T> Function<Class<?>, T> classValue(Function<Class<?>, T> compute) {
        Function<Class<?>, T> ofOuterClasses = PerClass.inMap(compute);
        final class Values extends ClassValue<T> implements Function<Class<?>, T> {
            @Override
            protected T computeValue(Class<?> type) {
                return compute.apply(type);
            }

            @Override
            public T apply(Class<?> type) {
                return outlivesLibrary(type) ? ofOuterClasses.apply(type) : get(type);
            }
        }
        return new Values();
    }

    /* A class keeps its ClassValues. So a value on String, or on a class of a container, would keep the loader of this library. */
    private static boolean outlivesLibrary(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        ClassLoader outer = Jdk.class.getClassLoader();
        if (loader == null || loader == outer) {
            return loader == null;
        }
        while (outer != null && outer != loader) {
            outer = outer.getParent();
        }
        return outer != null;
    }

    static boolean isHidden(Class<?> type) {
        return type.isHidden();
    }

    static ClassLoader platformClassLoader() {
        return ClassLoader.getPlatformClassLoader();
    }

    static Checksum crc32c() {
        return new CRC32C();
    }

    static int mismatch(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        return Arrays.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static int mismatch(int[] one, int from, int to, int[] other, int otherFrom, int otherTo) {
        return Arrays.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static int mismatch(long[] one, int from, int to, long[] other, int otherFrom, int otherTo) {
        return Arrays.mismatch(one, from, to, other, otherFrom, otherTo);
    }

    static <T> Stream<T> takeWhile(Stream<T> elements, Predicate<? super T> test) {
        return elements.takeWhile(test);
    }

    /** The view of bytes as longs. D8 refuses a direct call of a {@link VarHandle} below API 28, but takes that of a {@link MethodHandle}. */
    static final class Longs {

        private static final VarHandle VIEW =
                MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
        private static final MethodHandle GET = VIEW.toMethodHandle(VarHandle.AccessMode.GET);
        private static final MethodHandle SET = VIEW.toMethodHandle(VarHandle.AccessMode.SET);

        private Longs() {}

        static long get(byte[] bytes, int at) {
            try {
                return (long) GET.invokeExact(bytes, at);
            } catch (Throwable failure) {
                throw unchecked(failure);
            }
        }

        static void set(byte[] bytes, int at, long number) {
            try {
                SET.invokeExact(bytes, at, number);
            } catch (Throwable failure) {
                throw unchecked(failure);
            }
        }

        /* The view throws no checked exception. */
        private static RuntimeException unchecked(Throwable failure) {
            if (failure instanceof Error error) {
                throw error;
            }
            return (RuntimeException) failure;
        }
    }
}
