// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

/**
 * Chooses the numbers in a grid of a {@link PositionPath}, such that replicas which insert into one gap concurrently use disjoint ranges.
 *
 * <p>A number is the centre of a cell, whose radius is its lowest set bit. The middle of a gap has one cell for each rank. An insert beside
 * the replica's latest one takes a cell within the cell of that one, and within the nearest quarter of the gap. So a row never leaves the
 * cell of its first item.
 */
final class Cells {

    /** The numbers lie between 0 and this, exclusive. */
    static final long END = 1L << 61;

    /** The number of replicas with a cell of their own. All others share the cell with this rank. */
    static final int RANKS = 3;

    /** The smallest gap that has a cell for each rank. */
    static final long MIN_GAP = 32;

    /** Stands for a gap without room. */
    static final long NONE = 0;

    private Cells() {}

    /** Returns the number for a rank in the middle of the gap between two numbers, or {@link #NONE}. */
    static long inMiddle(long one, long other, int rank) {
        long radius = Long.highestOneBit(Math.abs(other - one)) / MIN_GAP;
        long middle = (one + other) / 2 & -(2 * radius);
        return radius == 0 ? NONE : middle + (2 * rank - RANKS) * radius;
    }

    /** Returns the number that continues a row in the gap between its latest number and another one, or {@link #NONE}. */
    static long beside(long latest, long other) {
        long radius = Math.min(Long.lowestOneBit(latest), Long.highestOneBit(Math.abs(other - latest)) / 4) / 2;
        return radius == 0 ? NONE : latest + Long.signum(other - latest) * radius;
    }
}
