// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.internal.Tentative;
import org.jspecify.annotations.Nullable;

/**
 * Base class of all texts and lists. It records their edits in a {@link History}, for undo and redo.
 *
 * @param <S> the dot store
 * @param <C> the change reports
 */
public abstract sealed class EditableCrdt<S extends DotStore<S>, C> extends CausalCrdt<S, C> implements Editable
        permits OrderedCrdt, RichText, MovableList {

    private @Nullable Step step;

    EditableCrdt(ReplicaContext replicaContext, S store) {
        super(replicaContext, store);
    }

    /** Returns the delta of an edit that changes nothing. */
    final Causal<S> nothing() {
        return new Causal<>(store().bottom(), CausalContext.empty());
    }

    /** Returns whether this object belongs to a replica, which calls {@link #mend}. Only then is it safe to leave a replica out. */
    final boolean isMended() {
        return replicaContext() instanceof Tentative;
    }

    /** Returns the step in which edits are being recorded, if any. */
    final @Nullable Step step() {
        return step;
    }

    /** Makes edits and records them in a step, or in none. */
    final void record(@Nullable Step next, Runnable edits) {
        Step outer = step;
        step = next;
        try {
            edits.run();
        } finally {
            step = outer;
        }
    }

    /** Returns the context to which a history ties its changes. */
    final ReplicaContext updateContext() {
        return replicaContext();
    }

    /** Returns whether reverting a change would have an effect. */
    abstract boolean canRevert(Step.Change change);

    /** Reverts a change and records that in the reversal. Returns the new names of restored elements, if any. */
    abstract @Nullable Renaming revert(Step.Change change, Reversal reversal);

    /** Called when all changes of a step are reverted. */
    void complete(Reversal reversal) {}

    @Override
    public final void recordIn(History history, Runnable edits) {
        Step next = new Step();
        try {
            record(next, edits);
        } finally {
            history.add(next, replicaContext());
        }
    }

    @Override
    public final Causal<S> undo(History history) {
        return inOneDelta(() -> history.undo(this, replicaContext()));
    }

    @Override
    public final Causal<S> redo(History history) {
        return inOneDelta(() -> history.redo(this, replicaContext()));
    }
}
