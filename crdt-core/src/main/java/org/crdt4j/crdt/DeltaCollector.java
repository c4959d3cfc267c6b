// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.internal.Interruption;
import org.jspecify.annotations.Nullable;

/** Combines the deltas of several mutators into one. Usually there is only one, which is returned unchanged. */
final class DeltaCollector<S extends DotStore<S>> {

    private @Nullable Causal<S> only;
    private @Nullable Joined<S> several;
    private transient @Nullable Throwable interruption;

    void add(Causal<S> delta) {
        try {
            join(delta);
        } catch (Throwable failure) { // joining calls equals of the application
            interruption = failure;
            throw failure;
        }
    }

    private void join(Causal<S> delta) {
        if (several != null) {
            several.add(delta);
        } else if (only == null) {
            only = delta;
        } else {
            several = new Joined<>(only);
            several.add(delta);
            only = null;
        }
    }

    /** Returns the combined delta, null if none was added. */
    @Nullable
    Causal<S> delta() {
        Interruption.check(interruption);
        return several == null ? only : new Causal<>(several.store, several.context.snapshot());
    }

    /** Adds the delta to that of an outer collector, if there are both. */
    void passTo(@Nullable DeltaCollector<S> outer) {
        if (outer == null) {
            return;
        } else if (interruption != null) {
            outer.interruption = interruption;
            return;
        }
        Causal<S> made = delta();
        if (made != null) {
            outer.add(made);
        }
    }

    /** Joins deltas in place, so that many small ones do not take quadratic time. */
    private static final class Joined<S extends DotStore<S>> {

        private final Owner owner = new Owner();
        private final MutableCausalContext context = new MutableCausalContext();
        private S store;

        Joined(Causal<S> first) {
            store = first.store();
            first.addSeenTo(context);
        }

        void add(Causal<S> delta) {
            store = store.join(delta.store(), new JoinScope(context, delta.seen(), owner));
            delta.addSeenTo(context);
        }
    }
}
