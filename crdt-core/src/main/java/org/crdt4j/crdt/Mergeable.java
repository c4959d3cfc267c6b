// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.IncompatibleTypeException;

/**
 * An object that an application creates, copies, merges and stores by itself, without a replica. Every built-in state-based type is one.
 *
 * <pre>{@code
 * var dublin = new AddWinsSet<String>();
 * var madrid = dublin.fork();
 * dublin.add("milk");
 * madrid.merge(dublin);
 * byte[] saved = codec.save(madrid);
 * AddWinsSet<String> loaded = codec.load(AddWinsSet.type(), saved);
 * }</pre>
 *
 * <p>An object records its changes under a <b>replica ID</b>. A new, forked, loaded or deserialized object has a random one of its own,
 * which is always safe. The ID enters the state with the object's first change, and stays there. An application that loads and
 * changes an object for each request should therefore keep it with {@code Codec.column}.
 *
 * <p>An object that is nested in a map or a document, or that belongs to a {@code Replica}, has no history of its own. Merging, forking,
 * saving or serializing it throws an {@link IllegalStateException}, and nothing changes.
 *
 * <p>A {@link Crdt} of your own gets these methods by implementing {@link #crdtType}. Objects are not thread-safe.
 *
 * @param <T> the class that implements this interface
 */
public interface Mergeable<T extends Crdt<?, ?>> {

    /** Returns the type descriptor of this object. */
    CrdtType<T, ?, ?> crdtType();

    /**
     * Adds all changes of another copy to this one. Merges may be repeated, and their order does not matter.
     *
     * <p>Each built-in class declares this method again. Java serialization confuses two references to one inherited method, so a Spark job
     * could otherwise not use both {@code PnCounter::merge} and {@code AddWinsSet::merge}.
     *
     * @param other the other copy, which keeps its value
     * @return this object, so that the method fits {@code Map.merge} and {@code Stream.collect}
     * @throws IncompatibleTypeException if the other object has another type, such as a sketch of another size; nothing changes then
     * @throws org.crdt4j.error.DuplicateReplicaException if both objects write under one {@linkplain #fork(ReplicaId) named replica ID}, and
     *     have different changes with the same number; nothing changes then. That cannot be seen once one of the two changes is removed or
     *     overwritten, nor in a type that is no {@link CausalCrdt}, such as {@code PnCounter}
     */
    default T merge(T other) {
        return StandaloneMerge.merge(this, Objects.requireNonNull(other, "other"));
    }

    /** Returns an independent copy with a replica ID of its own and no observer. It takes time in proportion to the state. */
    default T fork() {
        return StandaloneMerge.fork(this, null);
    }

    /**
     * Returns an independent copy that makes its changes under a given replica ID, so that the state does not grow with each copy.
     *
     * <p>The copy must contain every change that was ever made to this object under that replica ID, and no other copy may write under it
     * from now on. Otherwise a merge <b>loses changes</b>. So does a merge of different objects that use the same replica ID.
     * For stored objects, use {@code Codec.column}, which gives each its own.
     */
    default T fork(ReplicaId replicaId) {
        return StandaloneMerge.fork(this, Objects.requireNonNull(replicaId, "replicaId"));
    }

    /**
     * Returns the version vector, which a peer passes to {@link Crdt#deltaSince} or {@code Codec.saveSince} to leave out what this copy
     * has. Equal versions do not imply equal values: a removal need not change the version, and it is always empty for a type that is no
     * {@link CausalCrdt}.
     */
    default VersionVector version() {
        return this instanceof CausalCrdt<?, ?> causal
                ? causal.replicaContext().context().vector()
                : VersionVector.empty();
    }

    /** Internal: returns the number of replica IDs in the state. */
    @InternalApi
    default int replicaIdCount() {
        return this instanceof CausalCrdt<?, ?> causal
                ? causal.replicaContext().context().originCount()
                : 0;
    }
}
