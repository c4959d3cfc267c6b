// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;

/** What docs/guide/indexes.md says about the changes of other replicas, on three nodes with sockets. */
final class IndexesInAClusterTest {

    private static final int TICKETS = 30;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    record Ticket(int id, String agent) {}

    private final String cluster = "indexes-" + UUID.randomUUID();

    private GossipNode start(Replica replica, String... seeds) {
        return GossipNode.builder(replica).cluster(cluster).seeds(seeds).start();
    }

    @Test
    void anIndexHasWhatATokenCovers_andItsPagesShowWholeTransactions() throws InterruptedException {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open();
                Replica asia = Replica.builder("asia").open();
                GossipNode first = start(eu);
                GossipNode second = start(us, first.address().toString());
                GossipNode third = start(asia, second.address().toString())) {
            assertTrue(third.awaitPeers(2, PATIENCE));
            var tickets = eu.table("ticket", Integer.class, Ticket.class);
            var byAgent = tickets.index(Ticket::agent);
            List<Integer> sizes = new CopyOnWriteArrayList<>();
            byAgent.within(asia).onChange("agent 6", TICKETS, page -> sizes.add(page.size()));
            eu.update(tx -> IntStream.range(0, TICKETS)
                    .forEach(id -> tickets.within(tx).at(id).create(new Ticket(id, "agent 0"))));

            List<Replica> replicas = List.of(eu, us, asia);
            for (int round = 0; round < 6; round++) {
                String from = "agent " + round;
                String to = "agent " + (round + 1);
                Replica next = replicas.get((round + 1) % 3);
                assertTrue(next.await(replicas.get(round % 3).readToken(), PATIENCE));
                assertEquals(Set.of(from), byAgent.within(next).snapshot().keySet());
                next.update(tx -> byAgent.within(tx)
                        .get(from)
                        .ids()
                        .forEach(id -> tickets.within(tx).at(id).update(_ -> new Ticket(id, to))));
            }
            Await.until("the page is full", () -> sizes.contains(TICKETS));
            assertEquals(List.of(0, TICKETS), sizes);
        }
    }
}
