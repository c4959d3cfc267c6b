// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.crdt4j.net.reason.RejectReason;

/**
 * Lets a test decide when a live node reaches a timeout. The timeout is longer than any test runs, so the test can first arrange everything at
 * any speed, and then skips the time.
 */
final class SkippingClock {
    /** The length of the timeout under test. */
    static final Duration LIMIT = Duration.ofHours(1);

    private static final Duration NEVER = Duration.ofDays(365);

    /* A node that is later than its probe interval takes itself for paused, and extends the deadlines of its peers. */
    private static final NodeTimers UNREACHED = LiveNodes.PATIENT
            .withHandshake(NEVER)
            .withWrite(NEVER)
            .withSilence(NEVER, NEVER.plusDays(1))
            .withProbe(NEVER, NEVER);

    private final AtomicLong skipped = new AtomicLong();

    /** Gives a node this clock, and only the timeouts that the function sets. */
    GossipNode.Builder drive(GossipNode.Builder node, UnaryOperator<NodeTimers> timeouts) {
        return node.timers(timeouts.apply(UNREACHED)).nanoTime(() -> System.nanoTime() + skipped.get());
    }

    /** Moves the clock ahead. The node notices it with its next round of gossip, so it needs a peer. */
    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    /** Skips the limit until the node has given up a number of connections for a reason. It may only now have started to wait for them. */
    void skipUntil(GossipNode node, RejectReason reason, int times) throws InterruptedException {
        long end = System.nanoTime() + LiveNodes.TIMEOUT.toNanos();
        while (node.stats().rejects(reason) < times) {
            assertTrue(System.nanoTime() - end < 0, () -> reason + " is missing in " + node.stats());
            skip(LIMIT);
            node.awaitPeers(Integer.MAX_VALUE, Duration.ofMillis(50));
        }
    }
}
