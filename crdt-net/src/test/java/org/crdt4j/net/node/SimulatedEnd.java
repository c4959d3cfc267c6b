// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import org.crdt4j.net.message.Assembler;
import org.crdt4j.net.message.Budget;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.security.Openings;
import org.crdt4j.net.security.Sealer;
import org.jspecify.annotations.Nullable;

/** One end of a simulated connection; the counterpart of {@link ConnectionThreads}. */
final class SimulatedEnd<P extends Participant> {
    final SimulatedNode<P> node;
    final Link link;
    final FrameDecoder decoder = new FrameDecoder(Frame.GREETING_LIMIT);
    final Assembler assembler = new Assembler(1 << 20, new Budget(1 << 21));

    @Nullable
    SimulatedEnd<P> other;

    /** Encrypts outgoing frames; null if the connection is plain text. */
    @Nullable
    Sealer sealer;

    /** Decrypts incoming frames; null if the connection is plain text. */
    Openings.@Nullable Opening opening;

    /** When the last frame arrives that keeps its order. */
    long lastArrival;

    /** The bytes sent from here that have not arrived yet. */
    long underWay;

    /** When the present pause of the writer ends; {@link Long#MAX_VALUE} if there is none. */
    long nextPoll = Long.MAX_VALUE;

    boolean closed;

    /** Whether the next message stands for the capabilities of a peer that was not stopping. */
    boolean isIdentityDue;

    SimulatedEnd(SimulatedNode<P> node, Link link) {
        this.node = node;
        this.link = link;
    }
}
