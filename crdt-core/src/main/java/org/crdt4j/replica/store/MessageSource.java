// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;

/**
 * Where the messages come from that a replica is applying. That decides what becomes of an object with a faulty value, such as a key that was
 * changed after it was stored, or whose {@code equals} throws. The message of a peer can be refused. Refusing a stored one would keep all other
 * objects from being loaded, so its object is kept as unreadable.
 */
public enum MessageSource {
    PEER,
    /** The log of a space. Its bytes were encoded before a value could change, so only a failing class is excused. */
    LOG,
    /** The replica's own storage, which checks its checksums itself. */
    STORAGE;

    private static final String FAULTY =
            "a key or an element was changed after it was stored, or its equals or hashCode fails: ";

    /** Returns why an object is kept as unreadable after its content could not be decoded. Throws the failure if it is not kept. */
    public IncompatibleTypeException afterDecoding(ObjectEntry<?, ?, ?> entry, RuntimeException failure) {
        if (failure instanceof IncompatibleTypeException unknownClass) {
            return unknownClass;
        }
        boolean isOfValue = failure instanceof CorruptDataException
                ? this == STORAGE || failure.getCause() != null
                : !(failure instanceof CrdtException);
        if (this == PEER || entry.isInternal || !isOfValue) {
            throw failure;
        }
        return faultyValue(failure);
    }

    /** Returns whether an object is kept as unreadable after a join has failed. An operation counts as delivered by then, and would be lost. */
    public boolean keepsAfterJoin(ObjectEntry<?, ?, ?> entry, Throwable failure) {
        return this != PEER
                && !entry.isInternal
                && entry.operations().isEmpty()
                && failure instanceof RuntimeException
                && !(failure instanceof CrdtException);
    }

    /** Returns the reason for which an object with a faulty value is unreadable. */
    public static IncompatibleTypeException faultyValue(RuntimeException failure) {
        return new IncompatibleTypeException(
                FAULTY + (failure instanceof CrdtException ? failure.getMessage() : failure), failure);
    }

    /** Returns whether a reason is a result of {@link #faultyValue}. */
    public static boolean isFaultyValue(CrdtException reason) {
        return String.valueOf(reason.getMessage()).startsWith(FAULTY);
    }
}
