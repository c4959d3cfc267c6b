// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.types;

import java.util.function.BiConsumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.counter.RunningTotals;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * What a replica has to know about a type beyond its contract. There is one factory for each form of state. It asks for all that this form
 * leaves open, and its bounds name the interface that the state has to implement.
 *
 * @param objects the class of the live objects
 * @param type the type, null if it has parameters
 * @param form how the state refers to replicas
 * @param restoring gives the first object the value of the second, or is {@link Restoring#IMPOSSIBLE}
 * @param traces adds the dots of what an object keeps of removed content, or is {@link Traces#NONE}
 * @param size tells what it costs to send an object without dots
 * @param copying tells what it costs to copy an object for a transaction
 * @param showing tells whether a change can stay hidden after it has arrived
 */
public record TypeRow<T>(
        Class<?> objects,
        @Nullable CrdtType<?, ?, ?> type,
        Form form,
        BiConsumer<? super T, ? super T> restoring,
        BiConsumer<? super T, MutableCausalContext> traces,
        Size<? super T> size,
        Copying copying,
        Showing showing) {

    /** How a state refers to replicas. */
    public enum Form {
        /** The state is a store of dots. */
        DOTS,
        /** The state has a total for each replica. */
        RUNNING_TOTALS,
        /** The state names no replica. */
        SELF_CONTAINED,
        /** The state is a log of operations, or belongs to a type of the application. */
        OTHER
    }

    /** How an empty object takes the state of another one. */
    public enum Copying {
        /** Both objects share the state, so the time is constant. */
        SHARED,
        /** The time grows with the state. */
        COPIED
    }

    /** When a replica shows a change that it has received. */
    public enum Showing {
        /** The change needs no other one, apart from those that it replaces. */
        AT_ONCE,
        /** The change may build on earlier ones, as an insert does on its neighbour, and is hidden until they have arrived. */
        AFTER_EARLIER_CHANGES
    }

    /** Counts the elements of an object that is sent whole. */
    public interface Size<T> {
        /** The object stays small, or is sent in part. */
        Size<Object> SMALL = object -> 1;

        /** Only the number of its events tells how large the object may be. */
        Size<Object> BY_EVENTS = object -> 0;

        long of(T object);
    }

    static <T extends CausalCrdt<S, ?>, S extends DotStore<S> & Reissuable<S>> TypeRow<T> dots(
            Class<?> objects,
            @Nullable CrdtType<T, ?, ?> type,
            BiConsumer<? super T, ? super T> restoring,
            BiConsumer<? super T, MutableCausalContext> traces) {
        return new TypeRow<T>(objects, type, Form.DOTS, restoring, traces, Size.SMALL, Copying.SHARED, Showing.AT_ONCE);
    }

    static <T extends Crdt<D, ?>, D extends Delta<D> & RunningTotals<D>> TypeRow<T> totals(
            Class<?> objects,
            @Nullable CrdtType<T, ?, ?> type,
            BiConsumer<? super T, ? super T> restoring,
            Copying copying) {
        return new TypeRow<T>(
                objects, type, Form.RUNNING_TOTALS, restoring, Traces.NONE, Size.SMALL, copying, Showing.AT_ONCE);
    }

    /** Such a state only grows, so it has no way back and no traces that could be dropped. */
    static <T extends Crdt<D, ?>, D extends Delta<D> & Reissuable.SelfContained> TypeRow<T> selfContained(
            Class<?> objects, @Nullable CrdtType<T, ?, ?> type, Size<? super T> size, Copying copying) {
        return new TypeRow<T>(
                objects, type, Form.SELF_CONTAINED, Restoring.IMPOSSIBLE, Traces.NONE, size, copying, Showing.AT_ONCE);
    }

    /** Such an object may still restore itself, as a {@code Restorable}. */
    static <T> TypeRow<T> other(Class<T> objects, Size<? super T> size) {
        return new TypeRow<T>(
                objects,
                null,
                Form.OTHER,
                Restoring.IMPOSSIBLE,
                Traces.NONE,
                size,
                Copying.COPIED,
                Showing.AFTER_EARLIER_CHANGES);
    }

    /** Returns this row for a type whose changes build on earlier ones. */
    TypeRow<T> buildingOnEarlierChanges() {
        return new TypeRow<T>(objects, type, form, restoring, traces, size, copying, Showing.AFTER_EARLIER_CHANGES);
    }
}
