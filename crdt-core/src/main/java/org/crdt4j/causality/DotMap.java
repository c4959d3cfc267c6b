// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A store for each key: the store of sets and maps.
 *
 * <p>Joins each key with the contexts of both sides. A <b>partial</b> map, which small deltas use, lists every key that its context
 * touches, including the keys that it empties; joining it costs O(its own keys). Any other map describes all keys, and joining it costs
 * O(both). A dot names one event, so it belongs to one key.
 *
 * <p>Finding, putting and removing a key takes O(1). This holds up against keys chosen to collide: keys with the same hash code are found
 * in O(log n) if their class is {@link Comparable}, as strings and numbers are, and in O(n) if it is not, n being their number. Such a
 * class needs a good {@code hashCode} if untrusted users choose the keys.
 *
 * @param <K> the keys; they need {@code equals} and {@code hashCode} and must not change
 * @param <S> the store of a key
 */
public abstract sealed class DotMap<K, S extends DotStore<S>> implements DotStore<DotMap<K, S>>
        permits DotTable, OneKeyMap {

    /* A delta of one key is a single object; every other map is a table. Only tables are edited in place, by their owner; editing a small
     * form creates a table. In a map that is not partial, no key has an empty store. In a partial map, a key with an empty store was
     * touched: everything under it that the context covers was removed. */

    DotMap() {}

    /**
     * Receives each key whose store was changed by a join.
     *
     * @param <K> the keys
     * @param <S> the store under a key
     */
    @FunctionalInterface
    public interface Observer<K, S> {

        /**
         * Called when the store of a key has changed.
         *
         * @param key the key
         * @param before its previous store, null if the key was absent
         * @param after its new store, null if the key is absent
         */
        void changed(K key, @Nullable S before, @Nullable S after);
    }

    /**
     * Returns the empty map.
     *
     * @param <K> the keys
     * @param <S> the store of a key
     * @return the empty map
     */
    public static <K, S extends DotStore<S>> DotMap<K, S> empty() {
        return DotTable.none();
    }

    /**
     * Returns a partial map that touches no key.
     *
     * @param <K> the keys
     * @param <S> the store of a key
     * @return the map
     */
    public static <K, S extends DotStore<S>> DotMap<K, S> nothingTouched() {
        return DotTable.<K, S>ofAll(List.of(), List.of(), true);
    }

    /**
     * Returns a partial map that touches one key.
     *
     * @param <K> the keys
     * @param <S> the store of a key
     * @param key the key
     * @param store the store to put there, or an empty store if everything that the context covers is removed
     * @return the partial map
     */
    @SuppressWarnings("unchecked") // S is the class of the store
    public static <K, S extends DotStore<S>> DotMap<K, S> touching(K key, S store) {
        if (store instanceof DotSet.One one) {
            return (DotMap<K, S>) (DotMap<?, ?>) touching(key, one.origin(), one.counter());
        }
        if (store instanceof DotFun<?> writes && writes.size() == 1 && writes.value(0) instanceof Stamped<?> write) {
            return (DotMap<K, S>) (DotMap<?, ?>) OneWrite.of(key, writes.dot(0), write);
        }
        return new OneKeyMap.OfStore<>(key, store);
    }

    /**
     * Returns a partial map that puts one dot under one key. It is a single object, the smallest possible delta.
     *
     * @param <K> the keys
     * @param key the key
     * @param origin the replica that created the event
     * @param counter the number of the event, from 1
     * @return the partial map
     */
    public static <K> DotMap<K, DotSet> touching(K key, ReplicaId origin, long counter) {
        OneDotMap.check(key, origin, counter);
        return new OneAdd<>(key, origin, counter);
    }

    /**
     * Returns a map of given entries.
     *
     * @param <K> the keys
     * @param <S> the store of a key
     * @param entries the entries; copied
     * @param partial whether the entries are all that the context touches
     * @return the map
     * @throws IllegalArgumentException if a store is empty and the map is not partial
     */
    public static <K, S extends DotStore<S>> DotMap<K, S> of(Map<K, S> entries, boolean partial) {
        return of(List.copyOf(entries.keySet()), List.copyOf(entries.values()), partial);
    }

    /**
     * Returns a map of given entries.
     *
     * @param <K> the keys
     * @param <S> the store of a key
     * @param keys the keys, without duplicates
     * @param stores their stores, in the same order
     * @param partial whether the entries are all that the context touches
     * @return the map
     * @throws IllegalArgumentException if a key is repeated, or if a store is empty and the map is not partial
     */
    public static <K, S extends DotStore<S>> DotMap<K, S> of(List<K> keys, List<S> stores, boolean partial) {
        return keys.isEmpty() && !partial ? empty() : DotTable.ofAll(keys, stores, partial);
    }

    /** Returns the row of a key, -1 if it is absent. */
    abstract int find(Object key);

    /**
     * Returns the key in a row. Rows are numbered from 0 to {@linkplain #size size} - 1, in no particular order, and stay the same until
     * the map is edited.
     *
     * @param row the row
     * @return its key
     */
    public abstract K key(int row);

    /**
     * Returns the store in a row.
     *
     * @param row the row, see {@link #key}
     * @return its store; in a partial map it may be empty
     */
    public abstract S store(int row);

    /** Returns whether the store in a row is empty. */
    abstract boolean isEmpty(int row);

    /**
     * Passes on the dots of the store in a row, without creating the store object.
     *
     * @param row the row, see {@link #key}
     * @param action receives the dots
     */
    public abstract void forEachDot(int row, DotConsumer action);

    /** Returns the number of insertions and removals so far. */
    abstract int edits();

    /** Returns this map if the editor owns it, otherwise a copy that the editor owns. */
    abstract DotTable<K, S> table(@Nullable Owner editor);

    /**
     * Returns the store of a key.
     *
     * @param key the key
     * @return its store, null if the key is absent
     */
    public final @Nullable S get(@Nullable Object key) {
        int row = key == null ? -1 : find(key);
        return row < 0 ? null : store(row);
    }

    /**
     * Returns whether a key is listed.
     *
     * @param key the key
     * @return whether {@link #get} finds a store
     */
    public final boolean containsKey(@Nullable Object key) {
        return key != null && find(key) >= 0;
    }

    /**
     * Returns the entries. In a partial map, a store may be empty.
     *
     * @return a read-only live view; its iterators fail if keys are added or removed
     */
    public final Set<Map.Entry<K, S>> entries() {
        return Collections.unmodifiableSet(new RowView<Map.Entry<K, S>>(this, row -> Map.entry(key(row), store(row))) {
            @Override
            public boolean contains(Object object) {
                return object instanceof Map.Entry<?, ?> entry && Objects.equals(get(entry.getKey()), entry.getValue());
            }
        });
    }

    /**
     * Passes on each entry. In a partial map, a store may be empty.
     *
     * @param action receives each key and its store, in no particular order
     */
    public final void forEach(BiConsumer<? super K, ? super S> action) {
        int edits = edits();
        for (int row = 0; row < size(); row++) {
            action.accept(key(row), store(row));
            if (edits != edits()) {
                throw new ConcurrentModificationException();
            }
        }
    }

    /**
     * Returns the keys; in a partial map, all keys that it touches.
     *
     * @return a read-only live view; its iterators fail if keys are added or removed
     */
    public final Set<K> keys() {
        return Collections.unmodifiableSet(new RowView<K>(this, this::key) {
            @Override
            public boolean contains(Object key) {
                return containsKey(key);
            }
        });
    }

    /**
     * Returns the number of keys.
     *
     * @return how many there are
     */
    public abstract int size();

    /**
     * Returns whether this map lists every key that its context touches.
     *
     * @return whether it is partial
     */
    public abstract boolean isPartial();

    @Override
    public final boolean isEmpty() {
        return isPartial() ? filled() == 0 : size() == 0;
    }

    private int filled() {
        int filled = 0;
        for (int row = 0; row < size(); row++) {
            filled += isEmpty(row) ? 0 : 1;
        }
        return filled;
    }

    @Override
    public final DotMap<K, S> bottom() {
        return empty();
    }

    @Override
    public final DotMap<K, S> self() {
        return this;
    }

    @Override
    public final void forEachDot(DotConsumer action) {
        for (int row = 0; row < size(); row++) {
            forEachDot(row, action);
        }
    }

    /**
     * Returns an editable version of this map.
     *
     * @param editor the token of the editing object
     * @return this map if the editor owns it, otherwise a copy that the editor owns
     */
    public final DotMap<K, S> ownedBy(Owner editor) {
        return table(editor);
    }

    /**
     * Replaces the store of a key; an empty store removes the key.
     *
     * @param key the key
     * @param store its new store
     * @param editor permits editing in place
     * @return this map if the editor owns it, otherwise an edited copy that the editor owns
     */
    public final DotMap<K, S> put(K key, S store, Owner editor) {
        DotTable<K, S> target = table(editor);
        target.set(key, store);
        return target;
    }

    /**
     * Replaces the store of a key in place by the one in a one-key map; an empty store removes the key.
     *
     * @param touched a map of one key, see {@link #touching(Object, DotStore)}
     * @param editor the owner of this map, see {@link #ownedBy}
     * @return the previous store of the key, null if it was absent
     * @throws IllegalArgumentException if the editor does not own this map, or if the other map does not have exactly one key
     */
    public @Nullable S replace(DotMap<K, S> touched, Owner editor) {
        throw new IllegalArgumentException("only a map that is owned can be edited in place");
    }

    /**
     * Joins a delta of one event in place if that only means storing it: the event was not seen here, and the sender had seen the current
     * content of the key, if any. An optimisation of {@link #join(DotMap, JoinScope)}.
     *
     * @param other the delta
     * @param mine what this side has seen
     * @param theirs what the other side has seen
     * @param editor the owner of this map
     * @return whether the delta was joined; if not, nothing has changed
     */
    public boolean take(DotMap<K, S> other, DotCover mine, DotCover theirs, Owner editor) {
        return false;
    }

    /**
     * Joins a delta of one new event in place and adds it to the context, if the event adds a key or replaces the only dot of its key. Looks
     * into the context only once.
     *
     * @param other a delta whose context {@linkplain CausalContext#ofDelta follows from its store}
     * @param context everything that this side has seen, which includes the dots of this map
     * @param editor the owner of this map
     * @return whether the delta was joined; if not, nothing has changed
     */
    public boolean take(DotMap<K, S> other, MutableCausalContext context, Owner editor) {
        return false;
    }

    @Override
    public final DotMap<K, S> join(DotMap<K, S> other, JoinScope scope) {
        return join(other, scope, null);
    }

    /**
     * Joins another map and reports every key that this changes.
     *
     * @param other the other map
     * @param scope the contexts of both
     * @param observer called for each key whose store changes, or null; with an observer, nested maps are copied before they change
     * @return the joined map
     */
    public final DotMap<K, S> join(
            DotMap<K, S> other, JoinScope scope, @Nullable Observer<? super K, ? super S> observer) {
        if (this == other) {
            return this;
        }
        DotTable<K, S> target = table(scope.owner());
        if (isPartial() && !other.isPartial()) {
            target = target.full(scope.owner());
        }
        other.joinInto(target, scope, observer);
        return scope.changed() || isPartial() || scope.owner() != null ? target : this;
    }

    /** Joins this map into a table. The table is partial only if this map is. */
    abstract void joinInto(DotTable<K, S> target, JoinScope scope, @Nullable Observer<? super K, ? super S> observer);

    /** Returns a partial map of the keys whose stores differ. Takes O(both). */
    @Override
    public final DotMap<K, S> united(DotMap<K, S> other, Reissue events) {
        List<K> keys = new ArrayList<>();
        List<S> stores = new ArrayList<>();
        forEach((key, mine) -> {
            S theirs = other.get(key);
            long before = events.count();
            S united = mine.united(theirs == null ? mine.bottom() : theirs, events);
            if (events.count() > before) {
                keys.add(key);
                stores.add(united);
            }
        });
        other.forEach((key, theirs) -> {
            long before = events.count();
            S united = containsKey(key) ? theirs.bottom() : theirs.bottom().united(theirs, events);
            if (events.count() > before) {
                keys.add(key);
                stores.add(united);
            }
        });
        return keys.isEmpty() ? empty() : of(keys, stores, true);
    }

    /** Returns a partial map of the keys with writes whose time is too late. Takes O(this). */
    @Override
    public final DotMap<K, S> retimed(Retiming writes) {
        List<K> keys = new ArrayList<>();
        List<S> stores = new ArrayList<>();
        forEach((key, store) -> {
            int before = writes.count();
            S later = store.retimed(writes);
            if (writes.count() > before) {
                keys.add(key);
                stores.add(later);
            }
        });
        return keys.isEmpty() ? empty() : of(keys, stores, true);
    }

    @Override
    public abstract DotMap<K, S> since(DotCover seen);

    @Override
    public DotMap<K, S> within(DotCover window) {
        return table(null).within(window);
    }

    @Override
    public DotMap<K, S> addition() {
        return this;
    }

    @Override
    public abstract DotMap<K, S> removed();

    @Override
    public abstract DotMap<K, S> removal();

    /** Equal if the non-empty entries are equal, regardless of which empty keys a partial map lists. */
    @Override
    public final boolean equals(@Nullable Object object) {
        if (!(object instanceof DotMap<?, ?> other)) {
            return false;
        }
        int filled = 0;
        for (int row = 0; row < size(); row++) {
            if (!isEmpty(row)) {
                filled++;
                S mine = store(row);
                Object theirs = other.get(key(row));
                if (!mine.equals(theirs)) {
                    return false;
                }
            }
        }
        return filled == other.filled();
    }

    @Override
    public final int hashCode() {
        int sum = 0;
        for (int row = 0; row < size(); row++) {
            sum += isEmpty(row) ? 0 : key(row).hashCode() ^ store(row).hashCode();
        }
        return sum;
    }

    @Override
    public final String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int row = 0; row < size(); row++) {
            text.append(row == 0 ? "" : ", ").append(key(row)).append('=').append(store(row));
        }
        return text.append(isPartial() ? "} (partial)" : "}").toString();
    }
}
