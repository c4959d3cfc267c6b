// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

/** How the values of a map that {@linkplain MergeByKey merges by key} are joined. */
public enum MapKind {
    /** Records, sets and maps merge as they do in a record. Any other value is a register, in which the newest put wins, unless {@link MergeByKey#valuesAs} or {@link MergeById} declares its kind. */
    VALUES,
    /** {@code Integer}, {@code Long} or {@code BigInteger} counters: concurrent changes all count, and a removal cancels what its author saw. */
    COUNTERS,
    /**
     * Counters for the lines of a cart: only keys with a positive count are read, and writing zero or less removes the key. A count that
     * concurrent decrements have taken below zero starts from zero when it is written again.
     */
    QUANTITIES
}
