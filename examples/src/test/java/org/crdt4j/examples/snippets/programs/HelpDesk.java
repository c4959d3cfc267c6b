// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;

public class HelpDesk {
    // snippet: indexes-record
    record Ticket(int id, boolean open, Optional<String> agent, Set<String> tags, Instant deadline) {
        Ticket assignedTo(String name) {
            return new Ticket(id, open, Optional.of(name), tags, deadline);
        }
    }
    // end

    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open()) {
            // snippet: indexes-make
            var tickets = replica.table("ticket", Integer.class, Ticket.class);
            var byAgent = tickets.index(Ticket::agent);

            Instant noon = Instant.parse("2030-05-01T12:00:00Z");
            tickets.at(1).create(new Ticket(1, true, Optional.of("ann"), Set.of("printer"), noon.plusSeconds(60)));
            tickets.at(2).create(new Ticket(2, true, Optional.of("ann"), Set.of("printer", "urgent"), noon));
            tickets.at(3).create(new Ticket(3, false, Optional.empty(), Set.of(), noon));

            List<Ticket> ofAnn = byAgent.get(Optional.of("ann"));
            IO.println(ofAnn.size()); // prints 2
            IO.println(byAgent.get(Optional.empty()).ids()); // prints [3]
            // end

            // snippet: indexes-keys
            var inbox = tickets.index(
                    it -> it.open() ? it.agent().orElse(null) : null, Comparator.comparing(Ticket::deadline));
            IO.println(inbox.get("ann").ids()); // prints [2, 1]

            var byTag = tickets.indexEach(Ticket::tags);
            IO.println(byTag.get("printer").ids()); // prints [1, 2]
            // end

            // snippet: indexes-time
            var byDeadline = tickets.index(Ticket::open, Comparator.comparing(Ticket::deadline));
            Instant now = noon.plusSeconds(30);
            List<Ticket> overdue = byDeadline.get(true).stream()
                    .takeWhile(it -> it.deadline().isBefore(now))
                    .toList();
            IO.println(overdue.size()); // prints 1
            // end

            // snippet: indexes-page
            Subscription live = inbox.onChange("bob", 50, page -> IO.println(page.ids())); // prints []
            tickets.at(1).update(it -> it.assignedTo("bob")); // prints [1]
            live.close();
            // end

            // snippet: indexes-transaction
            replica.update(tx -> {
                for (int id : inbox.within(tx).get("ann").ids()) {
                    tickets.within(tx).at(id).update(it -> it.assignedTo("bob"));
                }
            });
            IO.println(inbox.get("bob").ids()); // prints [2, 1]
            // end
        }
    }
}
