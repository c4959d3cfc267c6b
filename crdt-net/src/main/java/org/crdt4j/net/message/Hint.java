// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

/**
 * A message without content that a peer may ignore. It travels as a {@link LinkMessage.Pong} with a fixed token, which every release accepts
 * as a sign of life, so it needs no capability.
 */
public enum Hint {
    /** The bytes of the receiver are arriving, but so slowly that its pings wait behind them. */
    READING(0x6372_6474_346A_0101L),

    /** The sender has enough other links. The receiver closes this one if it has enough too. */
    SPARE(0x6372_6474_346A_0102L);

    private final long token;

    Hint(long token) {
        this.token = token;
    }

    /** Returns the message that carries this hint. */
    public LinkMessage message() {
        return new LinkMessage.Pong(token);
    }

    /** Returns whether a message carries this hint. */
    public boolean isIn(LinkMessage message) {
        return message instanceof LinkMessage.Pong pong && pong.token() == token;
    }
}
