// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;

/**
 * Follows the event numbers of the replica ID that has written a storage, while the records are replayed. Only records show how far these had
 * come: an object of a snapshot may be ahead of the objects and records that are read after it.
 *
 * <p>Up to 0.6.0, an update that failed could take numbers and store nothing. If the storage is sure to have all its records, a gap can only be
 * such an update, and counts as an event that has changed nothing.
 */
final class WriterEvents {

    private final ReplicaState state;
    private final ReplicaId writer;
    private final boolean hasAllRecords;
    private int gaps;

    WriterEvents(ReplicaState state, ReplicaId writer, boolean hasAllRecords) {
        this.state = state;
        this.writer = writer;
        this.hasAllRecords = hasAllRecords;
    }

    ReplicaId writer() {
        return writer;
    }

    /** Whether the replica continues under the replica ID of the writer. */
    boolean areOwn() {
        return writer.equals(state.id());
    }

    int gaps() {
        return gaps;
    }

    /** Closes a gap before a record. */
    void before(Message record) {
        long earlier = lastEventBefore(record);
        if (hasAllRecords && earlier > state.received().contiguous(writer)) {
            gaps++;
            advanceTo(earlier);
        }
    }

    /** Counts an update that was larger than a message, and was therefore stored as the pieces of a row. */
    void after(Message record) {
        if (record instanceof Message.Piece piece && piece.isLast()) {
            advanceTo(piece.row().clock().get(writer));
        }
    }

    private long lastEventBefore(Message record) {
        if (record instanceof Message.AnyPush push) {
            return push.origin().equals(writer) ? push.first() - 1 : 0;
        } else if (record instanceof Message.Piece piece) {
            return piece.row().leftOut().max(writer);
        }
        return record instanceof Message.Mark mark ? mark.lastEvent() : 0;
    }

    private void advanceTo(long event) {
        if (areOwn()) {
            state.restoreLastEvent(event);
        } else {
            state.received().fill(writer, event);
        }
    }
}
