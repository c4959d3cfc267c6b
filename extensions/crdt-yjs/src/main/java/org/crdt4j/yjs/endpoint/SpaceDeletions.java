// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.threads.Shortage.isCauseOf;

import java.lang.System.Logger.Level;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.DeletionRecorder;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.memory.Share;
import org.crdt4j.spaces.store.StoreException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;
import org.crdt4j.yjs.deletion.RecordsInObjects;
import org.crdt4j.yjs.deletion.RecordsInStore;

/** Records the document of a space that is about to be deleted. The spaces of a process without editors find this as a service. Thread-safe. */
@InternalApi
public final class SpaceDeletions implements DeletionRecorder {

    /* A log is in the heap as it was read, unpacked and decoded. */
    private static final int COPIES_OF_A_LOG = 4;

    /* the heap of the large logs that are read for their deletion */
    private final Share deletedLogs;

    /** Creates the service. */
    public SpaceDeletions() {
        this(YLimits.defaults());
    }

    SpaceDeletions(YLimits limits) {
        deletedLogs = HeapBudget.newDocumentCopies(limits.heapBytes());
    }

    /* Without the store the deletion would fail too, and only after waiting once more. */
    @Override
    public boolean record(Seats seats, String space) {
        try {
            readAndRecord(seats, space);
            return true;
        } catch (RuntimeException | OutOfMemoryError failure) {
            if (failure instanceof StoreException outage && !isCauseOf(outage)) {
                throw outage;
            }
            YSession.LOGGER.log(
                    Level.WARNING,
                    "the space '" + space + "' is deleted without a record of its document, so its name is closed to"
                            + " editors until forgetDeletions is called",
                    failure);
            return false;
        }
    }

    /* The document is not loaded, since it may be too large for the heap, or the open documents may fill the memory. */
    private void readAndRecord(Seats seats, String space) {
        long size = seats.store().size(space);
        long bytes = size <= WorkingMemory.FREE_BYTES ? 0 : Math.min(deletedLogs.capacity(), COPIES_OF_A_LOG * size);
        if (bytes > 0) {
            deletedLogs.take(bytes);
        }
        try {
            seats.readStored(
                    space,
                    ReplicatedYDocument.typeWithoutContent(),
                    (copy, generation) -> RecordsInStore.add(seats.store(), space, recordOf(copy, generation)));
        } finally {
            deletedLogs.release(bytes);
        }
    }

    /* The record among the objects of the space would be deleted with them. */
    private static DeletionRecord recordOf(Replica copy, int generation) {
        return ReplicatedYDocument.withoutContent(copy, SpaceBackend.OBJECT)
                .deletionRecord(generation, true)
                .orElseThrow()
                .merge(RecordsInObjects.read(copy, SpaceBackend.OBJECT).inSpace(generation));
    }
}
