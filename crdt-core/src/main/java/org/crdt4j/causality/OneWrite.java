// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.jspecify.annotations.Nullable;

/** The delta of a write with a time. */
sealed class OneWrite<K, V> extends OneDotMap<K, DotFun<Stamped<V>>> permits Overwrite {

    private final long time;
    private final @Nullable V value;

    OneWrite(K key, ReplicaId origin, long counter, long time, @Nullable V value) {
        super(key, origin, counter);
        this.time = time;
        this.value = value;
    }

    static <K, V> OneWrite<K, V> of(K key, Dot dot, Stamped<V> write) {
        check(key, dot.replica(), dot.counter());
        return new OneWrite<>(key, dot.replica(), dot.counter(), write.time().packed(), write.value());
    }

    final long time() {
        return time;
    }

    final @Nullable V value() {
        return value;
    }

    @Override
    public final boolean hasStoresOf(Class<?> kind) {
        return kind == DotFun.class; // without creating the store
    }

    @Override
    final DotFun<Stamped<V>> store() {
        return DotFun.of(new Dot(origin(), counter()), new Stamped<>(new HybridTimestamp(time), value));
    }
}
