// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.io.Serializable;
import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.internal.Halving;
import org.crdt4j.internal.LayeredMap;

/** Sets that only grow. */
record UnionLattice<E>() implements Lattice<Set<E>> {

    @Override
    public Set<E> bottom() {
        return Set.of();
    }

    @Override
    public Set<E> join(Set<E> one, Set<E> other) {
        if (other instanceof Union<E> large && LayeredMap.isBetterBase(one.size(), large.elements)) {
            return join(other, one);
        }
        if (one.containsAll(other)) {
            return one;
        }
        LayeredMap<E, Boolean> joined;
        if (one instanceof Union<E> union) {
            joined = LayeredMap.copyOf(union.elements);
        } else {
            joined = new LayeredMap<>();
            one.forEach(element -> joined.put(element, true));
        }
        for (E element : other) {
            if (joined.get(Objects.requireNonNull(element, "element")) == null) {
                joined.put(element, true);
            }
        }
        return new Union<>(joined.readOnly());
    }

    /** The result of a join, which shares its elements with later ones. */
    private static final class Union<E> extends AbstractSet<E> implements Serializable {

        private static final long serialVersionUID = 1L;

        private final transient Map<E, Boolean> elements;

        Union(Map<E, Boolean> elements) {
            this.elements = elements;
        }

        @Override
        public Iterator<E> iterator() {
            return elements.keySet().iterator();
        }

        @Override
        public int size() {
            return elements.size();
        }

        @Override
        public boolean contains(Object element) {
            return elements.containsKey(element);
        }

        private Object writeReplace() {
            return new HashSet<>(this);
        }
    }

    @Override
    public List<Set<E>> halves(Set<E> value) {
        return Halving.of(value);
    }

    @Override
    public WireFormat<Set<E>> format() {
        return WireFormat.set();
    }
}
