// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.io.Serializable;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Read-only views of stored collections, which show the {@linkplain ReadCopies copies} of their changeable parts. Thread-safe. */
@SuppressWarnings({"serial", "ReferenceEquality"
}) // a view of the JDK is written in the place of each; most parts stay the same object
final class CopyingViews {

    private CopyingViews() {}

    /** Returns the view of a list, a set or a map. */
    static Object of(Object stored, ReadCopies copies) {
        if (stored instanceof Map<?, ?> map) {
            return new OfMap<>(map, copies);
        }
        return stored instanceof List<?> list
                ? Collections.unmodifiableList(new OfList<>(list, copies))
                : ofElements((Set<?>) stored, copies);
    }

    private static <E> Set<E> ofElements(Set<E> stored, ReadCopies copies) {
        Set<E> view = new OfElements<>(stored, copies);
        return stored instanceof PersistentSet ? view : Collections.unmodifiableSet(view);
    }

    /** Returns whether a set is the view of a {@link PersistentSet}, which a report can hold without copying it. */
    static boolean isOfPersistentSet(Set<?> set) {
        return set instanceof OfElements<?>;
    }

    private record Mapped<E>(Iterator<E> stored, UnaryOperator<E> copy) implements Iterator<E> {
        @Override
        public boolean hasNext() {
            return stored.hasNext();
        }

        @Override
        public E next() {
            return copy.apply(stored.next());
        }
    }

    private static final class OfList<E> extends AbstractList<E> implements RandomAccess, Serializable {

        private final List<E> stored;
        private final ReadCopies copies;

        OfList(List<E> stored, ReadCopies copies) {
            this.stored = stored;
            this.copies = copies;
        }

        @Override
        public int size() {
            return stored.size();
        }

        @Override
        public E get(int index) {
            return copies.valueOf(stored.get(index));
        }

        @Override
        public Iterator<E> iterator() {
            return new Mapped<>(stored.iterator(), copies::valueOf);
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return indexOf(element) >= 0;
        }

        @Override
        public int indexOf(@Nullable Object element) {
            int index = 0;
            for (E each : stored) {
                if (copies.matches(element, each)) {
                    return index;
                }
                index++;
            }
            return -1;
        }

        @Override
        public int lastIndexOf(@Nullable Object element) {
            int index = stored.size() - 1;
            while (index >= 0 && !copies.matches(element, stored.get(index))) {
                index--;
            }
            return index;
        }

        /* The inherited form looks up each index. */
        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED);
        }

        private Object writeReplace() {
            return Collections.unmodifiableList(new ArrayList<>(this));
        }
    }

    /** The view of a set. As a function, it returns the copy of an element. */
    private abstract static class OfSet<E> extends AbstractSet<E> implements Serializable, UnaryOperator<E> {

        private final Set<E> stored;
        final ReadCopies copies;

        OfSet(Set<E> stored, ReadCopies copies) {
            this.stored = stored;
            this.copies = copies;
        }

        @Override
        public int size() {
            return stored.size();
        }

        @Override
        public boolean isEmpty() {
            return stored.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return stored.contains(element);
        }

        @Override
        public Iterator<E> iterator() {
            return new Mapped<>(stored.iterator(), this);
        }

        /* A stored collection may print itself in another order than it iterates, so that equal ones look the same. */
        @Override
        public String toString() {
            return stored.toString();
        }

        final Object writeReplace() {
            return Collections.unmodifiableSet(new LinkedHashSet<>(this));
        }
    }

    private static final class OfElements<E> extends OfSet<E> {

        OfElements(Set<E> stored, ReadCopies copies) {
            super(stored, copies);
        }

        @Override
        public E apply(E element) {
            return copies.elementOf(element);
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return super.contains(element) || copies.hasMade(element);
        }
    }

    private static final class OfKeys<K> extends OfSet<K> {

        OfKeys(Set<K> stored, ReadCopies copies) {
            super(stored, copies);
        }

        @Override
        public K apply(K key) {
            return copies.keyOf(key);
        }
    }

    private static final class OfEntries<K, V> extends OfSet<Map.Entry<K, V>> {

        OfEntries(Set<Map.Entry<K, V>> stored, ReadCopies copies) {
            super(stored, copies);
        }

        @Override
        public Map.Entry<K, V> apply(Map.Entry<K, V> entry) {
            K key = copies.keyOf(entry.getKey());
            V value = copies.valueOf(entry.getValue());
            return key == entry.getKey() && value == entry.getValue()
                    ? entry
                    : new AbstractMap.SimpleImmutableEntry<>(key, value);
        }
    }

    private static final class OfMap<K, V> extends AbstractMap<K, V> implements Serializable {

        private final Map<K, V> stored;
        private final ReadCopies copies;

        OfMap(Map<K, V> stored, ReadCopies copies) {
            this.stored = stored;
            this.copies = copies;
        }

        @Override
        public int size() {
            return stored.size();
        }

        @Override
        public boolean isEmpty() {
            return stored.isEmpty();
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return stored.containsKey(key);
        }

        @Override
        public boolean containsValue(@Nullable Object value) {
            return stored.values().stream().anyMatch(each -> copies.matches(value, each));
        }

        @Override
        public @Nullable V get(@Nullable Object key) {
            V value = stored.get(key);
            return value == null ? null : copies.valueOf(value);
        }

        @Override
        public Set<K> keySet() {
            return Collections.unmodifiableSet(new OfKeys<>(stored.keySet(), copies));
        }

        @Override
        public Set<Entry<K, V>> entrySet() {
            return Collections.unmodifiableSet(new OfEntries<>(stored.entrySet(), copies));
        }

        @Override
        public Collection<V> values() {
            return Collections.unmodifiableCollection(super.values());
        }

        @Override
        public void forEach(BiConsumer<? super K, ? super V> action) {
            stored.forEach((key, value) -> action.accept(copies.keyOf(key), copies.valueOf(value)));
        }

        @Override
        public @Nullable V remove(@Nullable Object key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String toString() {
            return stored.toString();
        }

        private Object writeReplace() {
            return Collections.unmodifiableMap(new LinkedHashMap<>(this));
        }
    }
}
