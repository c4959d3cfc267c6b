// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.events.Action;
import org.crdt4j.examples.snippets.WarehouseService.Event;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;

/** The warehouse of docs/guide/stock.md, on two nodes. */
final class WarehouseServiceTest {

    private static final Instant NINE = Instant.parse("2026-03-02T09:00:00Z");
    private static final Duration WAIT = Duration.ofMinutes(2);

    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final Set<String> keys = new TreeSet<>();
    private final Action<Object> outbox = (key, _) -> keys.add(key);
    private final List<Event> deadLetters = new ArrayList<>();
    private volatile Instant now = NINE;

    @Test
    void lateAndRepeatedEventsAtTwoNodes_areSettledByTheirTimes() throws InterruptedException {
        try (Replica eu = open("eu");
                Replica us = open("us");
                GossipNode first = start(eu);
                GossipNode second = start(us, first.address().toString())) {
            assertTrue(second.awaitPeers(1, WAIT));
            var here = new WarehouseService(first, WAIT, outbox, deadLetters::add);
            var there = new WarehouseService(second, WAIT, outbox, deadLetters::add);
            var delivery = new Event("delivery", "tea", "d-1", 5, NINE.minusSeconds(60));
            var tooLate = new Event("order", "tea", "o-0", 1, NINE.minus(Duration.ofHours(2)));

            here.foundQueueEmpty(now);
            there.foundQueueEmpty(now);
            here.consume(new Event("order", "tea", "o-2", 4, NINE));
            here.consume(new Event("cancellation", "tea", "o-3", 0, NINE.minusSeconds(10)));
            here.consume(delivery);
            there.consume(delivery);
            there.consume(new Event("order", "tea", "o-3", 1, NINE.minusSeconds(20)));
            there.consume(new Event("order", "tea", "o-1", 3, NINE.minusSeconds(30)));
            there.consume(tooLate);
            here.settle();
            there.settle();
            assertEquals(Set.of(), keys);

            now = NINE.plus(Duration.ofHours(2));
            here.foundQueueEmpty(now);
            there.foundQueueEmpty(now);
            Await.until("both actions", () -> {
                here.settle();
                there.settle();
                return keys.size() >= 2;
            });
            assertEquals(Set.of("stock/tea/o-1/served", "stock/tea/o-2/oversold"), keys);
            assertEquals(List.of(2L, 2L), List.of(here.available("tea"), there.available("tea")));
            assertEquals(List.of(tooLate), deadLetters);
        }
    }

    private Replica open(String name) {
        return Replica.builder(name).time(() -> now).open();
    }

    private GossipNode start(Replica replica, String... seeds) {
        return GossipNode.builder(replica)
                .transport(network.transport())
                .seeds(seeds)
                .start();
    }
}
