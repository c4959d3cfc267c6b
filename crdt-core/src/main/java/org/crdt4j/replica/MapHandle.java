// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.crdt4j.crdt.MapChange;

/**
 * What the handles of all maps can do. Thread-safe.
 *
 * @param <K> the keys
 * @param <V> the values, as they are read
 * @param <C> the reports of what changed in a value
 */
public abstract sealed class MapHandle<K, V, C> extends Handle<Map<K, V>, MapChange<K, C>>
        permits ReplicatedMap, ReplicatedExpiringMap, ReplicatedCounterMap, ReplicatedMultiMap, ReplicatedMapOf {

    MapHandle(ReplicatedObject<?, ?, MapChange<K, C>> object) {
        super(object);
    }

    /**
     * The map as it changes, for code that takes a {@link Map}.
     *
     * @return a read-only live view; its keys, its values and its entries are those of the moment in which they are asked for
     */
    public abstract Map<K, V> view();

    /**
     * Whether a key is there.
     *
     * @param key the key
     * @return whether it is, now
     */
    public boolean containsKey(Object key) {
        return view().containsKey(Objects.requireNonNull(key, "key"));
    }

    /**
     * Returns the value of a key, or a default. Nothing is written, so the default cannot replace a value of another replica.
     *
     * @param key the key
     * @param otherwise the result if the key is absent
     * @return the current value, or the default
     */
    public final V getOrDefault(Object key, V otherwise) {
        V value = view().get(Objects.requireNonNull(key, "key"));
        return value == null ? otherwise : value;
    }

    /**
     * Whether there are no keys.
     *
     * @return whether that is so now
     */
    public final boolean isEmpty() {
        return view().isEmpty();
    }

    /**
     * Goes through the entries as they are now.
     *
     * @param action takes each key with its value; what it changes in the map does not show in this iteration
     */
    public final void forEach(BiConsumer<? super K, ? super V> action) {
        current().forEach(action);
    }
}
