// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.Tagged;
import org.jspecify.annotations.Nullable;

/**
 * One replica of an operation-based object: the object together with its causal delivery.
 *
 * <pre>{@code
 * OpReplica<OpAddWinsSet<String>, OpAddWinsSet.Operation<String>> cart = new OpReplica<>(new OpAddWinsSet<>(), self, clock);
 * var sent = cart.update(set -> set.add("tea")); // takes effect here; send it to all other replicas
 * cart.receive(fromElsewhere);                   // may be late, repeated or out of order
 * cart.object().contains("tea");
 * }</pre>
 *
 * <p>Every operation has to reach every replica eventually. {@link #missing} returns the operations that pending ones wait for. To find
 * other missing operations, compare {@link #delivered} with a peer's version.
 *
 * <p>An observer of the object may call {@link #update} and {@link #receive}. Not thread-safe.
 *
 * <p>An operation without an effect, such as removing an absent element, still has to be sent, since its author's later operations depend
 * on it. Check first to avoid that.
 *
 * @param <T> the object
 * @param <O> its operations
 */
public final class OpReplica<T extends OpCrdt<O, ?, ?>, O> {

    private final T object;
    private final CausalDelivery<O> delivery;
    private final List<Tagged<O>> unsent = new ArrayList<>();

    /**
     * Creates a replica of a new object.
     *
     * @param object the object, without any operation
     * @param replica the identity of the replica, unique among the replicas of the object
     * @param clock the clock for its operations
     */
    public OpReplica(T object, ReplicaId replica, HybridClock clock) {
        this(object, new CausalDelivery<>(replica, clock));
    }

    /**
     * Creates a replica with a given delivery: with other limits, or restored from a saved one.
     *
     * @param object the object; exactly the delivered operations must be in effect
     * @param delivery the delivery; only this replica may use it from now on
     */
    public OpReplica(T object, CausalDelivery<O> delivery) {
        this.object = Objects.requireNonNull(object, "object");
        this.delivery = Objects.requireNonNull(delivery, "delivery");
    }

    /**
     * Returns the object, for reading and observing.
     *
     * @return the live object
     */
    public T object() {
        return object;
    }

    /**
     * Creates an operation and applies it here.
     *
     * @param prepare calls one of the object's own methods and returns its operation
     * @return the operation, which is in effect here and has to be sent to all other replicas
     * @throws RuntimeException any exception of the object's observer; the operation is in effect nevertheless and is one of the {@link
     * #takeUnsent unsent} ones
     */
    public Tagged<O> update(Function<? super T, ? extends O> prepare) {
        O operation = prepare.apply(object);
        object.validate(operation);
        Tagged<O> tagged = delivery.tag(operation);
        boolean returned = false;
        try {
            object.effect(tagged);
            returned = true;
        } finally {
            if (!returned) {
                unsent.add(tagged);
            }
        }
        return tagged;
    }

    /**
     * Returns the operations that {@link #update} could not return because an observer threw. They have to be sent too, otherwise all other
     * replicas wait for them forever.
     *
     * @return the operations, oldest first; each is returned only once
     */
    public List<Tagged<O>> takeUnsent() {
        List<Tagged<O>> taken = List.copyOf(unsent);
        unsent.clear();
        return taken;
    }

    /**
     * Receives an operation of another replica, and applies all operations that can now take effect.
     *
     * @param operation the operation, in any order and with any repetition
     * @return whether it was accepted; false if it had been accepted before
     * @throws org.crdt4j.error.CrdtException if it is refused, see {@link CausalDelivery#receive}; nothing has changed
     * @throws RuntimeException any exception of the object's observer; all operations are in effect nevertheless
     */
    public boolean receive(Tagged<O> operation) {
        object.validate(operation.operation());
        boolean accepted = delivery.receive(operation);
        deliver(null);
        return accepted;
    }

    private void deliver(@Nullable RuntimeException before) {
        @Nullable RuntimeException[] thrown = {before};
        try {
            object.inOneReport(() -> {
                for (Tagged<O> next = delivery.poll(); next != null; next = delivery.poll()) {
                    try {
                        object.effect(next);
                    } catch (RuntimeException byObserver) {
                        thrown[0] = firstOf(thrown[0], byObserver);
                    }
                }
            });
        } catch (RuntimeException byObserver) {
            thrown[0] = firstOf(thrown[0], byObserver);
        }
        RuntimeException first = thrown[0];
        if (first != null) {
            throw first;
        }
    }

    /* joins a state of the object that contains all operations up to a version; or joins nothing, if these numbers will never be used */
    boolean advance(VersionVector joined, Runnable joinState) {
        boolean isNew = delivery.advance(joined);
        RuntimeException thrown = null;
        try {
            joinState.run();
        } catch (RuntimeException byObserver) {
            thrown = byObserver;
        }
        deliver(thrown);
        return isNew;
    }

    private static RuntimeException firstOf(@Nullable RuntimeException first, RuntimeException next) {
        if (first == null || first == next) {
            return next;
        }
        first.addSuppressed(next);
        return first;
    }

    /** Returns the identity of this replica. */
    public ReplicaId replica() {
        return delivery.replica();
    }

    /** Returns the version of the operations in effect here. */
    public VersionVector delivered() {
        return delivery.delivered();
    }

    /* returns the last operation of one origin that is in effect here */
    long delivered(ReplicaId origin) {
        return delivery.origins.get(origin).delivered;
    }

    /** Returns the number of operations that have arrived and cannot take effect yet. */
    public int pending() {
        return delivery.pending();
    }

    /**
     * Returns the operations that the pending ones wait for and that have not arrived.
     *
     * @return their dots; a replica that has the operations should send them again
     */
    public CausalContext missing() {
        return delivery.missing();
    }

    /**
     * Returns the data to store across a restart, together with the state of the object.
     *
     * @return an immutable copy
     */
    public Saved<O> save() {
        return delivery.save();
    }

    /**
     * Checks the invariants of the representation.
     *
     * @throws IllegalStateException if one is violated, which is a bug in this library
     */
    public void checkInvariants() {
        delivery.checkInvariants();
        object.checkInvariants();
    }

    @Override
    public String toString() {
        return "OpReplica[" + object + " at " + delivered() + ", pending " + pending() + "]";
    }
}
