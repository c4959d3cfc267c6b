// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.io.Serializable;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.DotlessCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.internal.FunctionCopies;
import org.crdt4j.internal.ValueRole;
import org.crdt4j.reports.SetChangeCollector;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A set in which a removed element can never be added again (2P-set).
 *
 * <p>If an element is added and removed concurrently, it is absent and stays absent; adding it again has no effect, see {@link #isRemoved}.
 * Removing an element that was never added excludes it permanently too. A clear removes the elements that its author has seen. So this set
 * suits elements that are created and deleted once, such as IDs; otherwise use an {@code AddWinsSet}.
 *
 * <p><b>The merge.</b> An element is first absent, then present, then removed. {@link #join(Phases)} gives each element the later of its
 * two phases.
 *
 * <p>This type is also known as {@index 2P-Set}.
 *
 * <p>Deltas may arrive in any order, late and repeatedly. Adding, removing, lookups, and joining a delta of one element take O(1); joining
 * a whole state takes O(its elements). A removed element stays as a tombstone permanently. The elements that a peer lacks cannot be
 * determined, so it gets the whole state. Elements need {@code equals} and {@code hashCode} and must not be changed while they are in the
 * set. Not thread-safe.
 *
 * <p>Snapshots share their elements with the set. If they alternate with changes, lookups and changes take O(log n), amortised.
 *
 * <p>Shapiro, Preguica, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types", 2011. There, only a
 * present element can be removed; here, a remove need not wait for its add.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings({"serial", "InvalidInlineTag"}) // no field is written; Error Prone lacks the index tag
public final class TwoPhaseSet<E> extends DotlessCrdt<TwoPhaseSet.Phases<E>, SetChange<E>>
        implements ReadableSet<E>, Iterable<E>, Mergeable<TwoPhaseSet<E>>, SerializableObject {

    /* The phases of an element (absent, present, removed) form a chain, and the join is the later one. An element is in at most one of the
     * two sets: a removed element need not be recorded as added too. */

    private static final LatticeType<TwoPhaseSet<Object>, Phases<Object>, SetChange<Object>> TYPE =
            new LatticeType<>("two-phase-set", Phases.none(), TwoPhaseSet::new, Phases.format());

    private final LiveElements<E> present = new LiveElements<>();
    private final LiveElements<E> removed = new LiveElements<>();
    private final transient UnaryOperator<Object> admission;
    private transient @Nullable FunctionCopies copies;

    /** Creates an empty set. */
    public TwoPhaseSet() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates an empty set.
     *
     * @param replicaContext the context of its replica
     */
    public TwoPhaseSet(ReplicaContext replicaContext) {
        admission = Objects.requireNonNull(replicaContext, "replicaContext").keyAdmission();
    }

    /** Returns the type descriptor. */
    @SuppressWarnings("unchecked")
    public static <E> LatticeType<TwoPhaseSet<E>, Phases<E>, SetChange<E>> type() {
        return (LatticeType<TwoPhaseSet<E>, Phases<E>, SetChange<E>>) (LatticeType<?, ?, ?>) TYPE;
    }

    @Override
    public CrdtType<TwoPhaseSet<E>, ?, ?> crdtType() {
        return TwoPhaseSet.<E>type();
    }

    @Override
    public TwoPhaseSet<E> merge(TwoPhaseSet<E> other) {
        return Mergeable.super.merge(other);
    }

    @Override
    public boolean contains(Object element) {
        return present.contains(element);
    }

    /**
     * Returns whether an element was removed and can never be added again.
     *
     * @return whether it was removed, whether it had been present or not
     */
    public boolean isRemoved(Object element) {
        return removed.contains(element);
    }

    @Override
    public int size() {
        return present.size();
    }

    /** {@return whether the set has no elements; removed ones do not count} */
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public Set<E> elements() {
        return FunctionCopies.keys(copies, present.view());
    }

    /** Returns the current elements. Takes O(1). */
    @Override
    public Set<E> value() {
        return FunctionCopies.keys(copies, present.snapshot().all());
    }

    /** Iterates over {@link #value}, so the set may be changed meanwhile. */
    @Override
    public Iterator<E> iterator() {
        return value().iterator();
    }

    /**
     * Adds an element, unless it was removed before.
     *
     * @return the delta, empty if the element was removed before
     */
    public Phases<E> add(E element) {
        E kept = kept(Objects.requireNonNull(element, "element"));
        return commit(Phases.added(isRemoved(kept) ? Elements.none() : Elements.of(present.withRoom(kept))));
    }

    @SuppressWarnings("unchecked") // a decoded copy has the class of its original
    private <T> T kept(T value) {
        return (T) admission.apply(value);
    }

    /** Adds several elements in one delta, except those that were removed before. */
    public Phases<E> addAll(Collection<? extends E> elements) {
        Collection<? extends E> kept = ValueRole.KEY.<E>keepAll(elements, (element, role) -> kept(element));
        checkRoomFor(kept);
        Elements<E> all = Elements.copyOf(kept);
        return commit(Phases.added(all.without(this::isRemoved)));
    }

    /**
     * Removes an element permanently, whether it is present or not.
     *
     * @return the delta, even if the element was removed before: other replicas may not know it
     */
    public Phases<E> remove(E element) {
        return commit(Phases.removed(Elements.of(kept(Objects.requireNonNull(element, "element")))));
    }

    /** Removes several elements permanently, in one delta. */
    public Phases<E> removeAll(Collection<? extends E> elements) {
        List<E> copy = List.copyOf(ValueRole.KEY.<E>keepAll(elements, (element, role) -> kept(element)));
        return inOneDelta(() -> copy.forEach(this::remove));
    }

    /** Permanently removes every element that this replica has seen in the set. */
    public Phases<E> clear() {
        return commit(Phases.removed(present.snapshot()));
    }

    /** Refuses elements that are about to be added, if too many would then have the same hash code. */
    @InternalApi
    public void checkRoomFor(Collection<? extends E> elements) {
        present.checkRoomFor(elements);
    }

    /** Like {@link #checkRoomFor}, and returns the element. */
    @InternalApi
    public E withRoom(E element) {
        return present.withRoom(element);
    }

    private Phases<E> commit(Phases<E> delta) {
        try {
            grow(delta);
        } catch (Throwable failure) {
            noteInterruption(failure);
            throw failure;
        }
        return collect(delta);
    }

    @Override
    public boolean join(Phases<E> delta) {
        checkJoin();
        return grow(delta);
    }

    private boolean grow(Phases<E> delta) {
        if (!hasObserver() && present.size() == 0 && removed.size() == 0) {
            boolean hasRemovals = removed.addAll(delta.removed);
            return present.addAll(delta.present) || hasRemovals;
        }
        SetChangeCollector<E> changes = hasObserver() ? new SetChangeCollector<>() : null;
        boolean grew = false;
        for (E element : delta.removed.all()) {
            if (removed.add(element)) {
                grew = true;
                if (present.remove(element) && changes != null) {
                    changes.put(element, true, false);
                }
            }
        }
        for (E element : delta.present.all()) {
            if (!removed.contains(element) && present.add(element)) {
                grew = true;
                if (changes != null) {
                    changes.put(element, false, true);
                }
            }
        }
        if (changes != null) {
            notifyObserver(changes.change());
        }
        return grew;
    }

    @Override
    public Phases<E> inOneDelta(Runnable mutators) {
        return super.inOneDelta(mutators);
    }

    /** Returns the whole state. Takes O(1). */
    @Override
    public Phases<E> state() {
        return new Phases<>(present.snapshot(), removed.snapshot());
    }

    @Override
    public Phases<E> deltaSince(VersionVector seen) {
        return super.deltaSince(seen);
    }

    @Override
    protected Crdt<Phases<E>, ?> newEmpty() {
        return new TwoPhaseSet<>();
    }

    @Override
    public void checkInvariants() {
        for (E element : present.now()) {
            if (isRemoved(element) || !contains(element)) {
                throw new IllegalStateException(
                        "an element is both there and removed, or was changed after it was added: " + element);
            }
        }
    }

    @Override
    public String toString() {
        return "TwoPhaseSet" + present.now();
    }

    /** Elements by phase: the set's delta and state. Immutable. */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    @SuppressWarnings("serial") // the serial form is written, and no field
    public static final class Phases<E> implements Delta<Phases<E>>, Reissuable.SelfContained, Serializable {

        private static final Phases<Object> NONE = new Phases<>(Elements.none(), Elements.none());

        private final Elements<E> present;
        private final Elements<E> removed;

        private Phases(Elements<E> present, Elements<E> removed) {
            this.present = present;
            this.removed = removed;
        }

        @SuppressWarnings("unchecked")
        static <E> Phases<E> none() {
            return (Phases<E>) (Phases<?>) NONE;
        }

        /**
         * Returns the delta that adds elements.
         *
         * @param elements the added elements
         * @return a delta without removed elements
         */
        public static <E> Phases<E> added(Elements<E> elements) {
            return elements.isBottom() ? none() : new Phases<>(elements, Elements.none());
        }

        /**
         * Returns the delta that permanently removes elements.
         *
         * @param elements the removed elements
         * @return a delta without present elements
         */
        public static <E> Phases<E> removed(Elements<E> elements) {
            return elements.isBottom() ? none() : new Phases<>(Elements.none(), elements);
        }

        /** Returns the elements that were added and not removed. */
        public Elements<E> present() {
            return present;
        }

        /**
         * Returns the elements that were removed, whether they had been present or not.
         *
         * @return the removed elements, none of which is in {@link #present}
         */
        public Elements<E> removed() {
            return removed;
        }

        /** Returns each element in the later of its two phases; this object if the other delta adds nothing. */
        @Override
        public Phases<E> join(Phases<E> other) {
            Elements<E> out = removed.join(other.removed);
            Elements<E> in = present.minus(other.removed).join(other.present.minus(removed));
            return out == removed && in == present ? this : new Phases<>(in, out);
        }

        @Override
        public boolean isBottom() {
            return present.isBottom() && removed.isBottom();
        }

        @Override
        public List<Phases<E>> halves() {
            if (!present.isBottom() && !removed.isBottom()) {
                return List.of(added(present), removed(removed));
            }
            return removed.isBottom()
                    ? present.halves().stream().map(Phases::added).toList()
                    : removed.halves().stream().map(Phases::removed).toList();
        }

        static <E> WireFormat<Phases<E>> format() {
            WireFormat<Elements<E>> elements = Elements.format();
            return WireFormat.of(elements, Phases::present, elements, Phases::removed, (present, removed) -> {
                if (!Collections.disjoint(present.all(), removed.all())) {
                    throw WireInput.corrupt("an element that is both there and removed");
                }
                return new Phases<>(present, removed);
            });
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Phases<?> other && present.equals(other.present) && removed.equals(other.removed);
        }

        @Override
        public int hashCode() {
            return 31 * present.hashCode() + removed.hashCode();
        }

        @Override
        public String toString() {
            return "present " + present + ", removed " + removed;
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }

    @InternalApi
    @Override
    @SuppressWarnings("exports") // only this library calls it
    protected @Nullable FunctionCopies showCopies(@Nullable FunctionCopies shown) {
        FunctionCopies before = copies;
        copies = shown;
        return before;
    }

    @JsonCreator
    private static TwoPhaseSet<?> fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
