// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The awareness state of a client: the name, colour and cursor of its user.
 *
 * @param clock increases with each new state of the client
 * @param json the state as JSON; {@code null} when the user has left
 * @param origin null if it comes from another node of a replica
 */
record ClientState(long clock, String json, @Nullable Origin origin) {

    /** The user whose connection has sent a state. */
    record Origin(@Nullable Object user, boolean isWriter) {}

    static final ClientState UNKNOWN = new ClientState(0, "null");

    ClientState(long clock, String json) {
        this(clock, json, null);
    }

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
        return new ClientState(clock, UNKNOWN.json, origin);
    }

    ClientState from(Origin newOrigin) {
        return new ClientState(clock, json, newOrigin);
    }

    /** A reader cannot speak for other users, nor for those who are not known here. */
    boolean mayReplace(ClientState before) {
        return origin == null
                || origin.isWriter
                || (before.origin != null && Objects.equals(origin.user, before.origin.user));
    }

    boolean isNewerThan(ClientState before) {
        return clock > before.clock || (clock == before.clock && isGone() && !before.isGone());
    }
}
