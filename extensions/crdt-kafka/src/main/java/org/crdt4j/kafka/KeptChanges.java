// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.LocalEvent;

/**
 * The messages of a shard's unconfirmed changes, as far as they fit. A replica that has stopped cannot encode its changes again, so these are the
 * only copies if the producer has lost them too. Not thread-safe.
 */
final class KeptChanges {

    /* This is about the heap of an entry without its message. */
    private static final int BYTES_OF_AN_ENTRY = 80;

    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    record Change(long first, long last, byte[] message) {

        private long bytes() {
            return BYTES_OF_AN_ENTRY + (long) message.length;
        }
    }

    /* An ArrayDeque that lacks the heap to grow loses all its elements. */
    @SuppressWarnings("JdkObsolete")
    private final Queue<Change> changes = new LinkedList<>();

    private final AtomicLong room;

    /** Creates an empty list that takes its bytes from the room that all shards of an instance share. */
    KeptChanges(AtomicLong room) {
        this.room = room;
    }

    /** Keeps a change, unless there is no room. Changes arrive in order. */
    void add(LocalEvent event) {
        Change change = new Change(event.first(), event.last(), event.message());
        if (room.get() >= change.bytes()) {
            changes.add(change);
            room.addAndGet(-change.bytes());
        }
    }

    /** Forgets the changes up to an event. */
    void dropUpTo(long event) {
        while (!changes.isEmpty() && changes.element().last <= event) {
            room.addAndGet(changes.remove().bytes());
        }
    }

    /** Returns the changes that follow an event without a gap. */
    List<Change> after(long event) {
        List<Change> following = new ArrayList<>();
        long last = event;
        for (Change change : changes) {
            if (change.last > last && change.first <= last + 1) {
                following.add(change);
                last = change.last;
            }
        }
        return following;
    }

    /** Returns whether {@link #after} has any changes. */
    boolean hasAnyAfter(long event) {
        for (Change change : changes) {
            if (change.last > event) {
                return change.first <= event + 1;
            }
        }
        return false;
    }
}
