// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Listeners that block or throw errors hold up neither the network nor writers. */
@Timeout(600)
@SuppressWarnings("try") // the test is about closing a node
class ListenerThreadTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);

    private void block() {
        entered.countDown();
        try {
            assertTrue(release.await(SOON.toSeconds(), TimeUnit.SECONDS));
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void listenerThatDoesNotReturn_stopsNeitherReceivingNorSending() throws Exception {
        try (Replica a = Replica.builder("a").open();
                Replica b = Replica.builder("b").open();
                GossipNode first = LiveNodes.patient(a).start();
                GossipNode second =
                        LiveNodes.patient(b).seeds(first.address().toString()).start()) {
            assertTrue(second.awaitPeers(1, SOON));
            List<Object> told = Collections.synchronizedList(new ArrayList<>());
            b.<Integer>set("tags").onChange(change -> {
                block();
                told.addAll(change.change().added());
            });
            a.set("tags").add(1);
            assertTrue(entered.await(SOON.toSeconds(), TimeUnit.SECONDS));
            a.set("tags").add(2);
            assertTrue(b.await(a.version(), SOON), "b receives");
            b.set("tags").add(3);
            b.set("others").add(4);
            assertTrue(a.await(b.version(), SOON), "b sends");
            assertEquals(List.of(), told);
            release.countDown();
            while (told.size() < 3) {
                Thread.onSpinWait();
            }
            assertEquals(List.of(1, 2, 3), told);
        } finally {
            release.countDown();
        }
    }

    @Test
    void nodeListenerThatDoesNotReturn_doesNotStopTheNode() throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        NodeListener slow = new NodeListener() {
            @Override
            public void linked(ReplicaId peer, String name) {
                block();
                events.add("linked " + name);
                throw new AssertionError("on purpose");
            }

            @Override
            public void unlinked(ReplicaId peer, String name) {
                events.add("unlinked " + name);
            }
        };
        try (Replica a = Replica.builder("a").open();
                Replica b = Replica.builder("b").open();
                GossipNode first = LiveNodes.patient(a).listener(slow).start()) {
            try (GossipNode second =
                    LiveNodes.patient(b).seeds(first.address().toString()).start()) {
                assertTrue(entered.await(SOON.toSeconds(), TimeUnit.SECONDS));
                assertTrue(second.awaitPeers(1, SOON));
                a.set("tags").add(1);
                assertTrue(b.await(a.version(), SOON));
            }
            release.countDown();
            first.close();
            assertEquals(List.of("linked b", "unlinked b"), events, "all is told when close() returns");
        } finally {
            release.countDown();
        }
    }

    @Test
    void listenerThatClosesItsNode_isNotWaitedFor() throws Exception {
        try (Replica a = Replica.builder("a").open();
                Replica b = Replica.builder("b").open();
                GossipNode first = LiveNodes.patient(a).start();
                GossipNode second =
                        LiveNodes.patient(b).seeds(first.address().toString()).start()) {
            CountDownLatch closed = new CountDownLatch(1);
            b.set("tags").onChange(change -> {
                second.close();
                closed.countDown();
            });
            a.set("tags").add(1);
            assertTrue(closed.await(SOON.toSeconds(), TimeUnit.SECONDS));
        }
    }
}
