// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import java.util.function.Function;

/**
 * A type without dots: its deltas are plain lattice values. It supports no observed removal and cannot be nested in a map.
 *
 * @param <T> its live objects
 * @param <D> its deltas
 * @param <C> its change reports
 */
public final class LatticeType<T extends Crdt<D, C>, D extends Delta<D>, C> extends CrdtDescriptor<D, D>
        implements CrdtType<T, D, C> {

    private final Function<ReplicaContext, T> factory;

    /**
     * Creates a type.
     *
     * @param name its name in messages and files
     * @param bottom the empty delta
     * @param factory creates an empty live object
     * @param format how its deltas are written
     */
    public LatticeType(String name, D bottom, Function<ReplicaContext, T> factory, WireFormat<D> format) {
        super(name, bottom, format);
        this.factory = Objects.requireNonNull(factory, "factory");
    }

    @Override
    public T create(ReplicaContext replicaContext) {
        return factory.apply(replicaContext);
    }
}
