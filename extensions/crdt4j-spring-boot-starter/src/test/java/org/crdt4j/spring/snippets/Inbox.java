// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import java.util.List;
import java.util.UUID;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.TableIndex;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

// snippet: spring-index
@RestController
public class Inbox {
    public record Ticket(String subject, String agent) {}

    private final TableIndex<UUID, String, Ticket> byAgent;

    public Inbox(Replica replica) {
        byAgent = replica.table("ticket", UUID.class, Ticket.class).index(Ticket::agent);
    }

    @GetMapping("/tickets/{agent}")
    public List<Ticket> tickets(@PathVariable("agent") String agent) {
        return byAgent.get(agent);
    }
}
// end
