// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

/**
 * A live object at one replica of a case.
 *
 * <p>An operation or a value is refused by an {@link IllegalArgumentException}, {@link IllegalStateException}, {@link ArithmeticException},
 * {@link UnsupportedOperationException}, {@link IndexOutOfBoundsException} or {@link org.crdt4j.error.CrdtException}; any other exception
 * fails the case.
 *
 * @param <S> what replicas exchange: deltas and states, or collections of operations; immutable
 */
public interface Subject<S> {

    /**
     * Performs an operation.
     *
     * @param operation the operation of the case
     * @return the delta or the operation for the other replicas
     * @throws MalformedCaseException if the type has no such operation, or the arguments are invalid
     * @throws UnknownTypeException if the operation concerns an unknown nested type
     */
    S perform(Operation operation);

    /**
     * Receives a message of another replica.
     *
     * @param message a delta, an operation or a whole state
     * @return whether it contained something new
     */
    boolean receive(S message);

    /** Returns the whole state of this replica. */
    S state();

    /**
     * Returns the value that an application reads.
     *
     * @return the value in its {@linkplain Values#plain plain form}
     */
    Object value();

    /**
     * Returns whether a received operation waits for its causes. If that happens in a case without the tag {@code non-causal}, the case
     * does not apply to this type and is skipped.
     *
     * @return true for an object with causal delivery that holds back operations
     */
    default boolean isHoldingBack() {
        return false;
    }

    /**
     * Checks the invariants of the internal representation.
     *
     * @throws IllegalStateException if one does not hold
     */
    default void checkInvariants() {}
}
