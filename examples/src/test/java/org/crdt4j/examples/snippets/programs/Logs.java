// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Instant;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.sketch.DistinctCount;

public class Logs {
    public static void main(String[] arguments) {
        twoCopies();
        reservations();
        visitors();
    }

    static void twoCopies() {
        // snippet: logs-first
        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        var dublin = new CausalLog<String>(); // from org.crdt4j.log
        dublin.append("Lunch?", noon); // append("Lunch?") would read the clock
        var madrid = dublin.fork(); // an independent copy

        dublin.append("At one?", noon.plusSeconds(20));
        madrid.append("Yes", noon.plusSeconds(10));

        IO.println(dublin.merge(madrid).value()); // prints [Lunch?, Yes, At one?]
        // end
    }

    static void reservations() {
        // snippet: logs-reservations
        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        var dublin = new Reservations();
        dublin.restock(3, noon);
        var madrid = dublin.fork();

        dublin.reserve(2, noon.plusSeconds(20));
        madrid.reserve(3, noon.plusSeconds(10)); // the earlier reservation gets the stock
        dublin.merge(madrid);

        var unserved = dublin.compensations(noon.plusSeconds(60)); // no older event will arrive
        IO.println(unserved.getFirst().reservation().units()); // prints 2
        // end
    }

    static void visitors() {
        // snippet: logs-sketch
        var dublin = new DistinctCount();
        var madrid = dublin.fork();

        dublin.add("ann");
        madrid.add("ann");
        madrid.add("bob");
        IO.println(dublin.merge(madrid).value()); // prints 2
        // end
    }
}
