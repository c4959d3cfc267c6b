// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value for each constant of an enum, which is made at its first use. The constant {@code PN_COUNTER} has the name {@code pn-counter}.
 * Thread-safe.
 *
 * <p>Making a value initializes classes. So it runs under no lock of this table, which could end in a deadlock, and a failure leaves the table
 * and its other values usable.
 */
final class LazyTable<K extends Enum<K>, V> {

    private final Map<String, K> keys = new LinkedHashMap<>();
    private final Map<K, V> values = new ConcurrentHashMap<>();
    private final Function<K, V> maker;

    LazyTable(K[] constants, Function<K, V> maker) {
        this.maker = maker;
        for (K key : constants) {
            keys.put(key.name().toLowerCase(Locale.ROOT).replace('_', '-'), key);
        }
    }

    /** Returns the value of a constant. All threads get the same one. */
    V get(K key) {
        V known = values.get(key);
        if (known != null) {
            return known;
        }
        V made = maker.apply(key);
        V first = values.putIfAbsent(key, made);
        return first == null ? made : first;
    }

    /** Returns the value with a name, or null if no constant has that name. */
    @Nullable
    V find(String name) {
        K key = keys.get(name);
        return key == null ? null : get(key);
    }

    /** Returns all values, in the order of the constants. */
    List<V> all() {
        List<V> all = new ArrayList<>();
        for (K key : keys.values()) {
            all.add(get(key));
        }
        return List.copyOf(all);
    }
}
