// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * How far the time of an event may be from the clock of the replica that gets it. Give all replicas the same lateness.
 *
 * <p>If you raise the lateness, older events are accepted again, and can change orders that were final.
 *
 * <p>Cases that have timed out stay rejected, and shipped orders stay shipped. So a timer must not decide for a time that the consumers have
 * not reached, after an outage or a restore. {@link ConsumerProgress} gives that time, and a lateness that accepts their backlog.
 *
 * @param late how old an event may be. Without a {@link ConsumerProgress}, that includes the time for which your consumers can be down
 * @param ahead how far in the future an event may be; the clocks of the replicas must not differ by more either
 */
public record Lateness(Duration late, Duration ahead) {

    /* Longer durations are cut to this one, so that no computation with times overflows. */
    private static final Duration LONGEST = Duration.ofDays(1_000_000);

    /**
     * Checks the durations.
     *
     * @throws IllegalArgumentException if one is negative
     */
    public Lateness {
        late = checked(late, "late");
        ahead = checked(ahead, "ahead");
    }

    /** {@return a lateness that also lets events be one minute ahead} */
    public static Lateness of(Duration late) {
        return new Lateness(late, Duration.ofMinutes(1));
    }

    /** Returns the answer to an event that is not known yet. */
    Arrival of(Instant time, Instant now) {
        if (time.isBefore(now.minus(late))) {
            return Arrival.TOO_LATE;
        }
        return time.isAfter(now.plus(ahead)) ? Arrival.TOO_FAR_AHEAD : Arrival.NEW;
    }

    /** Like {@link #of}, for an event that answers or ends something. It is not too late while that may be there. */
    Arrival ofEnding(Instant time, Instant now, Duration kept) {
        Arrival arrival = of(time, now);
        return arrival == Arrival.TOO_LATE && !time.isBefore(now.minus(kept)) ? Arrival.NEW : arrival;
    }

    /** Returns the time before which no replica accepts events any more, even if its clock is behind. */
    Instant closedBefore(Instant now) {
        return now.minus(late).minus(ahead);
    }

    /** Like {@link #closedBefore(Instant)}, for a replica that has the events that the others had at a time. */
    Instant closedBefore(Instant now, Instant completeAsOf) {
        Objects.requireNonNull(completeAsOf, "completeAsOf");
        return closedBefore(completeAsOf.isAfter(now) ? now : Summary.later(completeAsOf, Instant.EPOCH));
    }

    static Duration checked(Duration duration, String name) {
        if (Objects.requireNonNull(duration, name).isNegative()) {
            throw new IllegalArgumentException(name + " must not be negative: " + duration);
        }
        return duration.compareTo(LONGEST) > 0 ? LONGEST : duration;
    }
}
