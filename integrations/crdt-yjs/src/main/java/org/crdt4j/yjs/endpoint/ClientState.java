// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;

/**
 * The awareness state of a client: the name, colour and cursor of its user.
 *
 * @param clock increases with each new state of the client
 * @param json the state as JSON; {@code null} when the user has left
 */
record ClientState(long clock, String json) {

    static final ClientState UNKNOWN = new ClientState(0, "null");

    static ClientState of(Map.Entry<Long, String> entry) {
        return new ClientState(entry.getKey(), entry.getValue());
    }

    boolean isGone() {
        return json.equals(UNKNOWN.json);
    }

    /**
     * Returns the state after the user has left. The clock stays the same, or browsers would ignore the user after a reconnect with that
     * clock.
     */
    ClientState gone() {
        return new ClientState(clock, UNKNOWN.json);
    }

    boolean isNewerThan(ClientState before) {
        return clock > before.clock || (clock == before.clock && isGone() && !before.isGone());
    }
}
