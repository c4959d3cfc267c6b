// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A value that is computed once for each class. On a JVM it keeps neither the application's classes nor those of this library from being unloaded. Thread-safe.
 *
 * @param <T> the type of the values
 */
public abstract class PerClass<T> {

    @SuppressWarnings("this-escape") // nothing is computed before the first call of get
    private final Function<Class<?>, T> values =
            VirtualMachine.isAndroid() ? inMap(this::computeValue) : Jdk.classValue(this::computeValue);

    /** Creates an instance that has no values yet. */
    protected PerClass() {}

    /** Computes a value. It may ask for those of other classes. If several threads compute one, all of them get the same result. */
    protected abstract T computeValue(Class<?> type);

    /** Returns the value of a class. */
    public final T get(Class<?> type) {
        return values.apply(type);
    }

    /* computeIfAbsent would not allow one computation inside another */
    static <T> Function<Class<?>, T> inMap(Function<Class<?>, T> compute) {
        Map<Class<?>, T> known = new ConcurrentHashMap<>();
        return type -> {
            T value = known.get(type);
            return value != null ? value : known.merge(type, compute.apply(type), (first, second) -> first);
        };
    }
}
