// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An application that is shut down by interrupts loses none of its changes. */
@Timeout(240)
@SuppressWarnings("try") // the test is about closing a node
class InterruptedCloseTest {

    private static final Duration SOON = Duration.ofSeconds(90);

    @Test
    void nodeThatIsClosedByAnInterruptedThread_sendsWhatIsQueued() throws Exception {
        try (Replica a = Replica.builder("a").open();
                Replica b = Replica.builder("b").open();
                GossipNode first = LiveNodes.patient(a).start();
                GossipNode second =
                        LiveNodes.patient(b).seeds(first.address().toString()).start()) {
            assertTrue(second.awaitPeers(1, SOON));
            for (int number = 0; number < 300; number++) {
                a.register("page " + number).assign("x".repeat(20_000) + number);
            }
            Thread.currentThread().interrupt();
            first.close();
            assertTrue(Thread.interrupted(), "the interruption is left to the application");
            assertTrue(b.await(a.version(), SOON));
        } finally {
            Thread.interrupted();
        }
    }
}
