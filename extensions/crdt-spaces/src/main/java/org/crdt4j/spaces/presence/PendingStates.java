// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.presence;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The latest states that have not been sent yet, by the ID of their client. A cursor moves with every keystroke, so states are sent in batches
 * with a pause between them. Not thread-safe.
 *
 * @param <S> the state of one client
 */
public final class PendingStates<S> {

    private final long pauseNanos;
    private final Map<Long, S> states = new HashMap<>();
    private long nextBatch;

    /** Creates an instance whose first batch is due at once. All times are in nanoseconds. */
    public PendingStates(Duration pause, long now) {
        pauseNanos = pause.toNanos();
        nextBatch = now;
    }

    /** Adds states, which replace earlier ones of the same clients. */
    public void addAll(Map<Long, S> changed) {
        states.putAll(changed);
    }

    /** Removes and returns all states if the pause is over, and otherwise none. */
    public Map<Long, S> takeDue(long now) {
        if (states.isEmpty() || now - nextBatch < 0) {
            return Map.of();
        }
        nextBatch = now + pauseNanos;
        return takeAll();
    }

    /** Removes and returns all states. */
    public Map<Long, S> takeAll() {
        Map<Long, S> all = Map.copyOf(states);
        states.clear();
        return all;
    }
}
