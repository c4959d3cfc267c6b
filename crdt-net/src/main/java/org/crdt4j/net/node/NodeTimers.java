// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;

/**
 * The timeouts of a node.
 *
 * @param connect how long to wait for a connection when dialing
 * @param handshake how long the handshake of a new connection may take
 * @param ping the silence after which a peer is pinged
 * @param silence the silence after which a link is closed; longer than {@code ping}
 * @param write how long a peer may accept no bytes before its link is closed
 * @param close the longest time that {@link GossipNode#close()} and {@link GossipNode#leave()} take to hand changes over and to say farewell
 * @param quarantine how long a peer that has sent damaged bytes is refused
 * @param probe the interval between two probes of members; a member has two fifths of it to answer
 * @param forget how long a member that is dead or has left is remembered; at least {@code probe}
 */
public record NodeTimers(
        Duration connect,
        Duration handshake,
        Duration ping,
        Duration silence,
        Duration write,
        Duration close,
        Duration quarantine,
        Duration probe,
        Duration forget) {

    /** Checks that each is positive, and that a peer has time to answer a ping. */
    public NodeTimers {
        positive("connect", connect);
        positive("handshake", handshake);
        positive("ping", ping);
        positive("silence", silence);
        positive("write", write);
        positive("close", close);
        positive("quarantine", quarantine);
        positive("probe", probe);
        if (forget.compareTo(probe) < 0) {
            throw new IllegalArgumentException("forget, " + forget + ", must not be shorter than probe, " + probe);
        }
        if (silence.compareTo(ping) <= 0) {
            throw new IllegalArgumentException("silence, " + silence + ", must be longer than ping, " + ping);
        }
    }

    /**
     * Returns the default timers: connect 3 s, handshake 5 s, ping 3 s, silence 10 s, write 10 s, close 20 s, quarantine 30 s, probe 500 ms,
     * forget 1 h.
     */
    public static NodeTimers standard() {
        return new NodeTimers(
                Duration.ofSeconds(3),
                Duration.ofSeconds(5),
                Duration.ofSeconds(3),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                Duration.ofSeconds(20),
                Duration.ofSeconds(30),
                Duration.ofMillis(500),
                Duration.ofHours(1));
    }

    /**
     * Returns a copy with another timeout for the handshake.
     *
     * @param newHandshake how long the handshake may take
     */
    public NodeTimers withHandshake(Duration newHandshake) {
        return new NodeTimers(connect, newHandshake, ping, silence, write, close, quarantine, probe, forget);
    }

    /**
     * Returns a copy with other timeouts for silent peers.
     *
     * @param newPing the silence after which a peer is pinged
     * @param newSilence the silence after which its link is closed
     */
    public NodeTimers withSilence(Duration newPing, Duration newSilence) {
        return new NodeTimers(connect, handshake, newPing, newSilence, write, close, quarantine, probe, forget);
    }

    /**
     * Returns a copy with another timeout for peers that accept no bytes.
     *
     * @param newWrite how long a peer may accept none
     */
    public NodeTimers withWrite(Duration newWrite) {
        return new NodeTimers(connect, handshake, ping, silence, newWrite, close, quarantine, probe, forget);
    }

    /**
     * Returns a copy with another limit for stopping. It should be shorter than the time after which the process is killed.
     *
     * @param newClose the longest time that a node takes to hand its changes over and to say farewell
     */
    public NodeTimers withClose(Duration newClose) {
        return new NodeTimers(connect, handshake, ping, silence, write, newClose, quarantine, probe, forget);
    }

    /**
     * Returns a copy with another quarantine.
     *
     * @param newQuarantine how long a peer that has sent damaged bytes is refused
     */
    public NodeTimers withQuarantine(Duration newQuarantine) {
        return new NodeTimers(connect, handshake, ping, silence, write, close, newQuarantine, probe, forget);
    }

    /**
     * Returns a copy with other times for members.
     *
     * @param newProbe the interval between two probes of members
     * @param newForget how long a member that is dead or has left is remembered
     */
    public NodeTimers withProbe(Duration newProbe, Duration newForget) {
        return new NodeTimers(connect, handshake, ping, silence, write, close, quarantine, newProbe, newForget);
    }

    static void positive(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(name + " must be longer than zero: " + duration);
        }
    }
}
