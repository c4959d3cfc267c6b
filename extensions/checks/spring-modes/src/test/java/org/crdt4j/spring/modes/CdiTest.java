// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's recipe for Quarkus, in Weld, the reference implementation of CDI. */
@Tag("long")
final class CdiTest {

    private static volatile String peerAddress;

    @Singleton
    static class Cluster {
        private final String seed = peerAddress;

        // snippet: quarkus-beans
        @Produces
        @Singleton
        Replica replica() {
            return Replica.builder("shop").open();
        }

        @Produces
        @Singleton
        GossipNode node(Replica replica) {
            return GossipNode.builder(replica).seeds(seed).start();
        }

        void start(@Observes Startup event, GossipNode node) throws InterruptedException {
            node.awaitData(Duration.ofSeconds(30));
        }

        void stop(@Disposes GossipNode node) {
            node.leave(); // with a storage, call close() instead
            node.replica().close();
        }
        // end
    }

    @Test
    void container_endsTheNodeAndThenItsReplica() throws InterruptedException {
        try (Replica other = Replica.builder("other").open();
                GossipNode peer = GossipNode.builder(other).start()) {
            peerAddress = peer.address().toString();
            for (int start = 1; start <= 2; start++) {
                Replica replica;
                GossipNode node;
                try (SeContainer container = SeContainerInitializer.newInstance()
                        .disableDiscovery()
                        .addBeanClasses(Cluster.class)
                        .initialize()) {
                    replica = container.select(Replica.class).get();
                    Await.until(
                            "the node has started by itself",
                            () -> !peer.peers().isEmpty());
                    node = container.select(GossipNode.class).get();
                    assertTrue(node.awaitData(Duration.ofMinutes(2)));
                    replica.counter("starts").increment();
                }
                assertEquals(0, node.unconfirmedAtClose());
                assertFalse(replica.parts().isOpen());
                assertEquals(start, other.counter("starts").value());
            }
        }
    }
}
