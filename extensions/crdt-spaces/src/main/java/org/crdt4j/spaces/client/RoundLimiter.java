// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.crdt4j.spaces.protocol.Frame;

/**
 * Limits the spaces that are in a round, so that a device with thousands of them does not load them all and keep their uploads in memory.
 * Spaces get their turns in the order in which they ask. Thread-safe.
 */
final class RoundLimiter {

    @GuardedBy("this")
    private final Set<Track> holders = new HashSet<>();

    @GuardedBy("this")
    private final Set<Track> waiting = new LinkedHashSet<>();

    /** Returns whether a space has a turn now. Otherwise its queue is woken when it has one. */
    synchronized boolean take(Track track) {
        if (holders.size() < Frame.WINDOW) {
            holders.add(track);
        } else if (!holders.contains(track)) {
            waiting.add(track);
        }
        return holders.contains(track);
    }

    /** Ends the turn of a space. If it is waiting for one, its queue is woken to ask again. */
    void giveWay(Track track) {
        if (remove(track)) {
            track.post(() -> {});
        }
    }

    /** Ends the turn of a space, or its wait for one. */
    void release(Track track) {
        boolean unused = remove(track);
    }

    /* Returns whether the space was waiting. */
    private boolean remove(Track track) {
        Track next;
        synchronized (this) {
            if (!holders.remove(track) || waiting.isEmpty()) {
                return waiting.remove(track);
            }
            next = waiting.iterator().next();
            waiting.remove(next);
            holders.add(next);
        }
        next.post(() -> {});
        return false;
    }
}
