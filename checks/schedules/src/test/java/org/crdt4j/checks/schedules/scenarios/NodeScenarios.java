// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.jspecify.annotations.Nullable;

/** Threads of the application beside the threads of two nodes, which are paused too. */
final class NodeScenarios {

    private NodeScenarios() {}

    /** Closes a node that one of the threads starts. */
    private static final class Joiner implements AutoCloseable {
        volatile @Nullable GossipNode node;

        @Override
        public void close() {
            Optional.ofNullable(node).ifPresent(GossipNode::close);
        }
    }

    /** A node joins while its seed makes transactions. It sees each one whole, and its listener hears each element once. */
    static Plan joins(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(random, kinds);
        return new Plan(kind.name(), threads -> {
            InMemoryNetwork network = new InMemoryNetwork(new Random(1));
            try (Replica a = Replica.builder("a").open();
                    Replica b = Replica.builder("b").open();
                    GossipNode first = start(network, a);
                    Joiner second = new Joiner()) {
                List<Integer> heard = new CopyOnWriteArrayList<>();
                b.<Integer>set("s")
                        .onChange(event -> heard.addAll(event.change().added()));
                IntConsumer write = number -> a.update(tx -> {
                    tx.set("s").add(number);
                    kind.in(tx, "x").write(number);
                    tx.counter("z").increment();
                });
                write.accept(0);
                threads.together(
                        () -> {
                            write.accept(1);
                            first.confirm(1, Replicas.LIMIT, () -> write.accept(2))
                                    .get();
                            assertEquals(3, b.counter("z").value(), "a peer lacks what it has confirmed");
                        },
                        () -> {
                            second.node = start(network, b, first.address().toString());
                            assertTrue(second.node.awaitData(Replicas.LIMIT), "no data has arrived");
                            assertTrue(b.set("s").contains(0), "awaitData has returned before the data");
                            assertEquals(
                                    0,
                                    b.parts()
                                            .readTogether(() -> b.counter("z").value()
                                                    - b.set("s").size()),
                                    "a part of a transaction");
                        });
                assertEquals(kind.in(a, "x").read(0), kind.in(b, "x").read(0), "at the peer");
                Await.until("the listener has heard all", () -> heard.size() >= 3);
                assertEquals(List.of(0, 1, 2), heard.stream().sorted().toList(), "heard");
                assertEquals(0, b.stats().listenerFailures(), "failures");
            }
        });
    }

    /** A node stops while both replicas are changed. Its peer then has each write that has returned, and no future is left open. */
    static Plan stops(Random random) {
        boolean leaves = random.nextBoolean();
        return new Plan("leaves=" + leaves, threads -> {
            InMemoryNetwork network = new InMemoryNetwork(new Random(1));
            try (Replica a = Replica.builder("a").open();
                    Replica b = Replica.builder("b").open();
                    GossipNode staying = start(network, a);
                    GossipNode stopping = start(network, b, staying.address().toString())) {
                assertTrue(
                        stopping.awaitData(Replicas.LIMIT) && staying.awaitPeers(1, Replicas.LIMIT),
                        "the nodes are not linked");
                threads.together(
                        () -> {
                            b.set("s").add("before");
                            Runnable stop = leaves ? stopping::leave : stopping::close;
                            stop.run();
                            assertTrue(a.set("s").contains("before"), "a change was not handed over");
                        },
                        () -> {
                            try {
                                b.set("s").add("beside");
                            } catch (IllegalStateException refusal) {
                                assertTrue(
                                        stopping.isClosed()
                                                && refusal.getMessage().contains("is stopping"),
                                        refusal.toString());
                                return;
                            }
                            boolean isConfirmed = stopping.confirm(1, Replicas.LIMIT.multipliedBy(10))
                                    .handle((done, failure) -> failure == null)
                                    .get(Replicas.LIMIT.toSeconds(), TimeUnit.SECONDS);
                            assertTrue(
                                    !isConfirmed || a.set("s").contains("beside"),
                                    "a peer lacks what it has confirmed");
                        },
                        () -> {
                            a.set("s").add("other");
                            staying.stats();
                            staying.members();
                        });
                assertEquals(b.set("s").contains("beside"), a.set("s").contains("beside"), "at the peer");
            }
        });
    }

    /** A replica closes beside a writer, and perhaps beside the end of its node. The peer then has exactly the writes that have returned. */
    static Plan replicaClosesFirst(Random random) {
        boolean leaves = random.nextBoolean();
        return new Plan("leaves=" + leaves, threads -> {
            InMemoryNetwork network = new InMemoryNetwork(new Random(1));
            Replica b = Replica.builder("b").open();
            try (b;
                    Replica a = Replica.builder("a").open();
                    GossipNode staying = start(network, a);
                    GossipNode stopping = start(network, b, staying.address().toString())) {
                assertTrue(
                        stopping.awaitData(Replicas.LIMIT) && staying.awaitPeers(1, Replicas.LIMIT),
                        "the nodes are not linked");
                Set<Integer> returned = new HashSet<>();
                Runnable end = leaves ? stopping::leave : b::close;
                threads.together(b::close, end::run, () -> {
                    try {
                        b.set("s").add(1);
                        returned.add(1);
                        b.update(tx -> tx.set("s").add(2));
                        returned.add(2);
                    } catch (IllegalStateException refusal) {
                        assertTrue(refusal.getMessage().matches(".*(is closed|is stopping).*"), refusal.toString());
                    }
                });
                assertTrue(stopping.isClosed(), "the node still runs");
                assertEquals(returned, b.set("s").value(), "in memory");
                assertEquals(returned, a.set("s").value(), "at the peer");
            }
        });
    }

    private static GossipNode start(InMemoryNetwork network, Replica replica, String... seeds) {
        return GossipNode.builder(replica)
                .transport(network.transport())
                .seeds(seeds)
                .start();
    }
}
