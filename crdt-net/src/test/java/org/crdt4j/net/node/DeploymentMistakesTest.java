// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.KeyRing;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The usual mistakes in a deployment are harmless, or the log names their cause and remedy. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DeploymentMistakesTest {
    private final Transport network = new InMemoryNetwork(new Random(1)).transport();
    private final List<GossipNode> nodes = new ArrayList<>();
    private final CapturedLog log = new CapturedLog();

    @TempDir
    Path volumes;

    @AfterEach
    void stopAll() {
        log.close();
        nodes.forEach(DeploymentMistakesTest::stop);
    }

    private static void stop(GossipNode node) {
        node.close();
        node.replica().close();
    }

    private GossipNode.Builder node(ReplicaBuilder replica) {
        return LiveNodes.patient(replica.open())
                .transport(network)
                .reconnect(Duration.ofMillis(5), Duration.ofMillis(10));
    }

    private GossipNode ready(GossipNode.Builder builder) throws InterruptedException {
        GossipNode node = builder.start();
        nodes.add(node);
        assertTrue(node.awaitData(LiveNodes.TIMEOUT));
        return node;
    }

    /** Returns when the seed has read what the new node has announced. */
    private GossipNode join(GossipNode seed, String name, String volume) throws InterruptedException {
        GossipNode node = ready(node(Replica.builder(name).storage(DurableStorage.open(volumes.resolve(volume))))
                .seeds(seed.address().toString()));
        node.replica().counter("starts").increment();
        assertTrue(seed.replica().await(node.replica().version(), LiveNodes.TIMEOUT));
        return node;
    }

    private static void stopBeside(GossipNode seed, GossipNode node) {
        ReplicaId id = node.replica().id();
        stop(node);
        Await.until(
                "the link has ended",
                () -> seed.peers().stream().noneMatch(peer -> peer.id().equals(id)));
    }

    @Test
    void whiteSpaceAroundASeed_isIgnored() throws InterruptedException {
        ready(node(Replica.builder("eu")).listen("eu", 7400))
                .replica()
                .counter("sold")
                .increment(7);
        GossipNode listed = ready(node(Replica.builder("us")).seeds("down:7400 , eu:7400\n".split(",")));
        GossipNode asking = ready(node(Replica.builder("asia")).seedsFrom(() -> List.of(" eu:7400\r")));
        assertEquals(7, listed.replica().counter("sold").value());
        assertEquals(7, asking.replica().counter("sold").value());
    }

    @Test
    void startWithoutTheVolume_isLoggedByTheStorageAndItsPeer_butARestartIsNot() throws InterruptedException {
        GossipNode seed = ready(node(Replica.builder("eu")));
        stopBeside(seed, join(seed, "us", "mounted"));
        GossipNode restarted = join(seed, "us", "mounted");
        ReplicaId earlier = restarted.replica().id();
        stopBeside(seed, restarted);
        assertEquals(1, log.with("a new storage begins in " + volumes).size(), log::toString);
        assertEquals(List.of(), log.with("new replica ID"));

        join(seed, "us", "empty");
        assertEquals(
                1,
                log.with("a new storage begins in " + volumes.resolve("empty"), "volume")
                        .size(),
                log::toString);
        assertEquals(
                1,
                log.with("eu: us has returned with a new replica ID", "retire " + earlier)
                        .size(),
                log::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"eu", "shop"})
    void nodesThatShareAName_areNotTakenForOneThatHasLostItsVolume(String nameOfSeed) throws InterruptedException {
        GossipNode seed = ready(node(Replica.builder(nameOfSeed)));
        join(seed, "shop", "first");
        stopBeside(seed, join(seed, "shop", "second"));
        join(seed, "shop", "third");
        assertEquals(List.of(), log.with("new replica ID"));
    }

    @Test
    void closeInPlaceOfLeave_isNamedByThePeer() throws InterruptedException {
        GossipNode seed = ready(node(Replica.builder("eu")));
        GossipNode node = ready(node(Replica.builder("us")).seeds(seed.address().toString()));
        node.confirm(1, LiveNodes.TIMEOUT).join();
        stop(node);
        assertTrue(log.await("eu: us at", "was closed", "leave()"), log::toString);
    }

    @Test
    void nodeWhoseOnlySeedIsItself_saysThatItHasNoDataAndNoPeer() throws InterruptedException {
        AtomicLong skipped = new AtomicLong();
        ready(node(Replica.builder("eu"))
                .listen("localhost", 7400)
                .seeds("localhost:7400")
                .nanoTime(() -> System.nanoTime() + skipped.get()));
        assertTrue(log.await("eu: starts without data", "joinOnly()"), log::toString);
        skipped.set(TimeUnit.SECONDS.toNanos(20));
        assertTrue(log.await("eu: is ready, but has had no peer", "[localhost:7400]"), log::toString);
    }

    @Test
    void seedThatClosesEachConnection_isWarnedOf() throws IOException, InterruptedException {
        AtomicLong skipped = new AtomicLong();
        try (Transport.Endpoint balancer = network.bind(new PeerAddress("balancer", 7400))) {
            nodes.add(node(Replica.builder("eu"))
                    .seeds("balancer:7400")
                    .nanoTime(() -> System.nanoTime() + skipped.get())
                    .start());
            skipped.set(TimeUnit.SECONDS.toNanos(10));
            balancer.accept().close();
            assertTrue(
                    log.await("eu: no peer for", "balancer:7400: the connection ended", "check that the seeds"),
                    log::toString);
        }
    }

    @Test
    void secretOnOneSide_hasItsRemedyInBothLogs() throws InterruptedException {
        GossipNode seed = ready(node(Replica.builder("eu")).secret(new byte[32]));
        nodes.add(node(Replica.builder("us")).seeds(seed.address().toString()).start());
        assertTrue(log.await("eu: refused", "Give all nodes the same protection"), log::toString);
        assertTrue(log.await("us: was refused", "Give all nodes the same protection"), log::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "${CLUSTER_SECRET}, 1",
        "$(openssl rand -hex 32), 1",
        "$SHOP_CLUSTER_SECRET, 1",
        "{{ .Values.secret }}, 1",
        "$k3Vq8{zT1}pLw0(aZ)x, 0",
        "6f1c0a9be2d84437a5c1, 0"
    })
    void placeholderAsASecret_isWarnedOf_withoutItsText(String secret, int warnings) {
        KeyRing.of(secret.getBytes(StandardCharsets.UTF_8));
        assertEquals(warnings, log.with("looks like a placeholder").size(), log::toString);
        assertEquals(List.of(), log.with(secret));
    }
}
