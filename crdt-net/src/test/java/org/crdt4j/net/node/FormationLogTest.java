// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.SecretTransport;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a running node logs when its settings or its network keep a cluster from forming. All addresses are in memory. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FormationLogTest {
    private static final Map<String, List<String>> NAMES = Map.of(
            "debian", List.of("127.0.1.1"),
            "localhost", List.of("127.0.0.1"),
            "near", List.of("203.0.113.1"),
            "far", List.of("203.0.113.2"),
            "dual", List.of("203.0.113.1", "2001:db8:0:0:0:0:0:1"));

    private final Network network = new Network();

    /** Resolves names as TCP does, and has no route for IPv6. */
    private static final class Network implements Transport {
        final Transport wires = new InMemoryNetwork(new Random(1)).transport();
        final CountDownLatch dials = new CountDownLatch(3);

        @Override
        public List<PeerAddress> lookUp(PeerAddress address) {
            return NAMES.containsKey(address.host())
                    ? NAMES.get(address.host()).stream()
                            .map(host -> new PeerAddress(address.host() + "/" + host, address.port()))
                            .toList()
                    : List.of(address);
        }

        @Override
        public Endpoint bind(PeerAddress address) throws IOException {
            return wires.bind(address);
        }

        @Override
        public Connection connect(PeerAddress address, Duration timeout) throws IOException {
            dials.countDown();
            String host = lookUp(address).get(0).hostToDial();
            if (host.contains(":")) {
                throw new SocketException("Network is unreachable");
            }
            return wires.connect(new PeerAddress(host, address.port()), timeout);
        }

        @Override
        public void check(PeerAddress address) {}
    }

    private GossipNode.Builder node(String host, int port) {
        return GossipNode.builder(Replica.builder("shop").open())
                .transport(network)
                .listen(host, port)
                .timers(LiveNodes.PATIENT)
                .reconnect(Duration.ofMillis(1), Duration.ofMillis(2));
    }

    @ParameterizedTest
    @CsvSource({
        "debian, 7400, , 127.0.0.1:7500, 127.0.1.1 in its own /etc/hosts",
        "127.0.1.1, 7400, , 127.0.0.1:7500, 127.0.1.1 in its own /etc/hosts",
        "127.0.0.1, 0, , 203.0.113.2:7400, a node at 203.0.113.2:7400",
        "localhost, 7400, , far:7400, a node at far/203.0.113.2:7400",
        "127.0.0.1, 0, 203.0.113.1, 127.0.0.1:7500, It advertises 203.0.113.1:7400",
        "127.0.0.1, 0, , localhost:7500, ",
        "localhost, 7400, , [::1]:1, ",
        "127.0.0.2, 7400, , 0.0.0.0:1, ",
        "127.0.0.1, 7401, 203.0.113.1, far:7400, ",
        "near, 7400, , far:7400, ",
        "0.0.0.0, 7400, , far:7400, ",
    })
    void loopback_isWarnedOfOnce_ifOtherMachinesAreMeantToConnect(
            String host, int port, String advertised, String seed, String evidence) throws InterruptedException {
        GossipNode.Builder builder = node(host, port).seeds(seed);
        try (CapturedLog log = new CapturedLog();
                GossipNode node = (advertised == null ? builder : builder.advertise(advertised, 7400)).start()) {
            assertTrue(network.dials.await(2, TimeUnit.MINUTES));
            List<String> lines = log.with("shop: listens on " + node.address(), "loopback", "0.0.0.0");
            assertEquals(evidence == null ? 0 : 1, lines.size(), log::toString);
            assertTrue(evidence == null || lines.get(0).contains(evidence), log::toString);
        }
    }

    private void assertWaitsWith(GossipNode.Builder builder, String... words) throws InterruptedException {
        SkippingClock clock = new SkippingClock();
        try (CapturedLog log = new CapturedLog();
                GossipNode node = clock.drive(builder, timers -> timers).start()) {
            for (int round = 0; round < 2000 && log.with(words).isEmpty(); round++) {
                assertFalse(node.awaitData(Duration.ofMillis(50)));
                clock.skip(Duration.ofMinutes(1));
            }
            assertFalse(log.with(words).isEmpty(), log::toString);
        }
    }

    @Test
    void addressOfANameThatHasNoRoute_isNamedWithItsFailure() throws InterruptedException {
        assertWaitsWith(
                node("203.0.113.1", 7400).seeds("dual:7400"),
                "shop: is not ready",
                "[dual/2001:db8:0:0:0:0:0:1]:7400 (java.net.SocketException: Network is unreachable)",
                "firewall");
    }

    @Test
    void nodeThatIsNotTheFirstSeed_saysThatItWaitsForIt() throws InterruptedException {
        assertWaitsWith(
                node("203.0.113.1", 7400).seeds("far:7400", "near:7400"),
                "no node answers at far/203.0.113.2:7400 (java.net.ConnectException",
                "only the first node in the list of seeds",
                "Start the seeds that are down, or give all nodes the same list");
    }

    @Test
    void seedWithAnotherSecret_isNamedWithThatRemedy() throws InterruptedException {
        byte[] secret = new byte[32];
        new Random(1).nextBytes(secret);
        try (GossipNode seed = node("203.0.113.2", 7400)
                .transport(new SecretTransport(KeyRing.of(secret), network))
                .start()) {
            new Random(2).nextBytes(secret);
            assertWaitsWith(
                    node("203.0.113.1", 7400)
                            .transport(new SecretTransport(KeyRing.of(secret), network))
                            .seeds("far:7400"),
                    "it waits for far/" + seed.address() + " (WRONG_SECRET)",
                    "cluster. Give this node and the seed the same secret");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, TRUNCATED, seed:7400 (TRUNCATED), nodes that are not ready",
        "true, , seed:7400, nodes that are not ready",
        "true, LATE_HANDSHAKE, seed:7400 (LATE_HANDSHAKE), is not paused",
        "true, WRONG_CLUSTER, seed:7400 (WRONG_CLUSTER), same name of the cluster",
        "true, TOO_MANY_PEERS, seed:7400 (TOO_MANY_PEERS), RejectReason explains TOO_MANY_PEERS",
        "false, WRONG_SECRET, seed:7400 (java.net.SocketException: no route), firewall",
    })
    void remedyForASeed_followsItsLatestFailure(boolean connects, RejectReason reason, String cause, String remedy) {
        List<String> lines = new ArrayList<>();
        FormationLog log = new FormationLog(lines::add, lines::add);
        PeerAddress seed = new PeerAddress("seed", 7400);
        log.dialed(seed, connects ? null : new SocketException("no route"));
        log.waitsForSilentSeeds(List.of(seed), reason == null ? Map.of() : Map.of(seed, reason), 0);
        String line = lines.get(0);
        assertTrue(line.contains("it waits for " + cause + ". ") && line.contains(remedy), line);
        assertEquals(!connects, line.contains("firewall"), line);
    }

    @Test
    void nodeThatOnlyJoins_namesThatSetting() throws InterruptedException {
        assertWaitsWith(
                node("203.0.113.1", 7400).seeds("far:7400").joinOnly(), "shop: is not ready", "joinOnly() forbids");
    }
}
