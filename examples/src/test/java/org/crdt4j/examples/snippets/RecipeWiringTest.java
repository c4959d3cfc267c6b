// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.examples.recipes.DenyList;
import org.crdt4j.examples.recipes.FeatureFlags;
import org.crdt4j.examples.recipes.Leaderboard;
import org.crdt4j.examples.recipes.Leaderboard.Score;
import org.crdt4j.examples.recipes.Pod;
import org.crdt4j.examples.recipes.Presence;
import org.crdt4j.examples.recipes.PresenceWatcher;
import org.crdt4j.examples.recipes.RateLimit;
import org.crdt4j.examples.recipes.ServiceRegistry;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the lines with which the pages of the recipes start, use and end their classes. */
final class RecipeWiringTest {

    private static final Duration WAIT = Duration.ofMinutes(2);

    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final List<GossipNode> started = new ArrayList<>();
    private final GossipNode peer = GossipNode.builder(Replica.builder("peer").open())
            .transport(network.transport())
            .start();
    private final Replica replica = Replica.builder("chat-1").open();
    private final GossipNode node = GossipNode.builder(replica)
            .transport(network.transport())
            .seeds(peer.address().toString())
            .start();

    @AfterEach
    void closeNodes() {
        node.close();
        replica.close();
        peer.replica().close();
        peer.close();
    }

    @Test
    @Tag("slow") // the first pod waits two seconds for its other seed
    void start_withTheSameSeedsAtEachPod() throws IOException, InterruptedException {
        int[] ports = twoFreePorts();
        String[] seeds = {"127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1]};
        try (Pod first = start("chat-2", ports[0], seeds);
                Pod second = start("chat-3", ports[1], seeds)) {
            first.manage(() -> heard.add("first closed"));
            second.manage(() -> heard.add("second closed"));
            assertTrue(started.get(0).awaitPeers(1, WAIT));
            new FeatureFlags(started.get(0).replica(), () -> true).set("theme", "dark");
            FeatureFlags atSecond = new FeatureFlags(started.get(1).replica(), () -> true);
            Await.until("the flag", () -> atSecond.get("theme", "none").equals("dark"));
        }
        assertEquals(List.of("second closed", "first closed"), heard);
    }

    private static int[] twoFreePorts() throws IOException {
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket two = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new int[] {one.getLocalPort(), two.getLocalPort()};
        }
    }

    private Pod start(String name, int port, String... seeds) throws InterruptedException {
        // snippet: recipe-start
        Replica replica = Replica.builder(name).open();
        GossipNode node = GossipNode.builder(replica)
                .listen("127.0.0.1", port) // such as 7401 at the first pod, and 7402 at the second
                .seeds(seeds) // such as "127.0.0.1:7401", "127.0.0.1:7402" at every pod
                .start();
        Pod pod = new Pod(node, Duration.ofMinutes(5)); // waits for the initial sync
        Runtime.getRuntime().addShutdownHook(new Thread(pod::close));
        // end
        started.add(node);
        return pod;
    }

    @Test
    void presence() throws InterruptedException {
        try (Pod pod = new Pod(node, WAIT)) {
            // snippet: recipe-presence-use
            Duration lease = Duration.ofSeconds(15);
            Presence presence = pod.manage(new Presence(replica, lease)); // closed at the shutdown
            pod.every(lease.dividedBy(3), presence::heartbeat);
            pod.manage(new PresenceWatcher(replica, (user, isOnline) -> show(user, isOnline)));

            presence.connected("ann", "socket-17"); // when a socket opens
            presence.disconnected("ann", "socket-17"); // when it closes or fails
            // end
            Await.until("both reports", () -> heard.equals(List.of("ann true", "ann false")));
        }
    }

    @Test
    void rateLimit() {
        // snippet: recipe-rate-limit-use
        RateLimit limit = new RateLimit(replica, Clock.systemUTC(), "api", 100, Duration.ofMinutes(1));

        int status = limit.allow("203.0.113.7") ? 200 : 429; // in each request
        // end
        assertEquals(200, status);
    }

    @Test
    void registry() throws InterruptedException {
        try (Pod pod = new Pod(node, WAIT)) {
            // snippet: recipe-registry-use
            Duration lease = Duration.ofSeconds(15);
            var billing = pod.manage(new ServiceRegistry(replica, Clock.systemUTC(), "billing", lease));
            pod.every(lease.dividedBy(3), billing::heartbeat);
            billing.register("billing-0", "10.0.0.7:8080"); // when this instance takes requests

            Map<String, String> addresses = billing.instances(); // at any pod
            // end
            assertEquals(Map.of("billing-0", "10.0.0.7:8080"), addresses);
        }
    }

    @Test
    void denyList() throws InterruptedException {
        assertTrue(node.awaitData(WAIT));
        String tokenId = "token-1";
        Instant expires = Instant.now().plusSeconds(3600);
        // snippet: recipe-deny-list-use
        DenyList denyList = new DenyList(replica, Clock.systemUTC(), Duration.ofMinutes(5));

        // Report success only when another pod has the revocation too.
        node.confirm(1, Duration.ofSeconds(30), () -> denyList.revoke(tokenId, expires))
                .join();

        boolean isValid = Instant.now().isBefore(expires) && !denyList.isRevoked(tokenId);
        // end
        assertFalse(isValid);
        assertTrue(new DenyList(peer.replica(), Clock.systemUTC(), Duration.ZERO).isRevoked(tokenId));
    }

    @Test
    void featureFlags() throws InterruptedException {
        assertTrue(node.awaitData(WAIT));
        // snippet: recipe-feature-flags-use
        FeatureFlags flags = new FeatureFlags(replica, node::hasData);

        // An operator's request succeeds when another pod has the value too.
        node.confirm(1, Duration.ofSeconds(30), () -> flags.set("new-checkout", "true"))
                .join();

        boolean isNew = flags.isEnabled("new-checkout", false); // in each request
        // end
        assertTrue(isNew);
        assertTrue(new FeatureFlags(peer.replica(), peer::hasData).isEnabled("new-checkout", false));
    }

    @Test
    void leaderboard() throws InterruptedException {
        Instant timeOfEvent = Instant.now();
        try (Pod pod = new Pod(node, WAIT)) {
            // snippet: recipe-leaderboard-use
            var board = pod.manage(new Leaderboard(replica, Clock.systemUTC(), "week", 10, top -> show(top)));

            Instant until = timeOfEvent.plus(Duration.ofDays(7));
            board.add("match-81/ann", "ann", 25, until);
            board.add("match-81/ann", "ann", 25, until); // the same event again: Ann has 25 points
            // end
            Await.until("the report", () -> heard.equals(List.of("[Score[player=ann, points=25]]")));
        }
    }

    private void show(String user, boolean isOnline) {
        heard.add(user + " " + isOnline);
    }

    private void show(List<Score> top) {
        heard.add(top.toString());
    }
}
