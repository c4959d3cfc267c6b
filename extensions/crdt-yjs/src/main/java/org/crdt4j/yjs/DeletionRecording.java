// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.Space;
import org.crdt4j.yjs.deletion.RecordsInObjects;
import org.crdt4j.yjs.deletion.RecordsInStore;

/**
 * Records a document that a handle is about to delete, if editors can open it. The record of a space goes into the store. Where the store
 * cannot be called, as in a transaction or on a device, it goes beside the document and is stored with the deletion.
 */
final class DeletionRecording {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.yjs");

    private DeletionRecording() {}

    static void record(ReplicaObjects owner, ReplicatedYDocument document) {
        boolean isInASpace = owner instanceof Space || (owner instanceof Transaction && Seats.isInsideASpace());
        boolean canBeOpened = isInASpace
                ? document.name().equals(RecordsInStore.DOCUMENT)
                : owner instanceof Replica || owner instanceof Transaction;
        if (!canBeOpened || (owner instanceof Space space && recordInStore(space))) {
            return;
        }
        document.deletionRecord(0, false).ifPresent(added -> RecordsInObjects.add(owner, document.name(), added));
    }

    /* A deletion has to work also while the store does not answer or the spaces are closing. */
    private static boolean recordInStore(Space space) {
        Seats seats = Seats.atServer(space);
        if (seats == null || Seats.isInsideASpace()) {
            return false;
        }
        try {
            if (seats.isDocument(space.name())) {
                addToStore(seats, space.name());
            }
            return true;
        } catch (RuntimeException failure) {
            LOGGER.log(
                    Level.DEBUG,
                    "the record of the deletion of '" + space.name() + "' is put into that space",
                    failure);
            return false;
        }
    }

    /* A seat also has the edits that other processes have stored a moment ago. */
    private static void addToStore(Seats seats, String space) {
        try (Seats.Seat seat = seats.take(space)) {
            ReplicatedYDocument.of(seat.replica(), RecordsInStore.DOCUMENT)
                    .deletionRecord(seat.generation(), false)
                    .ifPresent(added -> RecordsInStore.add(seats.store(), space, added));
        }
    }
}
