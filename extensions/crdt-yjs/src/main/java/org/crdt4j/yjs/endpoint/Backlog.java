// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a slow browser has not received. Its size depends on the number of clients, not of messages. The queue of its sender owns it. */
final class Backlog {

    /* Browsers also remove a user after 30 seconds without a message. */
    private static final int MAX_WITH_DEPARTURES = 1_000;

    /** The first missing clock of each client; null if no change is missing. */
    @Nullable
    Map<Long, Integer> clocks;

    /** The state vector of the latest request that has no answer yet. */
    byte @Nullable [] request;

    /** The latest message that says why edits were refused. */
    byte @Nullable [] refusal;

    /** Whether the browser is to be asked for what the server lacks. */
    boolean asks;

    /** The number of stored updates that are not acknowledged yet. */
    int acknowledgements;

    final Map<Long, ClientState> presence = new HashMap<>();

    void addChange(Map<Long, Integer> first) {
        Map<Long, Integer> all = clocks == null ? new HashMap<>() : clocks;
        first.forEach((client, clock) -> all.merge(client, clock, Math::min));
        clocks = all;
    }

    /* A state that has waited for a commit comes from another thread, so a newer one may have overtaken it. */
    void addPresence(Map<Long, ClientState> states) {
        states.forEach((client, state) -> {
            ClientState known = presence.get(client);
            if (known != null && known.isNewerThan(state)) {
                return;
            } else if (state.isGone() && presence.size() >= MAX_WITH_DEPARTURES) {
                presence.remove(client);
            } else {
                presence.put(client, state);
            }
        });
    }
}
