// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.compat;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.replica.ReadToken;
import org.jspecify.annotations.Nullable;

/**
 * Gets the answers of a {@link LinkMessage.Receipt} from a node of 0.5.0 or earlier, which only sends digests. Such a node sends a digest
 * when it is asked for a change that it does not know. A ping precedes that request, so a digest that follows the pong was made after the
 * question. Not thread-safe.
 */
public final class DigestReceipts {
    private static final long UNKNOWN_CHANGE = 1;

    /** Sets these pings apart from those of the membership. */
    private static final long FIRST_TOKEN = 0x7263_0000_0000_0000L;

    private static final int MAX_OPEN = 16;

    private final NavigableMap<Long, VersionVector> open = new TreeMap<>();
    private long asked;
    private long heard;
    private long held;

    /** Starts without a question. */
    public DigestReceipts() {}

    /** Returns the messages that take the place of a question, which has no token if only a digest is needed. */
    public List<LinkMessage> ask(long question, @Nullable ReadToken token) {
        asked = question;
        if (token != null) {
            if (open.size() >= MAX_OPEN) {
                open.pollLastEntry();
            }
            open.put(question, token.upTo());
        }
        return List.of(new LinkMessage.Ping(FIRST_TOKEN + question), new LinkMessage.Graft(UNKNOWN_CHANGE));
    }

    /** Notes a pong of the peer. */
    public void answered(LinkMessage.Pong pong) {
        long question = pong.token() - FIRST_TOKEN;
        if (question > heard && question <= asked) {
            heard = question;
        }
    }

    /** Returns the latest question that has reached the peer. */
    public long heard() {
        return heard;
    }

    /** Returns the latest question whose events the peer has, now that it has shown a version. */
    public long heldAt(VersionVector version) {
        open.forEach((question, events) -> {
            if (version.covers(events)) {
                held = question;
            }
        });
        open.headMap(held, true).clear();
        return held;
    }
}
