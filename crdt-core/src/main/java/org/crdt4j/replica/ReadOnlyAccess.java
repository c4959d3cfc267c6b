// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.internal.Registrations;
import org.crdt4j.replica.parts.ObjectSource;
import org.crdt4j.replica.write.Admission;
import org.jspecify.annotations.Nullable;

/** Lets handles read objects that no replica holds, under a monitor, and refuses all else. */
record ReadOnlyAccess(ObjectSource source, Object monitor) implements ObjectAccess {

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("these objects can only be read by their handles");
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C, R> R read(
            String object, CrdtType<T, D, C> type, Function<? super T, ? extends R> query) {
        synchronized (monitor) {
            return query.apply(source.object(object, type));
        }
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void update(
            ReplicatedObject<T, D, C> object, Consumer<? super T> mutators) {
        throw readOnly();
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void updateChecked(
            ReplicatedObject<T, D, C> object, Consumer<? super T> mutators) {
        throw readOnly();
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void delete(String object, CrdtType<T, D, C> type) {
        throw readOnly();
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> Subscription subscribe(
            String object,
            CrdtType<T, D, C> type,
            @Nullable Consumer<Object> first,
            Consumer<ObjectChange<Object>> listener) {
        throw readOnly();
    }

    @Override
    public Admission admission(String object) {
        throw readOnly();
    }

    /* These objects have no codec, so only arrays and collections are copied. */
    @Override
    public Registrations classes(String object) {
        return type -> false;
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public void checkSingle() {
        throw readOnly();
    }
}
