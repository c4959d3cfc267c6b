// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import org.crdt4j.net.message.Hint;
import org.crdt4j.net.message.LinkMessage;

/**
 * Tells a slow link from a broken one. On a slow link, pings and acknowledgements wait behind the data, possibly for minutes. Only the
 * receiver sees that the bytes move, so it tells the sender with {@link Hint#READING}. On a fast link it sends nothing.
 *
 * <p>Not thread-safe, except for {@link #writes}. Times are in nanoseconds.
 */
public final class Transfer {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long NOT_YET = Long.MAX_VALUE;

    /** A write of this size takes as long as a probe at 128 kbit/s. */
    private static final int LONG_WRITE = 8 << 10;

    /** Encrypted bytes become visible one record at a time, and a record of 64 KiB takes eight probes at 128 kbit/s. */
    private static final int PROBES_BETWEEN_SIGNS = 10;

    private final long probe;
    private volatile long busyAt = NEVER;
    private long movedAt = NEVER;
    private long hintFrom = NEVER;
    private long incompleteSince = NOT_YET;
    private long pingedAt = NOT_YET;
    private long pingToken;

    /**
     * Starts to observe a link.
     *
     * @param probe the interval between two probes of members
     */
    public Transfer(long probe) {
        this.probe = probe;
    }

    /** Notes that this end begins a write. */
    public void writes(int bytes, long now) {
        if (bytes >= LONG_WRITE) {
            busyAt = now;
        }
    }

    /** Notes that this end has queued a probe. */
    public void pinged(long token, long now) {
        pingedAt = Math.min(pingedAt, now);
        pingToken = token;
    }

    /** Notes that bytes have arrived which end within a frame. Returns whether to send the hint. */
    public boolean receivedBytes(long now) {
        busyAt = now;
        incompleteSince = Math.min(incompleteSince, now);
        if (now - incompleteSince < probe / 2) {
            return false;
        }
        movedAt = now; // the hints and acknowledgements of the peer wait behind this frame
        return takeHint(now);
    }

    /** Notes that a whole frame has arrived. Returns whether to send the hint. */
    public boolean received(LinkMessage message, long now) {
        incompleteSince = NOT_YET;
        if (Hint.READING.isIn(message)) {
            busyAt = now;
            movedAt = now;
        } else if (message instanceof LinkMessage.Pong pong && pong.token() == pingToken) {
            pingedAt = NOT_YET;
        } else if (message instanceof LinkMessage.Data && pingedAt <= now - 2 * probe) {
            busyAt = now; // the pong waits behind many short frames
            return takeHint(now);
        }
        return false;
    }

    private boolean takeHint(long now) {
        if (now < hintFrom) {
            return false;
        }
        hintFrom = now + probe;
        return true;
    }

    /** Returns when a slow transfer was last seen to move; {@link Long#MIN_VALUE} if there was none. */
    public long movedAt() {
        return movedAt;
    }

    /**
     * Returns whether a transfer explains why the peer answers no probe.
     *
     * @param lastHeard when the last bytes of the peer arrived
     */
    public boolean explainsSilence(long lastHeard, long now) {
        return now < Math.min(busyAt, lastHeard) + PROBES_BETWEEN_SIGNS * probe;
    }
}
