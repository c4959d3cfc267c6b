// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import org.crdt4j.annotation.CheckReturnValue;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.KernelCrdt;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.ValueChange;

/**
 * Base class of the operation-based flags. An operation replaces those that its author had seen; the subclasses differ in the result of
 * concurrent ones.
 *
 * @param <T> the state-based flag
 * @param <S> its dot store
 */
public abstract sealed class OpFlag<T extends CausalCrdt<S, ValueChange<Boolean>>, S extends DotStore<S>>
        extends KernelCrdt<T, Causal<S>, ValueChange<Boolean>, FlagOperation>
        permits OpEnableWinsFlag, OpDisableWinsFlag {

    OpFlag(CrdtType<T, Causal<S>, ValueChange<Boolean>> kernel) {
        super(kernel);
    }

    /** Returns whether the flag is on. */
    public boolean isEnabled() {
        return value();
    }

    /** Returns whether the flag is on. */
    @Override
    public Boolean value() {
        return (Boolean) kernel().value();
    }

    /**
     * Prepares to turn the flag on. Where enabling wins, this has an effect even if the flag is already on: it then stays on in spite of a
     * concurrent disable.
     */
    @CheckReturnValue
    public FlagOperation enable() {
        return preparation().note(new FlagOperation(true, dotsIn(storeOf(kernel()))));
    }

    /**
     * Prepares to turn the flag off. Where disabling wins, this has an effect even if the flag is already off: it then stays off in spite of
     * a concurrent enable.
     */
    @CheckReturnValue
    public FlagOperation disable() {
        return preparation().note(new FlagOperation(false, dotsIn(storeOf(kernel()))));
    }

    /** Returns the store that an operation leaves. */
    abstract S storeAfter(boolean isEnabling, Dot dot);

    @Override
    protected Causal<S> delta(Tagged<FlagOperation> tagged) {
        FlagOperation operation = tagged.operation();
        return new Causal<>(
                storeAfter(operation.isEnabling(), tagged.dot()), contextOf(operation.observed(), tagged.dot()));
    }
}
