// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.List;
import org.crdt4j.net.antientropy.AntiEntropy;
import org.crdt4j.net.dissemination.Outbox;
import org.crdt4j.net.membership.Absences;
import org.crdt4j.net.membership.Liveness;
import org.crdt4j.net.membership.ProbeTiming;
import org.crdt4j.net.membership.Seeds;
import org.crdt4j.net.transport.PeerAddress;
import org.jspecify.annotations.Nullable;

/** The settings of the builder, and their conversion for the protocols. */
record NodeConfig(
        String cluster,
        PeerAddress listen,
        List<PeerAddress> seeds,
        Duration interval,
        Duration longestInterval,
        Duration firstReconnect,
        Duration longestReconnect,
        NodeTimers timers,
        NodeLimits limits,
        @Nullable Duration retireAfter,
        Joining joining) {

    /** How many parts of answers may be sent to a peer before it acknowledges some. */
    static final int WINDOW = 16;

    /** How many parts a peer acknowledges at once; less than the window, because fewer parts may remain unacknowledged indefinitely. */
    static final int ACKNOWLEDGED_AT_ONCE = 4;

    /**
     * Longer durations are reduced to this one, so that the sums and multiples computed by the protocols fit into a long of nanoseconds.
     */
    private static final Duration LONGEST = Duration.ofDays(365);

    private static final Duration LONGEST_PROBE = Duration.ofDays(1);

    /** The shortest suspicion timeout, in probes. */
    private static final int SUSPICION = 3;

    NodeConfig {
        NodeTimers.positive("interval", interval);
        NodeTimers.positive("reconnect", firstReconnect);
        if (longestInterval.compareTo(interval) < 0 || longestReconnect.compareTo(firstReconnect) < 0) {
            throw new IllegalArgumentException(
                    "the longest wait must not be shorter than the first: intervals " + interval + " to "
                            + longestInterval + ", reconnects " + firstReconnect + " to " + longestReconnect);
        }
        seeds = List.copyOf(seeds);
        interval = atMost(LONGEST, interval);
        longestInterval = atMost(LONGEST, longestInterval);
        firstReconnect = atMost(LONGEST, firstReconnect);
        longestReconnect = atMost(LONGEST, longestReconnect);
        retireAfter = retireAfter == null ? null : atMost(LONGEST, retireAfter);
        timers = new NodeTimers(
                atMost(LONGEST, timers.connect()),
                atMost(LONGEST, timers.handshake()),
                atMost(LONGEST, timers.ping()),
                atMost(LONGEST.plusDays(1), timers.silence()), // longer than the longest ping
                atMost(LONGEST, timers.write()),
                atMost(LONGEST, timers.close()),
                atMost(LONGEST, timers.quarantine()),
                atMost(LONGEST_PROBE, timers.probe()),
                atMost(LONGEST, timers.forget()));
    }

    private static Duration atMost(Duration most, Duration duration) {
        return duration.compareTo(most) < 0 ? duration : most;
    }

    Liveness.Patience patience() {
        return new Liveness.Patience(
                timers.handshake().toNanos(),
                timers.ping().toNanos(),
                timers.silence().toNanos());
    }

    Seeds.Backoff seedPace() {
        return new Seeds.Backoff(firstReconnect.toNanos(), longestReconnect.toNanos());
    }

    ProbeTiming membershipPace() {
        long probe = timers.probe().toNanos();
        return new ProbeTiming(probe, probe * 2 / 5, SUSPICION, timers.forget().toNanos());
    }

    Absences absences() {
        long probe = timers.probe().toNanos();
        return retireAfter == null
                ? new Absences(0, probe, 0)
                : new Absences(retireAfter.toNanos(), probe, limits.members());
    }

    AntiEntropy.DigestTiming antiEntropyPace() {
        return new AntiEntropy.DigestTiming(
                interval.toNanos(), longestInterval.toNanos(), timers.silence().toNanos());
    }

    Outbox.Capacity outboxCapacity() {
        return new Outbox.Capacity(limits.queuedPushes(), limits.queuedBytes(), limits.queuedAnswers(), WINDOW);
    }
}
