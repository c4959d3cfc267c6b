// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.index;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An index whose keys and order the application gives. Two of them are never equal, since their functions may read other data. */
public final class KeyIndex<I, K, R> extends IndexDefinition<I, K, R> {

    /** The class of the application's function, which stands for its place in the code. */
    final Class<?> origin;

    private final Function<? super R, ? extends @Nullable Collection<? extends @Nullable K>> keys;
    private final @Nullable Comparator<? super R> order;

    public KeyIndex(
            Listing<I, R> table,
            Function<? super R, ? extends @Nullable Collection<? extends @Nullable K>> keys,
            @Nullable Comparator<? super R> order,
            Class<?> origin) {
        super(table.table, table.ids, table.type);
        this.keys = keys;
        this.order = order;
        this.origin = origin;
    }

    @Override
    Placement<K, R> place(String name, RecordVersion version, @Nullable RecentReaders readers) {
        Optional<R> found = readers == null ? version.find(type) : readers.find(name, version, type);
        Collection<? extends @Nullable K> all = found.isEmpty() ? null : keys.apply(found.get());
        if (all == null) {
            return new Placement<>(List.of(), null);
        }
        return new Placement<>(all, order == null ? null : version.unchangeable(found.orElseThrow(), type));
    }

    @Override
    @Nullable
    Comparator<? super R> order() {
        return order;
    }
}
