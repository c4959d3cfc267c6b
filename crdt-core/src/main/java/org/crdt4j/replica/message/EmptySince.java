// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/**
 * A note in a storage by which the retention continues after a restart: the empty objects whose clocks some events cover were already empty at a time.
 * It has the form of a message without rows, which earlier releases ignore.
 */
public record EmptySince(long millis, VersionVector events) {

    /* 0 and 1 are the kinds of the notes about unconfirmed events */
    private static final int KIND = 2;

    public Message toMessage() {
        Message.AnswerId time = new Message.AnswerId(Message.AnswerId.NONE.sender(), Math.max(1, millis));
        return new Message.Rows(time, KIND, events, List.of());
    }

    /** Returns the note that a stored message is, or null. */
    public static @Nullable EmptySince in(Message.Rows stored) {
        boolean isNote = stored.index() == KIND
                && stored.rows().isEmpty()
                && stored.answer().sender().equals(Message.AnswerId.NONE.sender());
        return isNote ? new EmptySince(stored.answer().number(), stored.header()) : null;
    }
}
