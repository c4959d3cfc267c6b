// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node has the data after it has caught up with one that has it, or if no process can have any. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReadinessTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /* ten times the wait of a node that founds a cluster; on a slow machine a test only proves less */
    private static final Duration A_WHILE = Duration.ofMillis(200);

    private static final String SERVICE = "service:7400";
    private static final String BALANCER = "balancer:7400";

    private final List<GossipNode> nodes = new ArrayList<>();
    private final TeardownClock teardownClock = new TeardownClock();
    private final Network network = new Network();

    /** The name of the service leads to all listed pods, and attempts to reach a silent one time out. */
    private static final class Network implements Transport {
        final Transport wires = new InMemoryNetwork(new Random(1)).transport();
        final List<PeerAddress> listed = new CopyOnWriteArrayList<>();
        final Set<String> silent = ConcurrentHashMap.newKeySet();

        /** Picks the host for the next connection to the load balancer. */
        volatile Supplier<String> balancer = () -> "none";

        @Override
        public List<PeerAddress> lookUp(PeerAddress address) throws IOException {
            if (address.host().equals("unknown")) {
                throw new UnknownHostException(address.host());
            }
            return address.toString().equals(SERVICE) ? List.copyOf(listed) : List.of(address);
        }

        @Override
        public Endpoint bind(PeerAddress address) throws IOException {
            return wires.bind(address);
        }

        @Override
        public Connection connect(PeerAddress address, Duration timeout) throws IOException {
            PeerAddress host = address.toString().equals(BALANCER)
                    ? new PeerAddress(balancer.get(), 7400)
                    : lookUp(address).get(0);
            if (silent.contains(host.host())) {
                throw new SocketTimeoutException("connect timed out");
            }
            return wires.connect(host, timeout);
        }

        @Override
        public void check(PeerAddress address) {}
    }

    @AfterEach
    void closeAll() {
        teardownClock.speedUp();
        nodes.forEach(GossipNode::close);
    }

    private GossipNode start(Replica replica, String... seeds) {
        return start(builder(replica).seeds(seeds));
    }

    private GossipNode.Builder builder(String name) {
        return builder(Replica.builder(name).open());
    }

    private GossipNode.Builder builder(Replica replica) {
        return GossipNode.builder(replica)
                .transport(network)
                .listen(replica.name(), 7400)
                .timers(LiveNodes.PATIENT)
                .nanoTime(teardownClock)
                .interval(Duration.ofMillis(10), Duration.ofMillis(50))
                .reconnect(Duration.ofMillis(5), Duration.ofMillis(10));
    }

    private GossipNode start(GossipNode.Builder builder) {
        GossipNode node = builder.start();
        nodes.add(node);
        return node;
    }

    private GossipNode start(String name, String... seeds) {
        return start(Replica.builder(name).open(), seeds);
    }

    private GossipNode pod(String name) {
        network.listed.add(new PeerAddress(name, 7400));
        return start(name, SERVICE);
    }

    private static void assertGetData(GossipNode... waiting) throws InterruptedException {
        for (GossipNode node : waiting) {
            assertTrue(node.awaitData(TIMEOUT), node.replica()::name);
        }
    }

    @Test
    void nodeWithoutSeeds_hasTheDataAtOnce() {
        assertTrue(start("a").hasData());
    }

    @Test
    @Tag("slow")
    void firstStart_needsNoManualStep() throws InterruptedException {
        assertGetData(start("a", "b:7400"), start("b", "a:7400"));
        assertGetData(start("alone", "alone:7400"));
        GossipNode[] pods = new GossipNode[10];
        for (int index = 0; index < pods.length; index++) {
            pods[index] = pod("pod" + index);
        }
        assertGetData(pods);
    }

    @Test
    void onlyTheFirstSeed_startsWithoutSeedsThatAreDown() throws InterruptedException {
        String[] seeds = {"a:7400", "b:7400", "c:7400"};
        GossipNode second = start("b", seeds);
        assertFalse(second.awaitData(A_WHILE));
        assertGetData(start("a", seeds), second);
    }

    @Test
    void emptyPeers_doNotCountWhileAPodIsSilent() throws InterruptedException {
        GossipNode old = pod("old");
        assertGetData(old);
        old.replica().counter("sold").increment(42);
        old.links().cut("one");
        old.links().cut("two");
        network.silent.add("old");
        GossipNode one = pod("one");
        GossipNode two = pod("two");
        assertTrue(one.awaitPeers(1, TIMEOUT));
        assertFalse(one.awaitData(A_WHILE));
        network.silent.clear();
        assertFalse(two.awaitData(A_WHILE), "a pod that refuses them may have data too");
        assertFalse(one.hasData());
        assertFalse(one.replica().parts().succession().hasData(), "as the server for editors asks");

        old.links().healAll();
        assertGetData(one, two);
        assertTrue(one.replica().parts().succession().hasData());
        assertEquals(42, one.replica().counter("sold").value());
        assertEquals(42, two.replica().counter("sold").value());
    }

    @Test
    @Tag("slow")
    void nodeWhoseSeedIsWaiting_waitsTooAndGetsTheDataThroughIt() throws InterruptedException {
        GossipNode middle = start("middle", "old:7400");
        GossipNode last = start("last", "middle:7400");
        last.replica().counter("early").increment();
        assertTrue(last.awaitPeers(1, TIMEOUT));
        assertFalse(last.awaitData(A_WHILE));
        assertFalse(middle.hasData());

        Replica old = Replica.builder("old").open();
        old.counter("sold").increment(42);
        start(old).links().cut("last");
        assertGetData(last);
        assertEquals(42, last.replica().counter("sold").value());
    }

    @Test
    @Tag("slow")
    void rollout_losesNothingIfOldPodsStopWhenNewOnesHaveTheData() throws InterruptedException {
        List<GossipNode> running = List.of(pod("a0"), pod("b0"));
        assertGetData(running.get(0), running.get(1));
        Replica first = running.get(0).replica();
        for (int cart = 0; cart < 2_000; cart++) {
            first.counter("cart/" + cart).increment();
        }
        assertTrue(running.get(1).replica().await(first.version(), TIMEOUT));
        for (int round = 1; round <= 3; round++) {
            List<GossipNode> next = List.of(pod("a" + round), pod("b" + round));
            for (int index = 0; index < 2; index++) {
                assertGetData(next.get(index));
                assertEquals(2_000, next.get(index).replica().names().size());
                running.get(index).close();
                network.listed.remove(running.get(index).address());
            }
            running = next;
        }
    }

    @Test
    void loadBalancerThatLeadsBack_isTriedAgainBeforeTheNodeIsReady() throws InterruptedException {
        start("old").replica().counter("sold").increment(42);
        AtomicInteger turn = new AtomicInteger();
        network.balancer = () -> turn.incrementAndGet() < SeedSurvey.ATTEMPTS ? "new" : "old";
        GossipNode node = start("new", BALANCER);
        assertGetData(node);
        assertEquals(42, node.replica().counter("sold").value());
    }

    @Test
    void onlyNodeBehindALoadBalancer_foundsTheCluster_andKeepsLooking() throws InterruptedException {
        network.balancer = () -> "first";
        GossipNode node = start("first", BALANCER);
        assertGetData(node);
        start("second");
        network.balancer = () -> "second";
        assertTrue(node.awaitPeers(1, TIMEOUT));
    }

    @Test
    void loadBalancerThatLeadsToAnEmptyNode_isTriedAgain() throws InterruptedException {
        start("old").replica().counter("sold").increment(42);
        GossipNode empty = start("empty", "down:7400");
        AtomicInteger turn = new AtomicInteger();
        network.balancer = () -> turn.incrementAndGet() < 5 ? "empty" : "old";
        assertGetData(start("new", BALANCER), empty);
        assertEquals(42, empty.replica().counter("sold").value());
    }

    @Test
    void newNodesBehindALoadBalancer_foundOneCluster() throws InterruptedException {
        AtomicInteger turn = new AtomicInteger();
        network.balancer = () -> "pod" + turn.incrementAndGet() % 3;
        GossipNode first = start("pod0", BALANCER);
        assertGetData(first, start("pod1", BALANCER), start("pod2", BALANCER));
        assertTrue(first.awaitPeers(2, TIMEOUT));
    }

    @Test
    void foundingBesideASeedThatRefusesOrHasNoAddress_isWarnedOf() throws InterruptedException {
        try (CapturedLog log = new CapturedLog()) {
            assertGetData(start("sure", "sure:7400"));
            assertGetData(start("rejected", "rejected:7400", "down:7400"));
            assertGetData(start("unsure", "unsure:7400", "unknown:7400"));
            assertTrue(log.await("unsure: bootstraps a new cluster", "unknown:7400"));
            assertTrue(log.await("rejected: bootstraps a new cluster", "down:7400", "firewall", "joinOnly()"));
            assertEquals(2, log.with("bootstraps").size(), log::toString);
        }
    }

    @Test
    void nodeThatOnlyJoins_waitsForAFounder() throws InterruptedException {
        assertFalse(start(builder("seedless").joinOnly()).hasData());
        GossipNode node = start(builder("a").seeds("a:7400", "unknown:7400").joinOnly());
        assertFalse(node.awaitData(A_WHILE));
        assertGetData(start("founder", "founder:7400", "a:7400"), node);
    }

    @Test
    void functionForSeeds_isCalledAgainAfterAFailure_andWhileTheNodeRuns() throws InterruptedException {
        start("old").replica().counter("sold").increment(42);
        AtomicReference<List<String>> registered = new AtomicReference<>(List.of("not an address"));
        try (CapturedLog log = new CapturedLog()) {
            GossipNode node = start(builder("new").seedsFrom(registered::get));
            assertTrue(log.await("new: the function for seeds has failed"));
            assertFalse(node.awaitData(A_WHILE));
            registered.set(List.of("unknown:7400", "old:7400"));
            assertGetData(node);
            assertEquals(42, node.replica().counter("sold").value());
            start("later");
            registered.set(List.of("later:7400"));
            assertTrue(node.awaitPeers(2, TIMEOUT));
        }
    }

    @Test
    void functionThatKnowsNoOtherNode_meansANewCluster() throws InterruptedException {
        try (CapturedLog log = new CapturedLog()) {
            assertGetData(start(builder("listed").seedsFrom(() -> List.of("listed:7400"))));
            assertGetData(start(builder("first").seedsFrom(List::of)));
            assertTrue(log.await("first: bootstraps a new cluster", "the function for seeds"));
        }
    }

    @Test
    void closing_doesNotWaitForALookup() {
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        GossipNode node = start(builder("a").seedsFrom(() -> {
            asked.complete(true);
            return answer.join();
        }));
        asked.join();
        assertTimeout(Duration.ofMinutes(1), node::close);
        answer.complete(List.of());
    }

    private static Replica open(InMemoryStorage storage) {
        return Replica.builder("a").storage(storage).open();
    }

    @Test
    void ownChangesInAStorage_areNoData_alsoAfterASnapshot() throws InterruptedException {
        InMemoryStorage storage = new InMemoryStorage();
        network.silent.add("other");
        for (int life = 0; life < 3; life++) {
            try (Replica replica = open(storage)) {
                GossipNode node =
                        start(builder(replica).seeds("other:7400").timers(LiveNodes.PATIENT.withClose(A_WHILE)));
                assertFalse(node.awaitData(A_WHILE), "start " + life);
                replica.counter("starts").increment();
                if (life == 1) {
                    replica.checkpoint();
                }
                node.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"founds", "joins", "imports"})
    void nodeWhoseStorageHasHadTheData_doesNotWaitForSilentSeeds(String way, @TempDir Path folder)
            throws InterruptedException {
        InMemoryStorage storage = new InMemoryStorage();
        GossipNode peer = start("peer");
        peer.replica().counter("sold").increment();
        peer.replica().exportTo(folder.resolve("export"));
        try (Replica before = open(storage)) {
            before.counter("starts").increment();
            switch (way) {
                case "founds" -> start(before).close();
                case "imports" -> before.importFrom(folder.resolve("export"));
                default -> {
                    try (GossipNode node = start(before, "peer:7400")) {
                        assertGetData(node);
                    }
                }
            }
        }
        peer.close();
        network.silent.add("other");
        assertGetData(start(
                builder(open(storage)).seeds("other:7400").joinOnly().timers(LiveNodes.PATIENT.withClose(A_WHILE))));
    }
}
