// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.SmallCover;
import org.crdt4j.internal.Fold;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A dot store together with the causal context that it covers: the delta and the state of every causal type. Immutable.
 *
 * <p>A dot that is in the context but not in the store was removed. The context of a delta holds exactly the dots that the delta changes.
 * See Almeida, Shoker, Baquero, "Delta State Replicated Data Types", 2018.
 *
 * @param <S> the kind of store
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public class Causal<S extends DotStore<S>> implements Delta<Causal<S>>, Serializable {

    /* The context of a small delta follows from its store, so it is only created on demand. Threads that create it concurrently create
     * equal contexts, so either result may remain in the field. */

    private final @Nullable S store;
    private @Nullable CausalContext context;

    /* The result of a join has this instead of a store and a context. */
    private final @Nullable Fold<Causal<S>> fold;

    /**
     * Creates a pair of store and context.
     *
     * @param store the live dots and their values
     * @param context all dots that were seen
     */
    public Causal(S store, CausalContext context) {
        this.store = Objects.requireNonNull(store, "store");
        this.context = Objects.requireNonNull(context, "context");
        this.fold = null;
    }

    /**
     * Creates a delta whose context follows from its store, see {@link CausalContext#ofDelta}: the store's own dots, as in a delta that
     * only adds, and the dot that a single write supersedes, if any.
     *
     * @param store the store, which also determines the context
     */
    public Causal(S store) {
        this.store = Objects.requireNonNull(store, "store");
        this.fold = null;
    }

    /** Creates a small delta without a store. The store is only created on demand, and the context follows from it. */
    protected Causal() {
        store = null;
        fold = null;
    }

    private Causal(Fold<Causal<S>> fold) {
        this.store = null;
        this.fold = fold;
    }

    /** Returns the dot store. */
    public final S store() {
        S known = store;
        if (known != null) {
            return known;
        }
        return fold == null ? makeStore() : fold.value().store();
    }

    /**
     * Creates the store of a delta that was created without one. Called on each access.
     *
     * @return a new store, which always has the same value
     */
    protected S makeStore() {
        throw new IllegalStateException("a delta without a store");
    }

    /** Returns the causal context. */
    public final CausalContext context() {
        CausalContext known = knownContext();
        if (known == null) {
            known = CausalContext.ofDelta(store());
            context = known;
        }
        return known;
    }

    /* returns null if the context follows from the store and was not created yet */
    private @Nullable CausalContext knownContext() {
        return fold == null ? context : fold.value().context();
    }

    /**
     * Returns whether the context follows from the store, see {@link #Causal(DotStore)}.
     *
     * @return whether the context can be left out when the delta is written
     */
    public final boolean isAboutItsStore() {
        CausalContext known = knownContext();
        return known == null || known.equals(CausalContext.ofDelta(store()));
    }

    /**
     * Joins this delta into a live object where that is possible without creating its context or its store. An optional shortcut.
     *
     * @param target the live object
     * @return whether the delta was joined and was new; if not, nothing has changed
     */
    protected boolean joinInto(CausalCrdt<S, ?> target) {
        S known = store;
        if (context != null || known == null) {
            return false;
        }
        /* inside a replica, more counts as seen than the object's context has, so the context cannot tell whether an event is new */
        MutableCausalContext seen = target.replicaContext().context();
        return target.replicaContext().seen() == seen && target.take(known, seen);
    }

    /**
     * Joins the content of this delta into a live object. The caller must then add the context of this delta to that of the object.
     *
     * @param target the live object
     */
    public final void joinContentInto(CausalCrdt<S, ?> target) {
        if (!joinInto(target)) {
            target.join(new Causal<>(store(), CausalContext.empty()), seen());
        }
    }

    /** Returns the context for lookups only, without creating it. */
    DotCover seen() {
        CausalContext known = knownContext();
        return known == null ? DotCover.ofDelta(store()) : known;
    }

    /** Returns the context in its small form, if it has one and was not created yet. */
    @Nullable
    SmallCover smallContext() {
        return knownContext() == null ? store().smallCover() : null;
    }

    /** Adds the context to another one and returns whether that grew. */
    boolean addSeenTo(MutableCausalContext other) {
        CausalContext known = knownContext();
        return known == null ? other.addDelta(store()) : other.addAll(known);
    }

    /**
     * Returns the least upper bound of both. Folding n small deltas takes O(n log n) in all, since a part of the work is put off until the
     * result is read. To read after each delta, join them into a live object.
     */
    @Override
    public final Causal<S> join(Causal<S> other) {
        if (isBottom() || other.isBottom()) {
            return isBottom() ? other : this;
        }
        return new Causal<S>(asFold().join(other.asFold()));
    }

    private Fold<Causal<S>> asFold() {
        return fold == null ? new Fold<>(this, Causal::joinNow) : fold;
    }

    private Causal<S> joinNow(Causal<S> other) {
        S joined = store().join(other.store(), new JoinScope(context(), other.context(), null));
        return new Causal<>(joined, context().join(other.context()));
    }

    @Override
    public final boolean isBottom() {
        return fold == null && store().isEmpty() && context().isEmpty();
    }

    /** Splits the live dots in two, each half with the removed dots around them. */
    @Override
    public final List<Causal<S>> halves() {
        List<Dot> dots = new ArrayList<>();
        store().forEachDot((origin, counter) -> dots.add(new Dot(origin, counter)));
        Collections.sort(dots);
        if (dots.size() < 2) {
            return List.of();
        }
        Dot middle = dots.get(dots.size() / 2 - 1);
        DotCover first = (origin, counter) -> new Dot(origin, counter).compareTo(middle) <= 0;
        S lower = store().within(first);
        S upper = store().within((origin, counter) -> !first.covers(origin, counter));
        if (lower.isEmpty() || upper.isEmpty()) {
            return List.of();
        }
        CausalContext below =
                context().upTo(middle).minus(CausalContext.of(upper)).join(CausalContext.of(lower));
        return List.of(new Causal<>(lower, below), new Causal<>(upper, context().minus(below)));
    }

    /** Equal if the stores and the contexts are equal. */
    @Override
    public final boolean equals(@Nullable Object object) {
        return object instanceof Causal<?> other
                && store().equals(other.store())
                && context().equals(other.context());
    }

    @Override
    public final int hashCode() {
        return 31 * store().hashCode() + context().hashCode();
    }

    @Override
    public final String toString() {
        return "Causal[store=" + store() + ", context=" + context() + "]";
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
