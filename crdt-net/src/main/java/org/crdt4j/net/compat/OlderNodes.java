// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.compat;

import java.util.Map;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkCapability;
import org.crdt4j.net.message.LinkMessage;

/**
 * Exchanges capabilities with nodes of 0.1.0 and 0.2.0, which close the link at {@link LinkMessage.Capabilities}.
 *
 * <p>Their greeting has no room for another field, so a later node is recognised by the upper half of its nonce. 0.2.0 announces its only
 * capability by a pong that answers no ping, which 0.1.0 ignores.
 */
public final class OlderNodes {
    private static final long UPPER_HALF = 0xFFFF_FFFF_0000_0000L;
    private static final long READS_CAPABILITIES = 0x6372_6474_0000_0000L;
    private static final LinkMessage READS_PACKED_PUSHES = new LinkMessage.Pong(0x6372_6474_346A_0018L);

    private OlderNodes() {}

    /** Returns a nonce that tells peers that this node is not an older one. */
    public static long nonce(long random) {
        return READS_CAPABILITIES | (random & ~UPPER_HALF);
    }

    /** Returns the capabilities of this node in the form that a peer reads. */
    public static LinkMessage toPeer(LinkMessage.Capabilities capabilities, Identity peer) {
        return isOlder(peer) ? READS_PACKED_PUSHES : capabilities;
    }

    /** Whether a peer is of 0.1.0 or 0.2.0. */
    public static boolean isOlder(Identity peer) {
        return (peer.nonce() & UPPER_HALF) != READS_CAPABILITIES;
    }

    /** Translates the announcement of 0.2.0, and returns any other message as it is. */
    public static LinkMessage fromPeer(LinkMessage message) {
        return READS_PACKED_PUSHES.equals(message)
                ? new LinkMessage.Capabilities(Map.of(LinkCapability.PACKED_PUSHES, new byte[0]))
                : message;
    }
}
