// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.crdt4j.internal.Halving;
import org.crdt4j.internal.Sets;

/** Sets that only grow. */
record UnionLattice<E>() implements Lattice<Set<E>> {

    @Override
    public Set<E> bottom() {
        return Set.of();
    }

    @Override
    public Set<E> join(Set<E> one, Set<E> other) {
        return one.containsAll(other) ? one : Collections.unmodifiableSet(Sets.union(one, other));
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
