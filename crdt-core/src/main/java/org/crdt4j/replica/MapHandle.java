// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.crdt4j.crdt.MapChange;

/**
 * Base class of the handles of maps. Thread-safe.
 *
 * <p>Read the map through {@link #view}, a live view. Take a {@code snapshot()} only if several reads must see the same state.
 *
 * @param <K> the keys
 * @param <V> the values, as they are read
 * @param <C> the change reports of a value
 */
public abstract sealed class MapHandle<K, V, C> extends Handle<Map<K, V>, MapChange<K, C>>
        permits ReplicatedMap, ReplicatedExpiringMap, ReplicatedCounterMap, ReplicatedMultiMap, ReplicatedMapOf {

    MapHandle(ReplicatedObject<?, ?, MapChange<K, C>> object) {
        super(object);
    }

    /**
     * Returns a live view, for code that takes a {@link Map}.
     *
     * @return a read-only view; its key set, values and entry set are snapshots
     */
    public abstract Map<K, V> view();

    /** Returns whether a key is present. */
    public boolean containsKey(Object key) {
        return view().containsKey(Objects.requireNonNull(key, "key"));
    }

    /**
     * Returns the value of a key, or a default. Nothing is written, so the default cannot replace a value of another replica.
     *
     * @param otherwise the result if the key is absent
     */
    public final V getOrDefault(Object key, V otherwise) {
        V value = view().get(Objects.requireNonNull(key, "key"));
        return value == null ? otherwise : value;
    }

    /** Returns the same immutable content as {@code snapshot()}, under the name that plain objects use. */
    public final Map<K, V> value() {
        return frozenEntries();
    }

    /** Returns the present entries as an immutable map. */
    Map<K, V> frozenEntries() {
        return current();
    }

    /** Returns whether the map is empty. */
    public final boolean isEmpty() {
        return view().isEmpty();
    }

    /**
     * Iterates over a snapshot of the entries.
     *
     * @param action receives each key and value; its changes to the map do not affect this iteration
     */
    public final void forEach(BiConsumer<? super K, ? super V> action) {
        frozenEntries().forEach(action);
    }
}
