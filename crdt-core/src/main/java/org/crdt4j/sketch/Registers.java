// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sketch;

/**
 * All registers of a sketch, which replace the marks when these are too many to be kept individually. Registers of one shape form a lattice
 * and only grow, except in a rollback. Equal if all registers are equal. Not thread-safe; must not be changed once they are in a delta.
 */
sealed interface Registers permits LogLogRegisters, BitRegisters {

    /** Adds a mark and returns whether that changed anything. */
    boolean mark(int mark);

    /** Adds all marks of other registers of the same shape, and returns whether that changed anything. */
    boolean merge(Registers others);

    /** Gives the register that a mark can change the content that it has in other registers of the same shape. */
    void revert(int mark, Registers original);

    /** Returns an independent copy. */
    Registers copy();

    /** Returns the estimated number of elements. */
    long estimate();

    /** Returns a range of the registers as bytes, for reading only; both ends are multiples of 8. */
    byte[] bytes(int from, int to);

    /** Returns whether these registers can result from marks, more of them than are kept individually. */
    boolean isReachable();
}
