// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.internal.Halving;
import org.crdt4j.internal.LayeredMap;
import org.crdt4j.internal.LiveSet;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/** A set of elements without dots: the delta and the state of sets that only grow. Immutable; joined by union. */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class Elements<E> implements Delta<Elements<E>>, Reissuable.SelfContained, Serializable {

    private static final Elements<Object> NONE = new Elements<>(Set.of());

    private final Set<E> all;

    /* the table that a snapshot shares with a live set, or the result of a join with its sources */
    private final @Nullable Map<E, Boolean> table;

    private Elements(Set<E> all) {
        this.all = all;
        table = null;
    }

    private Elements(Map<E, Boolean> table) {
        Set<E> keys = table.keySet();
        all = new LiveSet<>(keys, keys::size, keys::contains); // unlike a key set, this is serialisable
        this.table = table;
    }

    /* the table must never change */
    static <E> Elements<E> keysOf(Map<E, Boolean> table) {
        return table.isEmpty() ? none() : new Elements<>(table);
    }

    @Nullable
    Map<E, Boolean> table() {
        return table;
    }

    /** Returns the empty set. */
    @SuppressWarnings("unchecked")
    public static <E> Elements<E> none() {
        return (Elements<E>) (Elements<?>) NONE;
    }

    /** Returns a set of one element. */
    public static <E> Elements<E> of(E element) {
        return new Elements<>(Set.of(element));
    }

    /**
     * Returns a set of several elements.
     *
     * @param elements the elements; copied
     */
    public static <E> Elements<E> copyOf(Collection<? extends E> elements) {
        elements.forEach(element -> Objects.requireNonNull(element, "element"));
        return wrap(new HashSet<>(elements));
    }

    /* the caller must not change the set afterwards */
    static <E> Elements<E> wrap(Set<E> unchanging) {
        return unchanging.isEmpty() ? none() : new Elements<>(unchanging);
    }

    /**
     * Returns the elements as a set.
     *
     * @return a read-only, unchanging view
     */
    public Set<E> all() {
        return Collections.unmodifiableSet(all);
    }

    /** Returns whether an element is in this set. */
    public boolean contains(Object element) {
        return all.contains(element);
    }

    /** Returns the number of elements. */
    public int size() {
        return all.size();
    }

    /** Returns the union; this object if the other set adds nothing. */
    @Override
    public Elements<E> join(Elements<E> other) {
        if (other.table != null && LayeredMap.isBetterBase(size(), other.table)) {
            return other.join(this);
        }
        if (all.containsAll(other.all)) {
            return this;
        }
        LayeredMap<E, Boolean> joined = editable();
        for (E element : other.all) {
            if (!contains(element)) {
                joined.put(element, true);
            }
        }
        return keysOf(joined.readOnly());
    }

    /** Returns the elements that another set does not have. Takes time for the smaller of the two. */
    Elements<E> minus(Elements<E> other) {
        if (size() <= other.size()) {
            return without(other::contains);
        }
        if (other.all.stream().noneMatch(this::contains)) {
            return this;
        }
        LayeredMap<E, Boolean> rest = editable();
        other.all.forEach(rest::remove);
        return keysOf(rest.readOnly());
    }

    private LayeredMap<E, Boolean> editable() {
        if (table != null) {
            return new LayeredMap<>(table);
        }
        LayeredMap<E, Boolean> copy = new LayeredMap<>();
        all.forEach(element -> copy.put(element, true));
        return copy;
    }

    Elements<E> without(Predicate<? super E> unwanted) {
        if (all.stream().noneMatch(unwanted)) {
            return this;
        }
        Set<E> rest = new HashSet<>(all);
        rest.removeIf(unwanted);
        return wrap(rest);
    }

    @Override
    public boolean isBottom() {
        return all.isEmpty();
    }

    @Override
    public List<Elements<E>> halves() {
        return Halving.of(all).stream().map(Elements::wrap).toList();
    }

    /** Returns the format of the sets. Elements are written in the order of their bytes. */
    public static <E> WireFormat<Elements<E>> format() {
        return WireFormat.of(WireFormat.<E>set(), elements -> elements.all, Elements::wrap);
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Elements<?> other && all.equals(other.all);
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }

    @Override
    public String toString() {
        return all.toString();
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
