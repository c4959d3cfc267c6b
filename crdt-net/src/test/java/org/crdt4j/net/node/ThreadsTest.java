// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** Virtual threads are not preempted, so a node must not depend on their carriers. */
final class ThreadsTest {

    @Test
    void node_runsOnPlatformThreads() {
        try (Replica replica = Replica.builder("carriers").open();
                GossipNode node = GossipNode.builder(replica).start()) {
            String prefix = "crdt4j-" + node.replica().name() + "-";
            /* the JDK lists no virtual thread here */
            assertTrue(Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().startsWith(prefix) && thread.isDaemon()));
        }
    }
}
