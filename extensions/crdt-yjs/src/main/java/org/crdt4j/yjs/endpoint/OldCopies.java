// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.deletion.DeletionRecord;

/**
 * Recognises the browsers that have a copy of a deleted document with the name of a room. Immutable.
 *
 * <p>A browser has such a copy if it has an edit that a deleted document had and the present one lacks. Where a deletion has left no record,
 * the first state vector of the browser has to do.
 */
final class OldCopies {

    private final Room room;
    private final Map<Long, Integer> deleted;
    private final boolean isComplete;

    OldCopies(Room room, DeletionRecord record, DeletionRecord.Generation present) {
        this.room = room;
        this.deleted = record.clocksBefore(present);
        this.isComplete = record.isCompleteBefore(present);
    }

    /** Returns whether some deletion has left no whole record. */
    boolean lacksARecord() {
        return !isComplete;
    }

    /** Returns whether the record shows that a state vector is that of an old copy. */
    boolean recognisesStateVector(byte[] stateVector) {
        return !deleted.isEmpty() && hasDeletedEdit(Messages.clocksOf(stateVector));
    }

    /** Returns whether the record shows that an update comes from an old copy. */
    boolean recognisesUpdate(byte[] update) {
        if (deleted.isEmpty()) {
            return false;
        }
        Map<Long, Integer> clocks = new HashMap<>();
        UpdateSize.forEachClient(update, (client, end) -> {
            if (deleted.containsKey(client)) {
                clocks.merge(client, (int) Math.min(end, Integer.MAX_VALUE), Math::max);
            }
        });
        return hasDeletedEdit(clocks);
    }

    private boolean hasDeletedEdit(Map<Long, Integer> clocks) {
        if (clocks.keySet().stream().noneMatch(deleted::containsKey)) {
            return false;
        }
        Map<Long, Integer> present = presentClocks();
        return clocks.entrySet().stream()
                .anyMatch(client -> Math.min(client.getValue(), deleted.getOrDefault(client.getKey(), 0))
                        > present.getOrDefault(client.getKey(), 0));
    }

    /**
     * Returns whether a first state vector may be that of a document without a record. A copy of the present document shares a client with
     * it, or has only edits of newcomers.
     */
    boolean suspects(byte[] stateVector) {
        if (isComplete) {
            return false;
        }
        Set<Long> clients = Messages.clocksOf(stateVector).keySet();
        return !clients.stream().allMatch(room::hasAdmitted)
                && Collections.disjoint(clients, presentClocks().keySet());
    }

    private Map<Long, Integer> presentClocks() {
        return Messages.clocksOf(room.document.read(YDocument::stateVector));
    }
}
