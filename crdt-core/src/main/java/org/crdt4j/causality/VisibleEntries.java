// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a snapshot that have a value, as a {@link Map}. It prints and serialises as a {@link HashMap}, so that equal maps look alike at
 * all replicas, whatever the order of their rows.
 */
final class VisibleEntries<K, S extends DotStore<S>, V> extends AbstractMap<K, V> implements Serializable {

    private static final long serialVersionUID = 1L;

    private final transient DotMap<K, S> snapshot;
    private final transient IntFunction<? extends @Nullable V> value;
    private final transient IntSupplier size;

    VisibleEntries(DotMap<K, S> snapshot, IntFunction<? extends @Nullable V> value, IntSupplier size) {
        this.snapshot = snapshot;
        this.value = value;
        this.size = size;
    }

    private @Nullable V valueOf(int row) {
        return value.apply(row);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        int row = key == null ? -1 : snapshot.find(key);
        return row < 0 ? null : valueOf(row);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return size.getAsInt();
    }

    /* The inherited form creates an entry for each key. */
    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        Objects.requireNonNull(action, "action");
        for (int row = 0; row < snapshot.size(); row++) {
            V shown = valueOf(row);
            if (shown != null) {
                action.accept(snapshot.key(row), shown);
            }
        }
    }

    @Override
    public Set<K> keySet() {
        return new Rows<>((key, shown) -> key, this::containsKey);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new Rows<>(
                Map::entry,
                object -> object instanceof Map.Entry<?, ?> entry
                        && entry.getValue() != null
                        && entry.getValue().equals(get(entry.getKey())));
    }

    @Override
    public String toString() {
        return writeReplace().toString();
    }

    private Object writeReplace() {
        return new HashMap<>(this);
    }

    private final class Rows<T> extends AbstractSet<T> implements Serializable {

        private static final long serialVersionUID = 1L;

        private final transient BiFunction<K, V, T> element;
        private final transient Predicate<Object> contains;

        Rows(BiFunction<K, V, T> element, Predicate<Object> contains) {
            this.element = element;
            this.contains = contains;
        }

        @Override
        public int size() {
            return VisibleEntries.this.size();
        }

        @Override
        public boolean contains(@Nullable Object object) {
            return object != null && contains.test(object);
        }

        @Override
        public Iterator<T> iterator() {
            return new Iterator<>() {
                private int row;
                private @Nullable T next;

                @Override
                public boolean hasNext() {
                    for (; next == null && row < snapshot.size(); row++) {
                        V shown = valueOf(row);
                        next = shown == null ? null : element.apply(snapshot.key(row), shown);
                    }
                    return next != null;
                }

                @Override
                public T next() {
                    T found = hasNext() ? next : null;
                    if (found == null) {
                        throw new NoSuchElementException();
                    }
                    next = null;
                    return found;
                }
            };
        }

        @Override
        public String toString() {
            return writeReplace().toString();
        }

        private Object writeReplace() {
            return new HashSet<>(this);
        }
    }
}
