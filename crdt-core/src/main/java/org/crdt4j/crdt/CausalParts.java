// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.hooks.Leasing;
import org.jspecify.annotations.Nullable;

/** Gives other packages what a {@link CausalCrdt} has beside its store: the events seen, the histories of classes, and the leases. */
@InternalApi
public final class CausalParts {

    private CausalParts() {}

    /** Returns the events that a {@link CausalCrdt} has seen. Unlike its state, this does not make the next change copy the store. */
    public static CausalContext seenBy(Crdt<?, ?> causal) {
        return ((CausalCrdt<?, ?>) causal).replicaContext().context().snapshot();
    }

    /** Gives histories to a plain object that lacks them. */
    @SuppressWarnings("exports") // only this library calls it
    public static void adopt(Crdt<?, ?> object, DeclaredChanges changes) {
        StandaloneContext context = StandaloneContext.of(object);
        if (context != null) {
            context.adopt(changes);
        }
    }

    /** Returns the histories that an object follows. */
    @SuppressWarnings("exports") // only this library calls it
    public static DeclaredChanges historiesOf(Crdt<?, ?> object) {
        return object instanceof CausalCrdt<?, ?> causal
                ? causal.replicaContext().declaredChanges()
                : DeclaredChanges.NONE;
    }

    /** Returns the leases of an object, or null if its type has none. */
    @SuppressWarnings("exports") // only this library calls it
    public static @Nullable Leasing leasingOf(Crdt<?, ?> object) {
        return object instanceof CausalCrdt<?, ?> causal ? causal.leasing() : null;
    }
}
