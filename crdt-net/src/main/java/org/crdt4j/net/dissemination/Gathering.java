// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

/**
 * Decides when the writer of a link pauses, so that the pushes of a steady stream share one system call, one frame and one wake-up of each
 * thread. Pushes do not wake a writer that pauses. Any other message does, and the waiting pushes are written with it. Not thread-safe.
 *
 * <p>A stream may also come from an application that waits for its peer before it writes again. A pause then gathers little and only delays
 * the application. So after each such pause, twice as many pushes as before are written without one.
 */
public final class Gathering {
    /** The length of a pause, and so the longest time for which a push is held back. */
    static final long PAUSE_NANOS = 1_000_000;

    /** Pushes that are closer together than this belong to one stream. */
    static final long GAP_NANOS = PAUSE_NANOS / 2;

    /** The writer pauses once a stream has so many pushes. */
    static final int STREAM = 4;

    /** A pause that has gathered so many pushes was useful, even if the stream has ended during it. */
    static final int MANY = 16;

    /** The most pushes that are written without a pause because earlier pauses were useless. */
    static final int MAX_BACKOFF = 1024;

    private boolean isPausing;
    private long pauseEnd;
    private long pushedAt;

    /* The pushes of the present pause, or else those of the present stream. */
    private int pushes;

    private int backoff;
    private int backoffLeft;

    Gathering() {}

    /** Notes that a fresh delta was queued. */
    void pushed(long now) {
        boolean beginsStream = !isPausing && now - pushedAt >= GAP_NANOS;
        pushes = beginsStream ? 1 : Math.min(MANY, pushes + 1);
        pushedAt = now;
        backoffLeft = Math.max(0, backoffLeft - 1);
    }

    /** Returns whether the writer will look for pushes without being woken. */
    boolean holdsPushes() {
        return isPausing && pauseEnd != Long.MIN_VALUE;
    }

    /** Ends the present pause early. The caller has to wake the writer. */
    void endPause() {
        pauseEnd = Long.MIN_VALUE;
    }

    /**
     * Returns when the writer has to look for pushes again, unless it is woken earlier. The writer asks each time it has taken all that was
     * waiting.
     *
     * @param now the time
     * @return the end of its pause, or {@link Long#MAX_VALUE} if the next push wakes it
     */
    public long nextPoll(long now) {
        if (isPausing && now < pauseEnd) {
            return pauseEnd;
        }
        boolean streamGoesOn = now - pushedAt < GAP_NANOS;
        if (isPausing) {
            boolean wasUseful = streamGoesOn || pushes >= MANY;
            backoff = wasUseful ? 0 : Math.min(MAX_BACKOFF, Math.max(STREAM, 2 * backoff));
            backoffLeft = backoff;
            isPausing = streamGoesOn;
        } else {
            isPausing = streamGoesOn && pushes >= STREAM && backoffLeft == 0;
        }
        if (!isPausing) {
            return Long.MAX_VALUE;
        }
        pushes = 0;
        pauseEnd = now + PAUSE_NANOS;
        return pauseEnd;
    }
}
