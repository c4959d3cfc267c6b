// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.FunctionCopies;
import org.jspecify.annotations.Nullable;

/** Decides whether an object shows and stores changeable values as they are, or as copies. */
@InternalApi
public final class ValueLending {

    private ValueLending() {}

    /** Runs mutators of an object whose values are copies that the application cannot reach, so that a replica stores them as they are. */
    public static void withOwnCopies(CausalCrdt<?, ?> object, Runnable mutators) {
        object.replicaContext().withOwnCopies(mutators);
    }

    /**
     * Lets the readers of an object show copies of changeable values, or with null what it stores.
     *
     * @return the copies that it has shown so far, which the caller restores when its function has ended
     */
    @SuppressWarnings("exports") // only this library calls it
    public static @Nullable FunctionCopies lend(Object object, @Nullable FunctionCopies copies) {
        if (copies != null && (!(object instanceof SerializableObject) || object instanceof LatticeVariable)) {
            copies.noteOwnType();
        }
        FunctionCopies before = null;
        if (object instanceof CausalCrdt<?, ?> causal) {
            before = causal.copies;
            causal.copies = copies;
        } else if (object instanceof DotlessCrdt<?, ?> dotless) {
            before = dotless.showCopies(copies);
        } else if (object instanceof LatticeCrdt<?, ?> lattice) {
            before = lattice.copies;
            lattice.copies = copies;
        } else if (object instanceof KernelCrdt<?, ?, ?, ?> operations) {
            before = lend(operations.kernel(), copies);
        } else if (object instanceof OpCrdt<?, ?, ?> operations) {
            Preparation preparation = operations.preparation();
            if (preparation != null) {
                before = preparation.copies;
                preparation.copies = copies;
            }
        }
        return before;
    }
}
