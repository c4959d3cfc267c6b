// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import java.util.function.BiFunction;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;

/**
 * A causal type: supports observed removal and can be nested in a map.
 *
 * @param <T> its live objects
 * @param <S> its dot store
 * @param <C> its change reports
 */
public final class CausalType<T extends CausalCrdt<S, C>, S extends DotStore<S>, C>
        extends CrdtDescriptor<Causal<S>, Causal<S>> implements CrdtType<T, Causal<S>, C> {

    private final BiFunction<ReplicaContext, S, T> over;
    private final WireFormat<S> storeFormat;

    /**
     * Creates a causal type.
     *
     * @param name its name in messages and files
     * @param bottom its empty store
     * @param over creates a live object over a store
     * @param storeFormat how its store is written
     */
    public CausalType(String name, S bottom, BiFunction<ReplicaContext, S, T> over, WireFormat<S> storeFormat) {
        this(name, bottom, over, storeFormat, WireFormat.causal(storeFormat));
    }

    /**
     * Creates a causal type with a special format for small deltas.
     *
     * @param name its name in messages and files
     * @param bottom its empty store
     * @param over creates a live object over a store
     * @param storeFormat how its store is written where the context is written separately
     * @param format how its deltas and states are written
     */
    public CausalType(
            String name,
            S bottom,
            BiFunction<ReplicaContext, S, T> over,
            WireFormat<S> storeFormat,
            WireFormat<Causal<S>> format) {
        super(name, new Causal<>(Objects.requireNonNull(bottom, "bottom"), CausalContext.empty()), format);
        this.over = Objects.requireNonNull(over, "over");
        this.storeFormat = Objects.requireNonNull(storeFormat, "storeFormat");
    }

    @Override
    public T create(ReplicaContext replicaContext) {
        return over.apply(replicaContext, bottomStore());
    }

    /**
     * Creates a live object over a store, as a map does for a child.
     *
     * @param replicaContext the replica context, shared with the map
     * @param store the initial store
     */
    public T over(ReplicaContext replicaContext, S store) {
        return over.apply(
                replicaContext instanceof SharedContext shared ? shared.forExistingStore() : replicaContext, store);
    }

    @Override
    public Causal<S> bottom() {
        return super.bottom();
    }

    /** Returns the empty store. */
    public S bottomStore() {
        return bottom().store();
    }

    /** Returns the format of the store, without a context. */
    public WireFormat<S> storeFormat() {
        return storeFormat;
    }
}
