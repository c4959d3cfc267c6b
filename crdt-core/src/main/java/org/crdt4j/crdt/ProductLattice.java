// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.List;
import org.crdt4j.crdt.Lattice.Both;

/** Pairs whose halves join independently. */
record ProductLattice<A, B>(Lattice<A> first, Lattice<B> second) implements Lattice<Both<A, B>> {

    @Override
    public Both<A, B> bottom() {
        return new Both<>(first.bottom(), second.bottom());
    }

    @Override
    public Both<A, B> join(Both<A, B> one, Both<A, B> other) {
        A joinedFirst = first.join(one.first(), other.first());
        B joinedSecond = second.join(one.second(), other.second());
        return joinedFirst == one.first() && joinedSecond == one.second() ? one : new Both<>(joinedFirst, joinedSecond);
    }

    @Override
    public List<Both<A, B>> halves(Both<A, B> value) {
        if (value.first().equals(first.bottom())) {
            return second.halves(value.second()).stream()
                    .map(half -> new Both<>(value.first(), half))
                    .toList();
        }
        return value.second().equals(second.bottom())
                ? first.halves(value.first()).stream()
                        .map(half -> new Both<>(half, value.second()))
                        .toList()
                : List.of(new Both<>(value.first(), second.bottom()), new Both<>(first.bottom(), value.second()));
    }

    @Override
    public WireFormat<Both<A, B>> format() {
        return format(first.format(), second.format());
    }

    static <A, B> WireFormat<Both<A, B>> format(WireFormat<A> first, WireFormat<B> second) {
        return WireFormat.of(first, Both::first, second, Both::second, Both::new);
    }
}
