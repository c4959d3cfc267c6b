// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

/**
 * Specifies the value of a type as a function of the visible events and of the events that these had seen, without reference to deltas,
 * dots or joins.
 *
 * <p>See Burckhardt, Gotsman, Yang, Zawirski, "Replicated Data Types: Specification, Verification, Optimality", 2014.
 *
 * @param <O> the operations
 */
@FunctionalInterface
public interface Specification<O> {

    /**
     * Returns the value that a replica must have.
     *
     * @param history the events visible at the replica
     * @return the value, equal to that of {@link org.crdt4j.crdt.Crdt#value}
     */
    Object valueOf(History<O> history);
}
