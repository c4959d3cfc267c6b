// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A join-semilattice with a least element over immutable values: the basis of a replicated type without dots. Lattices composed with the
 * methods of this interface are correct if their parts are.
 *
 * <p>{@link LatticeVariable#type} turns a lattice into a replicated type. In your own implementation, {@code join} must be associative,
 * commutative and idempotent, joining {@code bottom} must change nothing, and {@code equals} must compare values; the laws of the testkit
 * check this.
 */
public interface Lattice<V> {

    /** Returns the least value. */
    V bottom();

    /**
     * Returns the least upper bound of two values.
     *
     * @param one a value
     * @param other another
     * @return the join; {@code one} itself if the other adds nothing
     */
    V join(V one, V other);

    /**
     * Divides a value into smaller ones whose join is this one, so that a large value can be sent and stored in parts.
     *
     * @return two smaller values; an empty list if the value cannot be divided, which is the default
     */
    default List<V> halves(V value) {
        return List.of();
    }

    /** Returns the format of the values. */
    WireFormat<V> format();

    /**
     * Returns a lattice of pairs; each half joins independently.
     *
     * @param <A> the first values
     * @param <B> the second values
     * @param first the first half
     */
    static <A, B> Lattice<Both<A, B>> product(Lattice<A> first, Lattice<B> second) {
        return new ProductLattice<>(first, second);
    }

    /**
     * Returns a lattice of pairs in which the greater leading half wins together with its second half. The second halves are joined only if
     * the leading halves are equal. If the leading halves are incomparable, the result is their join with the second half at its bottom,
     * since neither second half belongs to it.
     *
     * @param <A> the leading values, for instance a version
     * @param <B> the values that they override
     * @return the lexicographic product
     */
    static <A, B> Lattice<Both<A, B>> lexicographic(Lattice<A> leading, Lattice<B> led) {
        return new LexicographicLattice<>(leading, led);
    }

    /**
     * Returns a lattice of maps; each key joins independently. A key with the bottom value is absent.
     *
     * @param <K> the keys; they need {@code equals} and {@code hashCode} and must be immutable
     * @param <V> the values of the keys
     */
    static <K, V> Lattice<Map<K, V>> mapOf(Lattice<V> values) {
        return new MapLattice<>(values);
    }

    /**
     * Returns a lattice of sets that only grow. Joining a few elements to the result of an earlier join takes O(log n), amortised.
     *
     * @param <E> the elements; they need {@code equals} and {@code hashCode} and must be immutable
     * @return the lattice of sets, whose join is the union
     */
    static <E> Lattice<Set<E>> union() {
        return new UnionLattice<>();
    }

    /**
     * Returns a lattice that keeps the greatest value.
     *
     * @param <V> the values; if the order treats two unequal values as equal, their {@code toString} decides
     * @return the lattice, whose bottom is the empty optional
     */
    static <V extends Comparable<? super V>> Lattice<Optional<V>> maxOf() {
        return new ExtremeLattice<>(Comparator.naturalOrder());
    }

    /**
     * Returns a lattice that keeps the least value.
     *
     * @param <V> the values; if the order treats two unequal values as equal, their {@code toString} decides
     * @return the lattice, whose bottom is the empty optional
     */
    static <V extends Comparable<? super V>> Lattice<Optional<V>> minOf() {
        return new ExtremeLattice<>(Comparator.reverseOrder());
    }

    /**
     * Returns a lattice that keeps the greatest value by a given order.
     *
     * @param <V> the values; if the order treats two unequal values as equal, their {@code toString} decides
     * @param order a total order, the same at all replicas
     * @return the lattice, whose bottom is the empty optional
     */
    static <V> Lattice<Optional<V>> maxOf(Comparator<? super V> order) {
        return new ExtremeLattice<>(order);
    }

    /**
     * Returns a lattice that keeps the least value by a given order.
     *
     * @param <V> the values; if the order treats two unequal values as equal, their {@code toString} decides
     * @param order a total order, the same at all replicas
     * @return the lattice, whose bottom is the empty optional
     */
    static <V> Lattice<Optional<V>> minOf(Comparator<? super V> order) {
        return new ExtremeLattice<>(order.reversed());
    }

    /**
     * A pair of values.
     *
     * @param <A> the first
     * @param <B> the second
     */
    record Both<A, B>(A first, B second) {}
}
