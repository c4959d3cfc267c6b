// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.Optional;

/**
 * The greatest acceptable figure for ours.
 *
 * @param kind the unit of the limit
 * @param limit the limit, inclusive
 */
public record Target(Kind kind, double limit) {

    /** No target. */
    public static final Target NONE = new Target(Kind.NONE, Double.POSITIVE_INFINITY);

    /** The units of limits. */
    public enum Kind {
        /** There is no target. */
        NONE,
        /** Multiples of the floor's figure. */
        TIMES_FLOOR,
        /** Multiples of the smallest figure of the others. */
        TIMES_BEST_PEER,
        /** Nanoseconds or bytes, like the figure. */
        ABSOLUTE
    }

    /** Creates a target relative to the floor. */
    static Target timesFloor(double limit) {
        return new Target(Kind.TIMES_FLOOR, limit);
    }

    /** Creates a target relative to the best of the others. */
    static Target timesBestPeer(double limit) {
        return new Target(Kind.TIMES_BEST_PEER, limit);
    }

    /** Creates a target in nanoseconds or bytes. */
    static Target absolute(double limit) {
        return new Target(Kind.ABSOLUTE, limit);
    }

    /** Returns whether a row misses the target; empty without a target, or if a figure is missing. */
    Optional<Boolean> missed(Comparison.Row row) {
        Optional<Double> reached = switch (kind) {
            case NONE -> Optional.empty();
            case TIMES_FLOOR -> row.ratio(Comparison.OURS, Comparison.FLOOR);
            case TIMES_BEST_PEER ->
                row.figures().keySet().stream()
                        .filter(other -> !other.equals(Comparison.OURS))
                        .flatMap(other -> row.ratio(Comparison.OURS, other).stream())
                        .max(Double::compare);
            case ABSOLUTE -> row.figure(Comparison.OURS).map(Figure::value);
        };
        return reached.map(value -> value > limit);
    }

    /** Formats the limit. */
    String text(Figure.Unit unit) {
        return switch (kind) {
            case NONE -> "";
            case TIMES_FLOOR -> Quantity.ratio(limit);
            case TIMES_BEST_PEER -> Quantity.ratio(limit) + " of the best peer";
            case ABSOLUTE -> Quantity.of(limit, unit);
        };
    }
}
