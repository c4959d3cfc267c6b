// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;

/**
 * The awareness states that arrive while an update of their room waits for its commit. An editor sends its cursor directly after a
 * keystroke. If both are passed on together, each browser costs one write to its socket instead of two. Only the last state of a client
 * is kept. Thread-safe; no lock is taken under the monitor.
 */
final class WaitingPresence {

    @GuardedBy("this")
    private int waitingUpdates;

    @GuardedBy("this")
    private Map<Long, ClientState> states = Map.of();

    /** Notes that an update waits for its commit. */
    synchronized void updateWaits() {
        waitingUpdates++;
    }

    /** Notes that an update is stored, and removes and returns the states that go with it. */
    synchronized Map<Long, ClientState> updateIsStored() {
        waitingUpdates--;
        return takeAll();
    }

    /** Keeps states if an update waits. Returns false if none does, so that the caller has to send them. */
    synchronized boolean keep(Map<Long, ClientState> news) {
        if (waitingUpdates == 0) {
            return false;
        } else if (states.isEmpty()) {
            states = new HashMap<>();
        }
        states.putAll(news);
        return true;
    }

    /** Removes and returns all states. */
    synchronized Map<Long, ClientState> takeAll() {
        Map<Long, ClientState> taken = states;
        states = Map.of();
        return taken;
    }
}
