// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what needs a node: readiness, the order of a shutdown, and the expiry that a node drives. */
final class RecipesOnNodesTest {

    private static final Duration WAIT = Duration.ofMinutes(2);
    private static final Duration LEASE = Duration.ofSeconds(40);

    private final Nodes nodes = new Nodes();

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    @Test
    void newPod_servesNoFlagBeforeItHasTheData_andKeepsTheOperatorsValue() throws InterruptedException {
        GossipNode old = nodes.start(nodes.builder("old"));
        assertTrue(old.awaitData(WAIT));
        FeatureFlags atOld = new FeatureFlags(old.replica(), old::hasData);
        atOld.set("new-checkout", "false");
        nodes.network.lose(1);
        GossipNode fresh = nodes.start(nodes.builder("new"));
        FeatureFlags atFresh = new FeatureFlags(fresh.replica(), fresh::hasData);

        assertThrows(IllegalStateException.class, () -> atFresh.isEnabled("new-checkout", true));
        assertThrows(IllegalStateException.class, () -> atFresh.get("theme", "dark"));
        assertThrows(IllegalStateException.class, () -> atFresh.set("new-checkout", "true"));

        nodes.network.lose(0);
        assertTrue(fresh.awaitData(WAIT));
        assertFalse(atFresh.isEnabled("new-checkout", true));
        assertEquals("dark", atFresh.get("theme", "dark"));
        assertEquals(
                Map.of("new-checkout", "false"), fresh.replica().map("flags").snapshot());

        nodes.network.cutOff(fresh.address());
        assertFalse(atFresh.isEnabled("new-checkout", true), "a read needs no peer");
    }

    @Test
    void podWithoutTheData_doesNotStart_andClosesItsNode() {
        nodes.start(nodes.builder("old"));
        nodes.network.lose(1);
        GossipNode fresh = nodes.start(nodes.builder("new"));
        assertThrows(IllegalStateException.class, () -> new Pod(fresh, Duration.ofMillis(1)));
        assertTrue(fresh.isClosed());
    }

    @Test
    void podThatReachesNoOther_printsItsUnconfirmedChanges() throws InterruptedException {
        GossipNode node = nodes.start(nodes.builder("alone"));
        Pod pod = new Pod(node, WAIT);
        new FeatureFlags(node.replica(), node::hasData).set("new-checkout", "true");

        PrintStream console = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            pod.close();
        } finally {
            System.setErr(console);
        }

        assertTrue(printed.toString(UTF_8).contains("No other pod has confirmed 1 changes"), printed.toString(UTF_8));
    }

    @Test
    void shutdown_takesUsersAndInstancesAwayBeforeTheLeaseEnds() throws InterruptedException {
        Replica staying = nodes.start(nodes.builder("staying")).replica();
        GossipNode node = nodes.start(nodes.builder("leaving"));
        Presence presence = new Presence(staying, LEASE);
        ServiceRegistry registry = new ServiceRegistry(staying, nodes.clock, "chat", LEASE);
        try (CapturedLog log = new CapturedLog(Pod.class.getName())) {
            try (Pod pod = new Pod(node, WAIT)) {
                pod.manage(new Presence(node.replica(), LEASE)).connected("ann", "tab");
                pod.manage(new ServiceRegistry(node.replica(), nodes.clock, "chat", LEASE))
                        .register("a", "host:1");
                pod.manage(() -> {
                    throw new IOException("the socket is gone");
                });
                nodes.awaitAllChanges();
                assertTrue(presence.isOnline("ann"));
                assertEquals(Map.of("a", "host:1"), registry.instances());
            }
            assertEquals(1, log.with("could not be closed").size());
        }
        assertFalse(presence.isOnline("ann"));
        assertEquals(Map.of(), registry.instances());
    }

    @Test
    void silentPod_losesItsUsersAfterTheLease_andGetsThemBack() throws InterruptedException {
        Replica observer = nodes.start(nodes.builder("observer")).replica();
        GossipNode node = nodes.start(nodes.builder("silent"));
        List<String> heard = new CopyOnWriteArrayList<>();
        new PresenceWatcher(observer, (user, isOnline) -> heard.add(user + " " + isOnline));
        Presence presence = new Presence(node.replica(), LEASE);
        presence.connected("ann", "tab");
        Await.until("the join", () -> !heard.isEmpty());

        nodes.pass(LEASE.plusSeconds(3));
        Await.until("the leave", () -> heard.size() > 1);
        presence.heartbeat();
        Await.until("the second join", () -> heard.size() > 2);
        assertEquals(List.of("ann true", "ann false", "ann true"), heard);
    }

    @Test
    void timer_goesOnAfterAnException() throws InterruptedException {
        AtomicInteger calls = new AtomicInteger();
        try (CapturedLog log = new CapturedLog(Pod.class.getName());
                Pod pod = new Pod(nodes.start(nodes.builder("alone")), WAIT)) {
            pod.every(Duration.ofMillis(1), () -> {
                if (calls.incrementAndGet() == 1) {
                    throw new IllegalStateException("the first call fails");
                }
            });
            Await.until("another call", () -> calls.get() > 1);
            assertEquals(1, log.with("will run again").size());
        }
    }

    @Test
    void timer_goesOnAfterALackOfHeap_thatAlsoHitsTheLog() throws InterruptedException {
        AtomicInteger calls = new AtomicInteger();
        Logger log = Logger.getLogger(Pod.class.getName());
        log.setFilter(line -> {
            throw new OutOfMemoryError("no heap for the log");
        });
        try (CapturedLog enabled = new CapturedLog(log.getName());
                Pod pod = new Pod(nodes.start(nodes.builder("alone")), WAIT)) {
            pod.every(Duration.ofMillis(1), () -> {
                if (calls.incrementAndGet() <= 3) {
                    throw new OutOfMemoryError("no heap for the task");
                }
            });
            Await.until("a call after the failures", () -> calls.get() > 3);
            assertEquals(List.of(), enabled.with("will run again"));
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void timer_refusesAnEmptyInterval_andEndsWithItsPod() throws InterruptedException {
        CompletableFuture<Thread> timer = new CompletableFuture<>();
        try (Pod pod = new Pod(nodes.start(nodes.builder("alone")), WAIT)) {
            assertThrows(IllegalArgumentException.class, () -> pod.every(Duration.ZERO, () -> {}));
            pod.every(Duration.ofMillis(1), () -> timer.complete(Thread.currentThread()));
            Await.until("the first call", timer::isDone);
        }
        Await.until("the end of the thread", () -> !timer.join().isAlive());
    }
}
