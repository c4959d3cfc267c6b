// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The partial map of a delta that touches one key. */
abstract sealed class OneKeyMap<K, S extends DotStore<S>> extends DotMap<K, S> permits OneKeyMap.OfStore, OneDotMap {

    /** Returns the store of the key. */
    abstract S store();

    abstract K key();

    @Override
    final int find(Object other) {
        return key().equals(other) ? 0 : -1;
    }

    @Override
    public final K key(int row) {
        return key();
    }

    @Override
    public final S store(int row) {
        return store();
    }

    @Override
    final int edits() {
        return 0;
    }

    @Override
    public final int size() {
        return 1;
    }

    @Override
    public final boolean isPartial() {
        return true;
    }

    @Override
    final DotTable<K, S> table(@Nullable Owner editor) {
        return DotTable.ofOne(key(), store(), editor);
    }

    @Override
    public final DotMap<K, S> since(DotCover seen) {
        return table(null).since(seen);
    }

    @Override
    public final DotMap<K, S> removed() {
        return table(null).removed();
    }

    @Override
    public final DotMap<K, S> removal() {
        return table(null).removal();
    }

    /** A key with any store. */
    static final class OfStore<K, S extends DotStore<S>> extends OneKeyMap<K, S> {

        private final K key;
        private final S store;

        OfStore(K key, S store) {
            this.key = Objects.requireNonNull(key, "key");
            this.store = Objects.requireNonNull(store, "store");
        }

        @Override
        K key() {
            return key;
        }

        @Override
        S store() {
            return store;
        }

        @Override
        boolean isEmpty(int row) {
            return store.isEmpty();
        }

        @Override
        public void forEachDot(int row, DotConsumer action) {
            store.forEachDot(action);
        }

        @Override
        void joinInto(DotTable<K, S> target, JoinScope scope, @Nullable Observer<? super K, ? super S> observer) {
            target.joinKey(key(), store, scope, observer);
        }
    }
}
