// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import org.jspecify.annotations.Nullable;

/** Reports a problem with the brokers, the topics, or the name of an instance. The message says what to do. */
public final class KafkaObjectsException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** What is wrong. */
    public enum Reason {
        /** No broker answers in time, or a property of the client is invalid. */
        UNREACHABLE,

        /**
         * A topic lacks partitions, has settings with which data would be lost, or was written with another {@code together}. Or this process
         * lacks a right, a reader shares its group, or a reader has met another topic than the one that it has counted.
         */
        WRONG_TOPIC,

        /** Changes were deleted from the topic before any states covered them, a copy of the topics is incomplete, or a reader lacks records. */
        DATA_MISSING,

        /** Another process has opened a shard under the name of this instance; changes that were not confirmed by then are lost. */
        DISPLACED,

        /** The open shards are at the limit of their number or size, and none can be closed. */
        TOO_MANY_SHARDS,

        /** The objects or the reader were closed. */
        CLOSED
    }

    private final Reason reason;

    KafkaObjectsException(Reason reason, String message) {
        this(reason, message, null);
    }

    KafkaObjectsException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the same failure for another thread. */
    KafkaObjectsException copy() {
        return new KafkaObjectsException(reason, String.valueOf(getMessage()), getCause());
    }

    /** {@return what is wrong, for code that decides by it} */
    public Reason reason() {
        return reason;
    }
}
