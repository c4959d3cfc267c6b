// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import org.crdt4j.causality.CausalOrder;

/**
 * Connects a type to the runner.
 *
 * @param <S> what its replicas exchange
 */
public interface TypeAdapter<S> {

    /**
     * Creates an empty live object.
     *
     * @param site its replica
     */
    Subject<S> create(Site site);

    /**
     * Removes the parts of a value that are not compared. Applied to expected and to actual values.
     *
     * @param value a plain value
     * @return the part to compare
     */
    default Object comparable(Object value) {
        return value;
    }

    /**
     * Returns whether replicas hold back operations that arrive before their causes. If so, only the last assertion of a case with the tag
     * {@code non-causal} is binding.
     *
     * @return true for causal delivery
     */
    default boolean deliversCausally() {
        return false;
    }

    /**
     * Returns whether values are texts, so that the properties of texts are checked.
     *
     * @return true for collaborative texts
     */
    default boolean isText() {
        return false;
    }

    /**
     * Compares two states.
     *
     * @param a a state
     * @param b another one
     * @return whether a is before, after, equal to or concurrent with b
     * @throws MalformedCaseException if states of this type have no order, which is the default
     */
    default CausalOrder order(S a, S b) {
        throw new MalformedCaseException("only version vectors have an order");
    }
}
