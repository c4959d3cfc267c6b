// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.DotlessCrdt;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SerializableObject;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.internal.FunctionCopies;
import org.crdt4j.internal.ValueRole;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A set that only grows (G-set).
 *
 * <p>Concurrent adds all take effect; several adds of one element act as one. Elements cannot be removed. Deltas may arrive in any order,
 * late and repeatedly.
 *
 * <p><b>The merge.</b> {@link #join(Elements)} takes the union of the elements.
 *
 * <p>This type is also known as {@index G-Set} or {@index GSet}.
 *
 * <p>Adding, lookups, and joining a delta of one element take O(1); joining a whole state takes O(its elements). There is no metadata, so
 * the elements that a peer lacks cannot be determined and the peer gets the whole state. Elements need {@code equals} and {@code hashCode}
 * and must not be changed while they are in the set. Not thread-safe.
 *
 * <p>Snapshots share their elements with the set. If they alternate with changes, lookups and changes take O(log n), amortised.
 *
 * <p>Shapiro, Preguica, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types", 2011.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings({"serial", "InvalidInlineTag"}) // no field is written; Error Prone lacks the index tag
public final class GrowOnlySet<E> extends DotlessCrdt<Elements<E>, SetChange<E>>
        implements ReadableSet<E>, Iterable<E>, Mergeable<GrowOnlySet<E>>, SerializableObject {

    private static final LatticeType<GrowOnlySet<Object>, Elements<Object>, SetChange<Object>> TYPE =
            new LatticeType<>("grow-only-set", Elements.none(), GrowOnlySet::new, Elements.format());

    private final LiveElements<E> live = new LiveElements<>();
    private final transient UnaryOperator<Object> admission;
    private transient @Nullable FunctionCopies copies;

    /** Creates an empty set. */
    public GrowOnlySet() {
        this(ReplicaContext.forOneObject());
    }

    /**
     * Creates an empty set.
     *
     * @param replicaContext the context of its replica
     */
    public GrowOnlySet(ReplicaContext replicaContext) {
        admission = Objects.requireNonNull(replicaContext, "replicaContext").keyAdmission();
    }

    /** Returns the type descriptor. */
    @SuppressWarnings("unchecked")
    public static <E> LatticeType<GrowOnlySet<E>, Elements<E>, SetChange<E>> type() {
        return (LatticeType<GrowOnlySet<E>, Elements<E>, SetChange<E>>) (LatticeType<?, ?, ?>) TYPE;
    }

    @Override
    public CrdtType<GrowOnlySet<E>, ?, ?> crdtType() {
        return GrowOnlySet.<E>type();
    }

    @Override
    public GrowOnlySet<E> merge(GrowOnlySet<E> other) {
        return Mergeable.super.merge(other);
    }

    @Override
    public boolean contains(Object element) {
        return live.contains(element);
    }

    @Override
    public int size() {
        return live.size();
    }

    /** {@return whether the set has no elements} */
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public Set<E> elements() {
        return FunctionCopies.keys(copies, live.view());
    }

    /** Returns the current elements. Takes O(1). */
    @Override
    public Set<E> value() {
        return FunctionCopies.keys(copies, live.snapshot().all());
    }

    /** Iterates over {@link #value}, so the set may be changed meanwhile. */
    @Override
    public Iterator<E> iterator() {
        return value().iterator();
    }

    /**
     * Adds an element.
     *
     * @return the delta, even if the element is already present: other replicas may not have it
     */
    public Elements<E> add(E element) {
        return commit(Elements.of(live.withRoom(kept(Objects.requireNonNull(element, "element")))));
    }

    @SuppressWarnings("unchecked") // a decoded copy has the class of its original
    private <T> T kept(T value) {
        return (T) admission.apply(value);
    }

    /** Adds several elements in one delta. */
    public Elements<E> addAll(Collection<? extends E> elements) {
        Collection<? extends E> kept = ValueRole.KEY.<E>keepAll(elements, (element, role) -> kept(element));
        checkRoomFor(kept);
        return commit(Elements.copyOf(kept));
    }

    /** Refuses elements that are about to be added, if too many would then have the same hash code. */
    @InternalApi
    public void checkRoomFor(Collection<? extends E> elements) {
        live.checkRoomFor(elements);
    }

    /** Like {@link #checkRoomFor}, and returns the element. */
    @InternalApi
    public E withRoom(E element) {
        return live.withRoom(element);
    }

    private Elements<E> commit(Elements<E> delta) {
        try {
            grow(delta);
        } catch (Throwable failure) {
            noteInterruption(failure);
            throw failure;
        }
        return collect(delta);
    }

    @Override
    public boolean join(Elements<E> delta) {
        checkJoin();
        return grow(delta);
    }

    private boolean grow(Elements<E> delta) {
        if (!hasObserver()) {
            return live.addAll(delta);
        }
        Set<E> added = new HashSet<>();
        for (E element : delta.all()) {
            if (live.add(element)) {
                added.add(element);
            }
        }
        if (!added.isEmpty()) {
            notifyObserver(new SetChange<>(added, Set.of()));
        }
        return !added.isEmpty();
    }

    @Override
    public Elements<E> inOneDelta(Runnable mutators) {
        return super.inOneDelta(mutators);
    }

    /** Returns the whole state. Takes O(1). */
    @Override
    public Elements<E> state() {
        return live.snapshot();
    }

    @Override
    public Elements<E> deltaSince(VersionVector seen) {
        return super.deltaSince(seen);
    }

    @Override
    protected Crdt<Elements<E>, ?> newEmpty() {
        return new GrowOnlySet<>();
    }

    @Override
    public void checkInvariants() {
        for (E element : live.now()) {
            if (!live.contains(element)) {
                throw new IllegalStateException("an element was changed after it was added: " + element);
            }
        }
    }

    @Override
    public String toString() {
        return "GrowOnlySet" + live.now();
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
    private static GrowOnlySet<?> fromJson(Object unused) {
        throw SerializableObject.refusalOfJson();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
