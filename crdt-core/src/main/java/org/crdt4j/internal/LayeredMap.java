// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash map with cheap snapshots. Without snapshots it is one {@link HashMap}; with them, a lookup takes O(log n), and a write amortised
 * O(log n). Not thread-safe, but snapshots are immutable.
 */
public final class LayeredMap<K, V> {

    /* The first write after a snapshot starts a new layer on top of the shared ones. A null value hides the key in the lower layers; the lowest
     * layer has none. Each layer is more than RATIO times as large as the one above it; otherwise the two are merged into a new one. */

    private static final int RATIO = 8;

    private Layer<K, V> top;
    private boolean isShared;

    /** Creates an empty map. */
    public LayeredMap() {
        top = new Layer<>(new HashMap<>(), null, 0);
    }

    /** Creates a map that begins with the entries of another one, which must never change. Takes O(1). */
    @SuppressWarnings("NullAway") // the layer is shared, so no null is written to it
    public LayeredMap(Map<K, V> unchanging) {
        top = unchanging instanceof Layer<K, V> layer ? layer : new Layer<>(unchanging, null, unchanging.size());
        isShared = true;
    }

    /** Returns a map that begins with the entries of any other one. Takes O(1) if that is {@linkplain #readOnly read-only}. */
    public static <K, V> LayeredMap<K, V> copyOf(Map<K, V> map) {
        if (map instanceof Layer<K, V>) {
            return new LayeredMap<>(map);
        }
        LayeredMap<K, V> copy = new LayeredMap<>();
        map.forEach(copy::put);
        return copy;
    }

    /** Returns whether a join is much cheaper if it begins with the second map, since that is large and {@link #copyOf} shares it. */
    public static boolean isBetterBase(int sizeOfFirst, Map<?, ?> second) {
        return second instanceof Layer<?, ?> && second.size() / RATIO > sizeOfFirst;
    }

    public int size() {
        return top.size;
    }

    /** Returns the value of a key, null if it is absent. */
    public @Nullable V get(Object key) {
        return top.get(key);
    }

    public void put(K key, V value) {
        Layer<K, V> edited = edited();
        if (edited.below == null) {
            edited.entries.put(key, value);
            edited.size = edited.entries.size();
            return;
        }
        if (edited.get(key) == null) {
            edited.size++;
        }
        edited.entries.put(key, value);
        merge();
    }

    /** Removes a key; returns whether it was present. */
    public boolean remove(K key) {
        if (get(key) == null) {
            return false;
        }
        Layer<K, V> edited = edited();
        edited.size--;
        if (edited.below == null || edited.below.get(key) == null) {
            edited.entries.remove(key);
        } else {
            edited.entries.put(key, null);
            merge();
        }
        return true;
    }

    private Layer<K, V> edited() {
        if (isShared) {
            top = new Layer<>(new HashMap<>(), top, top.size);
            isShared = false;
        }
        return top;
    }

    private void merge() {
        Layer<K, V> lower = top.below;
        while (lower != null && lower.entries.size() / RATIO <= top.entries.size()) {
            Map<K, @Nullable V> merged = new HashMap<>(lower.entries);
            for (Map.Entry<K, @Nullable V> entry : top.entries.entrySet()) {
                if (entry.getValue() == null && lower.below == null) {
                    merged.remove(entry.getKey());
                } else {
                    merged.put(entry.getKey(), entry.getValue());
                }
            }
            top = new Layer<>(merged, lower.below, top.size);
            lower = top.below;
        }
    }

    /** Returns the current entries, for reading before the next write. */
    @SuppressWarnings("NullAway") // the lowest layer has no null values
    public Map<K, V> now() {
        return top.below == null ? top.entries : top;
    }

    /** Returns the current entries as a map that never changes, and that the caller must not change. Takes O(1). */
    public Map<K, V> snapshot() {
        isShared = true;
        return now();
    }

    /** Returns a snapshot that refuses changes, for applications. Takes O(1). */
    public Map<K, V> readOnly() {
        isShared = true;
        return top;
    }

    /** The entries of one layer and of those below it. */
    @SuppressWarnings("serial") // No field is written, since writeReplace returns a HashMap.
    private static final class Layer<K, V> extends AbstractMap<K, V> implements Serializable {

        private static final long serialVersionUID = 1L;

        final Map<K, @Nullable V> entries;
        final @Nullable Layer<K, V> below;
        int size;

        Layer(Map<K, @Nullable V> entries, @Nullable Layer<K, V> below, int size) {
            this.entries = entries;
            this.below = below;
            this.size = size;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public @Nullable V get(Object key) {
            Layer<K, V> layer = this;
            V value = entries.get(key);
            while (value == null && layer.below != null && !layer.entries.containsKey(key)) {
                layer = layer.below;
                value = layer.entries.get(key);
            }
            return value;
        }

        @Override
        public boolean containsKey(Object key) {
            return get(key) != null;
        }

        @Override
        public Set<Entry<K, V>> entrySet() {
            return new LiveSet<>(() -> new Entries<>(this), this::size, this::hasEntry);
        }

        private Object writeReplace() {
            return new HashMap<>(this);
        }

        private boolean hasEntry(Object object) {
            return object instanceof Entry<?, ?> entry
                    && entry.getValue() != null
                    && entry.getValue().equals(get(entry.getKey()));
        }
    }

    /** Visits the layers from the top, and skips the entries that a higher layer replaces. */
    private static final class Entries<K, V> implements Iterator<Map.Entry<K, V>> {

        private final Layer<K, V> top;
        private Layer<K, V> layer;
        private Iterator<K> inLayer;
        private int left;

        Entries(Layer<K, V> top) {
            this.top = top;
            layer = top;
            inLayer = top.entries.keySet().iterator();
            left = top.size;
        }

        @Override
        public boolean hasNext() {
            return left > 0;
        }

        @Override
        public Map.Entry<K, V> next() {
            while (left > 0) {
                if (!inLayer.hasNext() && layer.below != null) {
                    layer = layer.below;
                    inLayer = layer.entries.keySet().iterator();
                    continue;
                }
                K key = inLayer.next();
                V value = layer.entries.get(key);
                if (value != null && !isReplaced(key)) {
                    left--;
                    return Map.entry(key, value);
                }
            }
            throw new NoSuchElementException();
        }

        private boolean isReplaced(K key) {
            for (Layer<K, V> higher = top; higher != null && higher != layer; higher = higher.below) {
                if (higher.entries.containsKey(key)) {
                    return true;
                }
            }
            return false;
        }
    }
}
