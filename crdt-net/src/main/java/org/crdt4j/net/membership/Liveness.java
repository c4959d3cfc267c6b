// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

/**
 * Detects whether the other end of a connection is still there. A closed socket is only a hint: a peer whose machine lost power closes
 * nothing, and neither does a cut cable. So this class measures the silence, requests a ping, and finally declares the peer silent.
 *
 * <p>Not thread-safe. Times are in nanoseconds of any monotonic clock.
 */
public final class Liveness {

    /**
     * The timeouts of a connection.
     *
     * @param handshake how long the handshake may take
     * @param ping the silence after which to ping
     * @param silence the silence after which to close the connection
     */
    public record Patience(long handshake, long ping, long silence) {

        /** Checks that a peer has time to answer a ping. */
        public Patience {
            if (handshake <= 0 || ping <= 0 || silence <= ping) {
                throw new IllegalArgumentException("a peer must have time to answer: handshake " + handshake
                        + " ns, ping after " + ping + " ns, silence " + silence + " ns");
            }
        }
    }

    /** The next action for a connection. */
    public enum Due {
        /** Nothing before {@link #deadline}. */
        NOTHING,
        /** Send a ping. */
        PING,
        /** Close: the handshake takes too long. */
        LATE_HANDSHAKE,
        /** Close: the peer is silent. */
        SILENT
    }

    /** With more links than this, pings are sent later in proportion, because other messages end most silences before. */
    private static final int FEW_LINKS = 8;

    private final Patience patience;
    private final long courtesy;
    private long born;
    private boolean established;
    private long lastHeard;
    private long lastPing;
    private boolean inHand;

    /**
     * Starts to monitor a new connection. Both ends notice the same silence; to avoid two pings, one end waits a little longer than the
     * other.
     *
     * @param patience the timeouts
     * @param first whether this end pings first
     * @param now the time
     */
    public Liveness(Patience patience, boolean first, long now) {
        this.patience = patience;
        courtesy = first ? 0 : Math.min(patience.ping() / 4, (patience.silence() - patience.ping()) / 4);
        born = now;
        lastHeard = now;
        lastPing = now;
    }

    /**
     * Notes that the handshake is complete.
     *
     * @param now the time
     */
    public void established(long now) {
        established = true;
        heard(now);
        lastPing = now;
    }

    /**
     * Notes that a message or a part of one arrived. This does not extend the time for the handshake.
     *
     * @param now the time
     */
    public void heard(long now) {
        lastHeard = now;
        inHand = false;
    }

    /**
     * Notes that a message is being processed. Until {@link #heard} is called again the peer does not count as silent, because its further
     * messages are not read meanwhile.
     */
    public void takingMessage() {
        inHand = true;
    }

    /**
     * Extends the deadlines after this node has stalled, because messages that arrived in the meantime have not been read yet.
     *
     * @param late how long it stalled
     */
    public void postpone(long late) {
        born += late;
        lastHeard += late;
    }

    /**
     * Makes the peer count as silent unless a message arrives before the next {@linkplain #check check}.
     *
     * @param now the time
     */
    public void giveUp(long now) {
        lastHeard = now - patience.silence();
    }

    /**
     * Returns the age of the connection.
     *
     * @param now the time
     * @return the time since it was opened
     */
    public long age(long now) {
        return now - born;
    }

    /** Returns when the last message of the peer arrived. */
    public long lastHeard() {
        return lastHeard;
    }

    /**
     * Returns the action that is due now. A returned ping counts as sent.
     *
     * @param links how many links the node has
     * @param now the time
     */
    public Due check(int links, long now) {
        if (!established) {
            return now - born >= patience.handshake() ? Due.LATE_HANDSHAKE : Due.NOTHING;
        }
        if (inHand) {
            lastHeard = now;
        }
        if (now - lastHeard >= patience.silence()) {
            return Due.SILENT;
        }
        if (now >= nextPing(links)) {
            lastPing = now;
            return Due.PING;
        }
        return Due.NOTHING;
    }

    /**
     * Returns when the next {@linkplain #check check} is due, unless a message arrives before.
     *
     * @param links how many links the node has
     */
    public long deadline(int links) {
        return established ? Math.min(lastHeard + patience.silence(), nextPing(links)) : born + patience.handshake();
    }

    private long nextPing(int links) {
        long ping = patience.ping();
        long inProportion = links <= FEW_LINKS ? ping : ping / FEW_LINKS * links;
        // The rest of the silence is left for the answer, which may have to be retransmitted.
        return Math.max(lastHeard, lastPing)
                + courtesy
                + Math.max(ping, Math.min(inProportion, patience.silence() / 5 * 3));
    }
}
