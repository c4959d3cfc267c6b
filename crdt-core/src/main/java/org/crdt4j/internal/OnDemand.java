// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Creates collections that usually stay empty when their first element is added. A process may hold a million replicas, and each has dozens
 * of them.
 *
 * <p>A field begins as the empty collection of {@link Collections}, which allows reading, removing and clearing. Before adding, write
 * {@code field = OnDemand.map(field)}.
 */
@SuppressWarnings("ReferenceEquality") // only the shared instances cannot be changed
public final class OnDemand {

    private OnDemand() {}

    public static <K, V> Map<K, V> map(Map<K, V> present) {
        return map(present, HashMap::new);
    }

    public static <K, V> Map<K, V> map(Map<K, V> present, Supplier<Map<K, V>> factory) {
        return present == Collections.<K, V>emptyMap() ? factory.get() : present;
    }

    public static <E> Set<E> set(Set<E> present) {
        return set(present, HashSet::new);
    }

    public static <E> Set<E> set(Set<E> present, Supplier<Set<E>> factory) {
        return present == Collections.<E>emptySet() ? factory.get() : present;
    }

    public static <E> List<E> list(List<E> present) {
        return present == Collections.<E>emptyList() ? new ArrayList<>(2) : present;
    }
}
