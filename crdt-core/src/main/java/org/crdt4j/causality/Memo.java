// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The last two kinds of values that were derived from any version of a table, such as its size and a record. All versions share them, so the copy in a transaction and the original profit
 * from each other's work. Thread-safe: a value that is lost in a race is computed again.
 */
final class Memo<K, S extends DotStore<S>> {

    private record Derived<K, S extends DotStore<S>>(Object kind, DotMap<K, S> version, Object value) {}

    private volatile @Nullable Derived<K, S> last;
    private volatile @Nullable Derived<K, S> ofOtherKind;

    /** See {@link DotMap#derived}. */
    @SuppressWarnings("unchecked") // a kind has one class of values
    <V> V get(
            DotMap<K, S> version, Object kind, Function<DotMap<K, S>, V> whole, BiFunction<V, DotMap<K, S>, V> update) {
        Derived<K, S> newest = last;
        Derived<K, S> known = newest == null || newest.kind == kind ? newest : ofOtherKind;
        if (known != null && known.kind == kind && known.version == version) {
            return (V) known.value;
        }
        V value = known != null && known.kind == kind
                ? update.apply((V) known.value, known.version)
                : whole.apply(version);
        if (newest != null && newest.kind != kind) {
            ofOtherKind = newest;
        }
        last = new Derived<>(kind, version, value);
        return value;
    }
}
