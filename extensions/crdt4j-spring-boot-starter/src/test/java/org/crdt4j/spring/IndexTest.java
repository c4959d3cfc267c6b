// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.spring.snippets.Inbox;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** The controller of the manual that keeps an index of a table. */
final class IndexTest {

    @Test
    void theIndexOfABean_hasTheRecordsOfAnotherInstance() throws InterruptedException {
        try (ConfigurableApplicationContext first = Application.start(StarterTest.Nothing.class);
                ConfigurableApplicationContext second = Application.start(
                        Inbox.class,
                        "crdt4j.node.seeds=" + first.getBean(GossipNode.class).address())) {
            Inbox inbox = second.getBean(Inbox.class);
            assertEquals(List.of(), inbox.tickets("ann"));

            Replica writer = first.getBean(Replica.class);
            var tickets = writer.table("ticket", UUID.class, Inbox.Ticket.class);
            tickets.at(new UUID(0, 1)).create(new Inbox.Ticket("Printer", "ann"));
            tickets.at(new UUID(0, 2)).create(new Inbox.Ticket("Toner", "bob"));
            assertTrue(second.getBean(Replica.class).await(writer.readToken(), Duration.ofMinutes(2)));
            assertEquals(List.of(new Inbox.Ticket("Printer", "ann")), inbox.tickets("ann"));
        }
    }
}
