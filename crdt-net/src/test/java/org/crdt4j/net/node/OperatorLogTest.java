// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.Authority;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.crdt4j.testing.SmallValues;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log of running nodes, as an operator reads it. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OperatorLogTest {
    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();

    @TempDir
    Path directory;

    private GossipNode.Builder node(Replica replica, String... seeds) {
        return LiveNodes.patient(replica).transport(transport).seeds(seeds);
    }

    @Test
    void nodesOfDifferentClusters_bothNameBoth() throws Exception {
        Events events = new Events();
        try (CapturedLog log = new CapturedLog();
                Replica shop = Replica.builder("shop-1").open();
                Replica bank = Replica.builder("bank-1").open();
                GossipNode shopNode = node(shop).cluster("shop").start();
                GossipNode bankNode = node(bank, shopNode.address().toString())
                        .cluster("bank")
                        .listener(events)
                        .start()) {
            assertTrue(events.awaitRejectedBy(RejectReason.WRONG_CLUSTER, 1));
            assertEquals(List.of(), bankNode.peers());
            assertEquals(
                    1,
                    log.with("shop-1: refused", "it belongs to the cluster \"bank\", and this node to \"shop\"")
                            .size());
            assertEquals(
                    1,
                    log.with("bank-1: was refused", "it belongs to the cluster \"shop\", and this node to \"bank\"")
                            .size());
        }
    }

    private static UnaryOperator<GossipNode.Builder> protection(String name) throws GeneralSecurityException {
        if (name.equals("TLS")) {
            Authority authority = new Authority("cluster");
            SSLContext context = authority.context(authority.issue("eu", "us"));
            return node -> node.tls(context);
        }
        return name.equals("secret") ? node -> node.secret(new byte[32]) : node -> node;
    }

    @ParameterizedTest
    @CsvSource({
        "TLS, none, the other side does not speak TLS, the other side speaks TLS",
        "none, TLS, the other side speaks TLS, the other side does not speak TLS",
        "TLS, secret, the other side does not speak TLS, the other side speaks TLS",
        "secret, TLS, the other side speaks TLS, the other side does not speak TLS",
        "secret, none, the other side does not prove that it knows a secret, it demands another protection than this"
                + " node uses",
        "none, secret, 'the other side has a secret, and this one has none', 'this node has a secret, and the other"
                + " side has none'",
    })
    @Tag("slow")
    void nodesOfDifferentProtection_bothSaySo(String accepting, String dialing, String accepts, String dials)
            throws Exception {
        try (CapturedLog log = new CapturedLog();
                Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open();
                GossipNode first = protection(accepting)
                        .apply(LiveNodes.patient(eu).listen("127.0.0.1", 0))
                        .start();
                GossipNode second = protection(dialing)
                        .apply(LiveNodes.patient(us).seeds(first.address().toString()))
                        .start()) {
            assertTrue(log.await(accepts), log::toString);
            assertTrue(log.await(dials), log::toString);
            assertEquals(1, log.with("eu: ", accepts).size(), log::toString);
            assertEquals(1, log.with("us: ", dials).size(), log::toString);
            assertEquals(List.of(), second.peers());
        }
    }

    @Test
    void changeOfAClockThatIsAhead_isTakenAndLogged() throws Exception {
        try (CapturedLog log = new CapturedLog();
                Replica ahead = Replica.builder("ahead")
                        .time(() -> Instant.now().plus(Duration.ofHours(1)))
                        .open();
                Replica right = Replica.builder("right").open()) {
            ahead.register("price").assign(1);
            ahead.register("name").assign("x");
            ahead.counter("stock").increment(5);
            try (GossipNode one = node(ahead).start();
                    GossipNode other = node(right, one.address().toString()).start()) {
                assertTrue(other.awaitPeers(1, Duration.ofMinutes(2)));
                assertTrue(right.await(ahead.readToken(), Duration.ofMinutes(2)));
                assertEquals(
                        ahead.register("price").value(), right.register("price").value());
                assertTrue(log.await("the times of replica " + ahead.id() + " are ahead"), log::toString);
            }
        }
    }

    @Test
    void writerWhosePushIsRefused_isTold() throws Exception {
        try (Replica writer = Replica.builder("writer").open();
                Replica right =
                        Replica.builder("right").codec(SmallValues.CODEC).open();
                GossipNode one = node(writer).start();
                GossipNode other = node(right, one.address().toString()).start()) {
            CompletableFuture<Refusal> told = new CompletableFuture<>();
            writer.onRefusedByPeer(told::complete);
            assertTrue(other.awaitPeers(1, Duration.ofMinutes(2)));
            writer.counter("stock").increment();
            assertTrue(right.await(writer.readToken(), Duration.ofMinutes(2)));
            writer.register("price").assign(SmallValues.TOO_LONG);
            assertEquals("price", told.get(2, TimeUnit.MINUTES).object());
        }
    }

    @Test
    void storageThatIsACopy_isLoggedOnce() throws IOException {
        Path home = directory.resolve("home");
        ReplicaId original;
        try (Replica replica =
                Replica.builder("eu").storage(DurableStorage.open(home)).open()) {
            replica.counter("stock").increment(1);
            original = replica.id();
        }
        Path copy = Files.createDirectory(directory.resolve("copy"));
        try (Stream<Path> files = Files.list(home)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        try (CapturedLog log = new CapturedLog();
                Replica replica =
                        Replica.builder("eu").storage(DurableStorage.open(copy)).open()) {
            assumeTrue(!replica.id().equals(original), "this file system does not number its files");
            assertEquals(
                    1,
                    log.with(copy + " is a copy of another directory", "takes a new replica ID")
                            .size());
        }
    }

    private record Price(String currency, long cents) {}

    private Replica shop(Codec codec) {
        return Replica.builder("shop")
                .codec(codec)
                .storage(DurableStorage.open(directory))
                .open();
    }

    @Test
    @Tag("slow")
    void forgottenClass_isNamedOnce_andNotAnyMoreWhenItIsRegistered() {
        Codec codec = Codec.builder().register(Price.class, 101).build();
        try (Replica replica = shop(codec)) {
            replica.register("price").assign(new Price("EUR", 5));
        }
        try (CapturedLog log = new CapturedLog();
                Replica replica = shop(Codec.standard())) {
            replica.checkpoint();
            assertEquals(1, log.with("'price' cannot be read here", "register(").size(), log::toString);
        }
        try (CapturedLog log = new CapturedLog();
                Replica replica = shop(codec)) {
            assertEquals(List.of(), log.with("cannot be read"));
            assertEquals(List.of("price"), List.copyOf(replica.names()));
        }
    }
}
