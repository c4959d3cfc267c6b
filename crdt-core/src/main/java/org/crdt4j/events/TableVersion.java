// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.map.KeyedStore;
import org.jspecify.annotations.Nullable;

/** The content of an {@link EventTable} at one moment. It is immutable, so it is read without the replica's lock. */
final class TableVersion {

    static final TableVersion EMPTY = new TableVersion(DotMap.empty());

    private final DotMap<String, KeyedStore<DotFun<List<?>>>> store;

    TableVersion(DotMap<String, KeyedStore<DotFun<List<?>>>> store) {
        this.store = store;
    }

    /** Returns the concurrent values of a key. */
    DotFun<List<?>> values(Object key) {
        return valuesIn(store.get(key));
    }

    private static DotFun<List<?>> valuesIn(@Nullable KeyedStore<DotFun<List<?>>> entry) {
        return entry == null ? DotFun.empty() : entry.child();
    }

    @SuppressWarnings("ReferenceEquality") // equal content would take a comparison of all keys
    boolean isSame(TableVersion other) {
        return store == other.store;
    }

    /** Passes on each key with each of its concurrent values that has a layout. It allocates nothing. */
    void forEachStored(Layout<?> layout, BiConsumer<String, List<?>> action) {
        store.forEach((key, entry) -> {
            for (int index = 0; index < entry.child().size(); index++) {
                List<?> stored = entry.child().value(index);
                if (layout.matches(stored)) {
                    action.accept(key, stored);
                }
            }
        });
    }

    /** Passes on the summaries that have a layout. */
    <S extends Summary<S>> void forEach(Layout<S> layout, BiConsumer<String, S> action) {
        store.forEach((key, entry) -> {
            S summary = layout.read(entry.child());
            if (summary != null) {
                action.accept(key, summary);
            }
        });
    }

    /** Passes on at least the keys that differ in another version. */
    void forEachChangedKey(TableVersion other, Consumer<String> action) {
        store.forEachDifference(other.store, (key, before, after) -> action.accept(key));
    }

    /** Returns the changes that lead to another version, with the removals last. */
    List<Index.Change> changesUntil(TableVersion other) {
        List<Index.Change> changes = new ArrayList<>();
        List<Index.Change> removals = new ArrayList<>();
        store.forEachDifference(other.store, (key, before, after) -> {
            Index.Change change = new Index.Change(key, valuesIn(before), valuesIn(after));
            (change.after().isEmpty() ? removals : changes).add(change);
        });
        changes.addAll(removals);
        return changes;
    }

    /** Returns the cache that all versions of the table share for the index that begins with a constant. Call it under the lock. */
    <I extends Index<I>> IndexCache<I> cache(I empty) {
        return store.derived(empty, unused -> new IndexCache<>(empty), (known, other) -> known);
    }
}
