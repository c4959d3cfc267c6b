// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.set.AddWinsSet;

public class Maps {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        nested();
        afterARemoval();
    }

    static void inReplicas() {
        // snippet: maps-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            ReplicatedMap<String, Integer> inDublin = dublin.map("prices");
            ReplicatedMap<String, Integer> inMadrid = madrid.map("prices");
            inDublin.put("tea", 3);
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);

            inMadrid.put("tea", 4); // replaces the write that Madrid has received
            madrid.deltasSince(dublin.version()).forEach(dublin::receive);
            System.out.println(inDublin.snapshot()); // prints {tea=4}
        }
        // end
    }

    static void asOperations() {
        // snippet: maps-operations
        var dublin = new OpReplica<>(OpLastWriterWinsMap.<String, Integer>type());
        var madrid = new OpReplica<>(OpLastWriterWinsMap.<String, Integer>type());

        byte[] message = dublin.encode(dublin.update(map -> map.put("tea", 3)));
        madrid.receiveEncoded(message);
        System.out.println(madrid.object().value()); // prints {tea=3}
        // end
    }

    static void nested() {
        // snippet: maps-nested
        var dublin = ObservedRemoveMap.create(String.class, AddWinsSet.<String>type());
        dublin.update("ann", cart -> cart.add("tea"));
        var madrid = dublin.fork();

        dublin.remove("ann"); // removes the tea
        madrid.update("ann", cart -> cart.add("salt"));
        System.out.println(dublin.merge(madrid).value()); // prints {ann=[salt]}
        // end
    }

    static void afterARemoval() {
        var prices = new LastWriterWinsMap<String, Integer>();
        prices.put("tea", 3);
        prices.remove("tea");

        System.out.println(prices.isEmpty()); // prints true
        System.out.println(prices.isStoreEmpty()); // prints false
    }
}
