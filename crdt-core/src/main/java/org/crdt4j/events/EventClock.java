// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.ReplicatedObject;

/**
 * The clock of a replica, with what its peers or its server have said about it. Reads use
 * {@link #now}, whose error stays at this replica. What cannot be undone at the others uses one of the checked times.
 */
record EventClock(ReplicatedObject<?, ?, ?> object, Lateness lateness) {

    /* A smaller difference may be the delay of a message. */
    private static final Duration LEAST_TOLERANCE = Duration.ofMinutes(1);

    Instant now() {
        return Instant.ofEpochMilli(HandleInternals.wallMillis(object));
    }

    /** Returns the time for the rule of lateness. A node that is behind takes that of its peers, which may have settled until then. */
    Instant notBehind() {
        return Instant.ofEpochMilli(HandleInternals.wallMillis(object)
                + HandleInternals.clockWitness(object).lag(tolerance()));
    }

    /** Returns the present time, or the beginning of 1970 if the clock was seen to be wrong. */
    Instant unlessWrong() {
        return error() == 0 ? now() : Instant.EPOCH;
    }

    /** Like {@link #unlessWrong}, but at a device no later than the time of its server. */
    Instant forSettling() {
        return HandleInternals.clockWitness(object).isServer() ? confirmed() : unlessWrong();
    }

    /** Returns the present time, or that of the peers if the clock was seen to be ahead. */
    Instant notAhead() {
        return now().minusMillis(Math.max(0, error()));
    }

    /** Returns the latest time that is known to have come, or the beginning of 1970 if there is none. */
    Instant confirmed() {
        long confirmed = HandleInternals.clockWitness(object).confirmed(HandleInternals.wallMillis(object));
        return error() == 0 ? Instant.ofEpochMilli(confirmed) : Instant.EPOCH;
    }

    /** Returns whether only a replica with a wrong clock can have accepted an event. */
    boolean isFromTheFuture(Instant event, Instant now) {
        return event.isAfter(now)
                && event.isAfter(now.plus(lateness.ahead()).plusMillis(tolerance()))
                && !HandleInternals.clockWitness(object).mayBeBehind(tolerance());
    }

    private long error() {
        return HandleInternals.clockWitness(object).error(tolerance());
    }

    private long tolerance() {
        return Math.max(lateness.ahead().toMillis(), LEAST_TOLERANCE.toMillis());
    }
}
