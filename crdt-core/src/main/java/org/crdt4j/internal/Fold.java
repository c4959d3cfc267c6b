// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The join of many immutable values, which is completed when it is read. Thread-safe, and immutable to its callers.
 *
 * <p>A join of immutable values copies them, so joining n values one by one takes O(n²). Since a join is associative, this class groups them
 * as a merge sort does. It keeps a stack of parts, each made of at least twice as many values as the one above it. So a value is copied
 * O(log n) times, and at most O(log n) parts are kept.
 */
public final class Fold<V> {

    /* so few values are joined at once, in the order of the calls */
    private static final int FEW = Thresholds.of(16);

    private record Part<V>(V value, int count, @Nullable Part<V> below) {}

    private final BinaryOperator<V> join;

    /* A reader replaces the parts by their join. Threads that do so concurrently get equal values. */
    private volatile Part<V> top;

    /**
     * Begins with one value.
     *
     * @param join an associative and commutative function
     */
    public Fold(V value, BinaryOperator<V> join) {
        this(join, new Part<>(value, 1, null));
    }

    private Fold(BinaryOperator<V> join, Part<V> top) {
        this.join = join;
        this.top = top;
    }

    /** Returns the join of all values of both. */
    public Fold<V> join(Fold<V> other) {
        int mine = count();
        int theirs = other.count();
        return theirs > mine && theirs >= FEW ? other.with(value(), mine) : with(other.value(), theirs);
    }

    private Fold<V> with(V value, int count) {
        Part<V> part = new Part<>(value, count, top);
        while (part.below != null && (part.below.count < FEW || part.below.count / 2 < part.count)) {
            part = joined(part.below, part);
        }
        return new Fold<>(join, part);
    }

    /** Returns the join of the values. Only the first call has to join parts. */
    public V value() {
        Part<V> part = top;
        if (part.below != null) {
            while (part.below != null) {
                part = joined(part.below, part);
            }
            top = new Part<>(part.value, 1, null);
        }
        return part.value;
    }

    private Part<V> joined(Part<V> lower, Part<V> upper) {
        return new Part<>(join.apply(lower.value, upper.value), sum(lower.count, upper.count), lower.below);
    }

    private int count() {
        int count = 0;
        for (Part<V> part = top; part != null; part = part.below) {
            count = sum(count, part.count);
        }
        return count;
    }

    /* replicas that join each other's states double the count in each round */
    private static int sum(int one, int other) {
        return (int) Math.min(Integer.MAX_VALUE, (long) one + other);
    }
}
