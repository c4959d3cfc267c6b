// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.function.Consumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.Stability;
import org.jspecify.annotations.Nullable;

/**
 * A live object of a state-based type. Its mutators, the methods that change it, return a delta that other copies can join. You may ignore
 * the deltas if you merge whole states, or if the object belongs to a {@code Replica}.
 *
 * <p>Mutable and not thread-safe; {@code org.crdt4j.replica} has thread-safe handles. Deltas, states and values are immutable.
 *
 * @param <D> its deltas
 * @param <C> its change reports
 */
public interface Crdt<D extends Delta<D>, C> {

    /**
     * Returns the value that an application sees.
     *
     * @return the current value, which does not change afterwards
     */
    Object value();

    /**
     * Joins a delta or a whole state. The same deltas give the same state, in any order and with any repetition.
     *
     * @param delta a delta or state of another replica
     * @return whether this state grew; if not, the delta need not be forwarded
     * @throws IllegalStateException in an update of an object that belongs to a {@code Replica}, which would neither store nor send the
     *     delta; copy the value with methods such as {@code addAll} instead
     */
    boolean join(D delta);

    /**
     * Runs several mutators and returns their changes as one delta.
     *
     * @param mutators calls mutators of this object; if it throws, the changes made so far stay, in this object only
     * @return the join of their deltas, which you may ignore
     */
    D inOneDelta(Runnable mutators);

    /**
     * Returns the whole state: the delta since the beginning.
     *
     * @return an immutable snapshot
     */
    D state();

    /**
     * Returns what a peer lacks.
     *
     * @param seen the {@linkplain Mergeable#version version vector} of the peer's copy
     * @return a delta that brings the peer up to this state; types without dots return the whole state
     */
    D deltaSince(VersionVector seen);

    /**
     * Replaces the representation with a smaller one that has the same value.
     *
     * @param stable events that every replica has seen; every event not yet seen here must causally follow all of them
     */
    void compact(VersionVector stable);

    /**
     * Internal: compacts as far as a replica allows. By default it does nothing while tombstones are kept, and otherwise waits for all
     * known replicas.
     */
    @InternalApi
    @SuppressWarnings("exports") // only this library calls it
    default void compact(Stability stability) {
        if (!stability.keepsTraces()) {
            compact(stability.seenByAll());
        }
    }

    /**
     * Sets the observer. It receives each change of the visible value, local or joined, exactly once and after it was made.
     *
     * @param observer receives the changes, or null to stop; there is at most one
     */
    void observe(@Nullable Consumer<? super C> observer);

    /**
     * For authors of types and for tests: checks the invariants of the representation.
     *
     * @throws IllegalStateException if one is violated, which is a bug in this library
     */
    void checkInvariants();
}
