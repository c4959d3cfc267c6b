// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.objects.Admission;

/**
 * A handle of a named object of any type. Thread-safe. The object is made when it is first used; a handle stays valid when the object
 * is deleted, and finds it again when it comes back.
 *
 * @param <T> its live object
 * @param <D> its deltas
 * @param <C> its reports of what changed
 */
public final class ReplicatedObject<T extends Crdt<D, C>, D extends Delta<D>, C> {

    private final ObjectAccess access;
    private final String name;
    private final CrdtType<T, D, C> type;

    ReplicatedObject(ObjectAccess access, String name, CrdtType<T, D, C> type) {
        this.access = access;
        this.name = name;
        this.type = type;
    }

    /**
     * The object's name.
     *
     * @return the name
     */
    public String name() {
        return name;
    }

    /**
     * Asks the object something. The query may read other objects too, and sees all of them as they are at one moment; so it waits until
     * no change is being made, and no change is made meanwhile.
     *
     * @param <R> the answer
     * @param query reads from the object; it must neither change it nor keep it
     * @return the answer
     */
    public <R> R read(Function<? super T, ? extends R> query) {
        return access.read(name, type, query);
    }

    /** Asks the object something, by a query that neither waits nor looks at anything else. */
    <R> R ask(Function<? super T, ? extends R> query) {
        return access.ask(name, type, query);
    }

    CrdtType<T, D, C> type() {
        return type;
    }

    Admission admission() {
        return access.admission(name);
    }

    void checkSingle() {
        access.checkSingle();
    }

    boolean requestRights(long amount, Duration timeout) throws InterruptedException {
        return access.requestRights(name, amount, timeout);
    }

    /** Changes the object, and returns what the mutator answers. */
    <R> R change(Function<? super T, ? extends R> mutator) {
        List<R> answer = new ArrayList<>(1);
        apply(crdt -> answer.add(mutator.apply(crdt)));
        return answer.get(0);
    }

    /** Changes the object by mutators that it can take twice, and refuses what could not be sent, before anything is done. */
    void updateIfSendable(Consumer<? super T> mutators) {
        updateIfSendable(mutators, false);
    }

    /** The same; the update is known to be short if that is said. */
    void updateIfSendable(Consumer<? super T> mutators, boolean isShort) {
        if (!(type instanceof CausalType<?, ?, ?>)) {
            checkUpdate(mutators);
        }
        apply(mutators, isShort);
    }

    /** Refuses mutators whose outcome could not be sent, by trying them on an empty object. */
    void checkUpdate(Consumer<? super T> mutators) {
        admission().checkUpdate(type, mutators);
    }

    /**
     * Changes the object; all that the mutators do becomes one event.
     *
     * @param mutators calls mutators of the object, does not keep it, and does nothing else with the replica but read; if it throws,
     *     what it did before stays, and is sent
     * @throws IllegalArgumentException if a value cannot be encoded: the mutator that was to take it changes nothing
     * @throws org.crdt4j.error.LimitExceededException if a single value is too large, which changes nothing either. All together may be larger than
     *     a message; peers then ask for them
     * @throws IllegalStateException if a value cannot be encoded and the type has no dots: it keeps the value, and cannot be sent any
     *     more; the handles of the built-in types refuse such a value before
     */
    public void update(Consumer<? super T> mutators) {
        access.updateChecked(name, type, mutators);
    }

    /** The same, by mutators whose values are known to be sendable, and short if that is said. */
    void apply(Consumer<? super T> mutators, boolean isShort) {
        if (isShort) {
            access.updateSmall(name, type, mutators);
        } else {
            access.update(name, type, mutators);
        }
    }

    /** The same, by mutators whose values are known to be sendable. */
    void apply(Consumer<? super T> mutators) {
        access.update(name, type, mutators);
    }

    /**
     * Removes everything that this replica has seen in the object; a concurrent change survives, except in an {@linkplain
     * ReplicatedOperations#delete operation-based object}.
     *
     * @throws IllegalStateException if the object's type has no dots, as plain counters
     */
    public void delete() {
        access.delete(name, type);
    }

    /**
     * Calls a listener with each change, local or from a peer, exactly once and in order.
     *
     * @param listener takes the changes; called outside of any lock, see {@link ListenerCalls}; if it throws, that is logged and counted and nothing else happens
     * @return ends it
     */
    @SuppressWarnings("unchecked")
    public Subscription onChange(Consumer<? super ObjectChange<C>> listener) {
        Objects.requireNonNull(listener, "listener");
        return access.subscribe(name, type, null, change -> listener.accept((ObjectChange<C>) change));
    }

    /**
     * Has the value reported now, then each change of it, without a gap.
     *
     * @param first takes the present value, as {@link Crdt#value} gives it
     * @param listener takes the changes after it
     * @return ends it
     */
    @SuppressWarnings("unchecked")
    public Subscription onChange(Consumer<Object> first, Consumer<? super ObjectChange<C>> listener) {
        Objects.requireNonNull(first, "first");
        Objects.requireNonNull(listener, "listener");
        return access.subscribe(name, type, first, change -> listener.accept((ObjectChange<C>) change));
    }
}
