// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.jspecify.annotations.Nullable;

/**
 * Observes one simulated history, and throws a {@link LawViolation} when the law does not hold. Each history needs its own instance.
 *
 * @param <T> the live objects
 * @param <D> their deltas
 * @param <C> their change reports
 * @param <O> their operations
 */
public interface Law<T extends Crdt<D, C>, D extends Delta<D>, C, O> {

    /** Called before the first step, when all replicas are empty. */
    default void began(Simulation<T, D, C, O> run) {}

    /**
     * Called after a local operation.
     *
     * @param member the replica
     * @param before the state before, if this step is probed
     * @param event the operation
     * @param delta what the mutator returned
     */
    default void acted(
            Simulation<T, D, C, O> run, Member<T, D, C> member, @Nullable D before, Event<O> event, D delta) {}

    /**
     * Called after a delta was joined.
     *
     * @param member the replica
     * @param before the state before, if this step is probed
     * @param grew what the join returned
     */
    default void joined(
            Simulation<T, D, C, O> run, Member<T, D, C> member, @Nullable D before, D delta, boolean grew) {}

    /**
     * Called after a replica has joined all that it lacked from another one.
     *
     * @param from the sender
     * @param to the receiver
     */
    default void exchanged(Simulation<T, D, C, O> run, Member<T, D, C> from, Member<T, D, C> to) {}

    /**
     * Called after a replica has compacted.
     *
     * @param member the replica
     * @param before the state before, in about half of the histories
     */
    default void compacted(
            Simulation<T, D, C, O> run, Member<T, D, C> member, Object valueBefore, @Nullable D before) {}

    /** Called after each step. */
    default void stepped(Simulation<T, D, C, O> run) {}

    /** Called at the end, after a full exchange between all replicas. */
    default void ended(Simulation<T, D, C, O> run) {}
}
