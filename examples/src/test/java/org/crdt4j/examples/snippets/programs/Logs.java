// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Instant;
import org.crdt4j.log.Reservations;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.sketch.DistinctCount;

public class Logs {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        reservations();
        visitors();
    }

    static void inReplicas() {
        // snippet: logs-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            dublin.causalLog("chat").append("Lunch?");
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);

            madrid.causalLog("chat").append("Yes");
            madrid.deltasSince(dublin.version()).forEach(dublin::receive);
            System.out.println(dublin.causalLog("chat").snapshot()); // prints [Lunch?, Yes]
        }
        // end
    }

    static void asOperations() {
        // snippet: logs-operations
        var dublin = new OpReplica<>(OpCausalLog.<String>type());
        var madrid = new OpReplica<>(OpCausalLog.<String>type());

        byte[] message = dublin.encode(dublin.update(log -> log.append("Lunch?")));
        madrid.receiveEncoded(message);
        System.out.println(madrid.object().value()); // prints [Lunch?]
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
        System.out.println(unserved.get(0).reservation().units()); // prints 2
        // end
    }

    static void visitors() {
        // snippet: logs-sketch
        var dublin = new DistinctCount();
        var madrid = dublin.fork();

        dublin.add("ann");
        madrid.add("ann");
        madrid.add("bob");
        System.out.println(dublin.merge(madrid).value()); // prints 2
        // end
    }
}
