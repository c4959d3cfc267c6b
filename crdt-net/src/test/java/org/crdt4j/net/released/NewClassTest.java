// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeListener;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * An application gets a new class and is replaced node by node. The first new node uses the class at once, and one node returns to the old
 * application for a while.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("thresholds")
final class NewClassTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Codec OLD = Codec.builder().build();
    private static final Codec NEW =
            Codec.builder().register(Delivery.class, 100).build();

    private final Map<String, Storage> disks = new LinkedHashMap<>();
    private final Map<String, Running> nodes = new LinkedHashMap<>();
    private final Set<Delivery> delivered = new TreeSet<>();
    private final Set<String> sold = new TreeSet<>();
    private final List<RejectReason> refusals = new CopyOnWriteArrayList<>();

    /** A class that only the new application knows. */
    record Delivery(String order, int van) implements Comparable<Delivery> {
        @Override
        public int compareTo(Delivery other) {
            return order.compareTo(other.order);
        }
    }

    private record Running(Replica replica, GossipNode node) implements AutoCloseable {
        @Override
        public void close() {
            node.close();
            replica.close();
        }
    }

    @AfterEach
    void close() {
        nodes.values().forEach(Running::close);
    }

    @Test
    void usedAtOnce_reachesEachNodeWhenItKnowsTheClass() throws Exception {
        start("dublin", OLD);
        start("madrid", OLD);
        start("oslo", OLD);
        sellEverywhere("at first");

        start("dublin", NEW);
        deliver("dublin");
        sellEverywhere("one is new");
        assertUnknownAt("madrid");
        assertUnknownAt("oslo");

        start("madrid", NEW);
        deliver("madrid");
        sellEverywhere("two are new");

        start("madrid", OLD);
        sellEverywhere("one went back");
        assertUnknownAt("madrid");
        deliver("dublin");

        start("madrid", NEW);
        start("oslo", NEW);
        sellEverywhere("all are new");
        nodes.forEach(
                (name, running) -> assertEquals(delivered, deliveries(name).snapshot(), name));
        assertEquals(List.of(), refusals);
    }

    private ReplicatedSet<Delivery> deliveries(String name) {
        return nodes.get(name).replica().set("deliveries");
    }

    /** Starts a node that knows these classes, in place of the one with this name if there is one. */
    private void start(String name, Codec classes) {
        Running before = nodes.remove(name);
        if (before != null) {
            before.close();
        }
        Replica replica = Replica.builder(name)
                .codec(classes)
                .storage(disks.computeIfAbsent(name, disk -> new InMemoryStorage()))
                .open();
        GossipNode.Builder builder = GossipNode.builder(replica)
                .interval(Duration.ofMillis(50), Duration.ofMillis(200))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(100))
                .listener(new NodeListener() {
                    @Override
                    public void rejected(RejectReason reason, String remote) {
                        if (reason != RejectReason.DUPLICATE_LINK) { // two nodes may dial each other at once
                            refusals.add(reason);
                        }
                    }
                });
        nodes.values().forEach(other -> builder.seeds(other.node().address().toString()));
        nodes.put(name, new Running(replica, builder.start()));
    }

    private void deliver(String name) {
        for (int i = 0; i < 20; i++) {
            Delivery delivery = new Delivery("order " + delivered.size(), i);
            deliveries(name).add(delivery);
            delivered.add(delivery);
        }
    }

    /** Sells something on each node, and waits until every node has all sales and deliveries. */
    private void sellEverywhere(String when) throws InterruptedException {
        nodes.forEach((name, running) -> {
            running.replica().<String>set("sold").add(when + " in " + name);
            sold.add(when + " in " + name);
        });
        for (Running from : nodes.values()) {
            for (Running to : nodes.values()) {
                assertTrue(to.replica().await(from.replica().version(), TIMEOUT));
            }
        }
        nodes.forEach((name, running) ->
                assertEquals(sold, running.replica().set("sold").snapshot(), name));
    }

    private void assertUnknownAt(String name) {
        IncompatibleTypeException refusal = assertThrows(
                IncompatibleTypeException.class, () -> deliveries(name).snapshot());
        assertTrue(refusal.getMessage().contains("100"), refusal::getMessage);
    }
}
