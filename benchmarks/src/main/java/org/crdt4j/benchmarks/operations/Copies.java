// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

/** Two copies of an operation-based object: a sender and a receiver. */
interface Copies extends AutoCloseable {

    /** Changes the sender, and returns the operation. A counter ignores the key, and a map also uses it as the value. */
    Object update(String key);

    /** Changes the sender, and returns the encoded operation. */
    Object send(String key);

    /** Decodes a result of {@link #send}, and applies it to the receiver. */
    void receive(Object message);

    /** Returns the number of bytes in a result of {@link #send}. */
    default int length(Object message) {
        return ((byte[]) message).length;
    }

    /** Returns the value of the receiver: a {@code Long}, a {@code Set} or a {@code Map}. */
    Object received();

    @Override
    default void close() {}
}
