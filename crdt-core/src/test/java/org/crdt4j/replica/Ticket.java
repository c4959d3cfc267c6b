// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Comparator;
import java.util.Set;

/** The record of the tests of indexes. */
record Ticket(int id, String agent, int rank, Set<String> tags) {

    static final Comparator<Ticket> BY_RANK = Comparator.comparingInt(Ticket::rank);

    static ReplicatedTable<Integer, Ticket> table(ReplicaObjects objects) {
        return objects.table("ticket", Integer.class, Ticket.class);
    }

    /** Returns a table with the IDs from 0 on. All tickets are Ann's, and their rank is their ID. */
    static ReplicatedTable<Integer, Ticket> filled(ReplicaObjects objects, int count) {
        ReplicatedTable<Integer, Ticket> tickets = table(objects);
        for (int id = 0; id < count; id++) {
            tickets.at(id).create(new Ticket(id, "ann", id, Set.of()));
        }
        return tickets;
    }

    Ticket to(String other) {
        return new Ticket(id, other, rank, tags);
    }

    Ticket ranked(int other) {
        return new Ticket(id, agent, other, tags);
    }
}
