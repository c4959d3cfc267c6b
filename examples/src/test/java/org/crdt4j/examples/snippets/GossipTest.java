// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.MemberStatus;
import org.crdt4j.net.node.NodeLimits;
import org.crdt4j.net.node.NodeListener;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippets of README.md and docs/operate/clustering.md that need a network. */
final class GossipTest {

    @Test
    void gossip() throws Exception {
        CompletableFuture<BigInteger> heard = new CompletableFuture<>();
        try (Replica other = Replica.builder("us").open();
                GossipNode node = GossipNode.builder(other).start()) {
            other.counter("visits")
                    .onChange(change -> heard.complete(change.change().after()));
            showGossip(node.address().toString());
            assertEquals(BigInteger.ONE, heard.get(30, TimeUnit.SECONDS));
        }
    }

    private static void showGossip(String seed) throws InterruptedException {
        // snippet: gossip
        try (Replica replica = Replica.builder("eu").open();
                GossipNode node = GossipNode.builder(replica)
                        .listen("127.0.0.1", 0)
                        .seeds(seed) // such as "10.0.0.1:7400"; the first node needs none
                        .start()) {
            node.awaitData(Duration.ofSeconds(10)); // true when it has the data of the cluster
            replica.counter("visits").increment(); // does not wait for the network
            node.confirm(1, Duration.ofSeconds(10)).join(); // waits until one other node has it
        }
        // end
    }

    @Test
    void threeNodesInARow() throws Throwable {
        assertEquals(List.of("[new]", "true"), Printed.by(GossipTest::showRow));
    }

    private static void showRow() throws Exception {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open();
                Replica oslo = Replica.builder("oslo").open();
                GossipNode first = GossipNode.builder(dublin).start(); // on 127.0.0.1, at a port that is free
                GossipNode middle = GossipNode.builder(madrid)
                        .seeds(first.address().toString())
                        .start();
                GossipNode last = GossipNode.builder(oslo)
                        .seeds(middle.address().toString())
                        .start()) {
            CompletableFuture<Set<String>> heard = new CompletableFuture<>();
            oslo.<String>set("tags")
                    .onChange(change -> heard.complete(change.change().added()));

            dublin.set("tags").add("new");

            System.out.println(heard.get(30, TimeUnit.SECONDS)); // [new]
            System.out.println(last.awaitPeers(2, Duration.ofSeconds(30))); // true: Oslo has found Dublin
        }
    }

    @Test
    void newReplica_saysHowFarItIs() throws Throwable {
        try (Replica old = Replica.builder("old").open();
                Replica fresh = Replica.builder("fresh").open();
                GossipNode node = GossipNode.builder(old).start()) {
            for (int i = 0; i < 5_000; i++) {
                old.counter("sold" + i).increment();
            }
            try (GossipNode joining =
                    GossipNode.builder(fresh).seeds(node.address().toString()).start()) {
                List<String> printed =
                        Printed.by(() -> showCatchUp(fresh, old.version().toText()));
                assertTrue(joining.awaitPeers(1, Duration.ofSeconds(30)));
                assertEquals(old.names(), fresh.names());
                /* the latest changes may have come by themselves before */
                printed.forEach(
                        line -> assertTrue(line.matches("\\d+ objects received of about (49\\d\\d|5000)"), line));
            }
        }
    }

    private static void showCatchUp(Replica fresh, String versionOfAPeer) throws Exception {
        VersionVector wanted = VersionVector.parse(versionOfAPeer); // peer.version().toText()
        while (!fresh.await(wanted, Duration.ofMillis(100))) {
            fresh.catchUp().ifPresent(System.out::println); // 412000 objects received of about 1000000
        }
    }

    @Test
    void membersComeAndGo() throws Throwable {
        assertEquals(List.of("madrid has LEFT"), Printed.by(GossipTest::showMembers));
    }

    private static void showMembers() throws Exception {
        CompletableFuture<String> gone = new CompletableFuture<>();
        NodeListener watcher = new NodeListener() {
            @Override
            public void memberChanged(MemberStatus member) {
                if (!member.state().isPresent()) {
                    gone.complete(member.name() + " has " + member.state());
                }
            }
        };
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open();
                GossipNode first = GossipNode.builder(dublin).listener(watcher).start();
                GossipNode second = GossipNode.builder(madrid)
                        .seeds(first.address().toString())
                        .start()) {
            second.awaitPeers(1, Duration.ofSeconds(30));

            second.leave(); // for good; close() would be: back in a moment

            System.out.println(gone.get(30, TimeUnit.SECONDS)); // madrid has LEFT
        }
    }

    @Test
    void settingsAndARefusal() throws Throwable {
        assertEquals(List.of("WRONG_CLUSTER []"), Printed.by(GossipTest::showSettings));
    }

    private static void showSettings() throws Exception {
        CompletableFuture<RejectReason> refusal = new CompletableFuture<>();
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open();
                GossipNode shop = GossipNode.builder(dublin)
                        .cluster("shop")
                        .interval(Duration.ofMillis(500), Duration.ofSeconds(5))
                        .timers(NodeTimers.standard().withSilence(Duration.ofSeconds(1), Duration.ofSeconds(4)))
                        .limits(NodeLimits.standard().withConnections(16, 32).withMessageBytes(8 << 20))
                        .listener(new NodeListener() {
                            @Override
                            public void rejected(RejectReason reason, String remote) {
                                refusal.complete(reason);
                            }
                        })
                        .start();
                GossipNode bank = GossipNode.builder(madrid)
                        .cluster("bank")
                        .seeds(shop.address().toString())
                        .start()) {
            System.out.println(refusal.get(30, TimeUnit.SECONDS) + " " + bank.peers()); // WRONG_CLUSTER []
        }
    }
}
