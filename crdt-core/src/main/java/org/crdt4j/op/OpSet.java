// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.KernelCrdt;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.set.ReadableSet;

/**
 * Base class of the operation-based sets. The state-based set answers their queries, at the same cost.
 *
 * @param <E> the elements
 * @param <T> the state-based set
 * @param <D> its deltas
 * @param <O> the operations
 */
public abstract sealed class OpSet<E, T extends Crdt<D, SetChange<E>> & ReadableSet<E>, D extends Delta<D>, O>
        extends KernelCrdt<T, D, SetChange<E>, O> implements Iterable<E>
        permits OpAddWinsSet, OpRemoveWinsSet, OpGrowOnlySet, OpTwoPhaseSet {

    OpSet(CrdtType<T, D, SetChange<E>> kernel) {
        super(kernel);
    }

    /** Returns the dots that an operation on an element has to name, in a set with dots. */
    static <E, Z extends DotStore<Z>> DotSet dotsOf(CausalCrdt<DotMap<E, Z>, ?> set, E element) {
        return dotsIn(storeOf(set).get(Objects.requireNonNull(element, "element")));
    }

    /** Returns the delta that replaces the observed dots of an element. Its context has the dot also of a remove, so that it has no gaps. */
    static <E, Z extends DotStore<Z>> Causal<DotMap<E, Z>> replacing(E element, Z content, DotSet observed, Dot dot) {
        return new Causal<>(DotMap.touching(element, content), contextOf(observed, dot));
    }

    /** Returns the delta that removes the observed dots of all elements. */
    static <E, Z extends DotStore<Z>> Causal<DotMap<E, Z>> clearing(CausalContext observed, Dot dot) {
        return new Causal<>(DotMap.empty(), observed.join(CausalContext.of(dot)));
    }

    /** Returns whether an element is in the set. */
    public boolean contains(Object element) {
        return kernel().contains(element);
    }

    /**
     * Counts the elements.
     *
     * @return their number
     */
    public int size() {
        return kernel().size();
    }

    /** {@return whether the set has no elements; removed ones do not count} */
    public boolean isEmpty() {
        return size() == 0;
    }

    /**
     * Returns the elements.
     *
     * @return a read-only live view
     */
    public Set<E> elements() {
        return kernel().elements();
    }

    @Override
    public Set<E> value() {
        ReadableSet<E> set = kernel();
        return set.value();
    }

    /** Iterates over {@link #value}, so the set may be changed meanwhile. */
    @Override
    public Iterator<E> iterator() {
        return value().iterator();
    }

    @Override
    public boolean isDeletable() {
        return true;
    }

    @Override
    public void reportDeletion(Consumer<? super SetChange<E>> receiver) {
        if (size() > 0) {
            receiver.accept(new SetChange<>(Set.of(), value()));
        }
    }
}
