// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;

public class Maps {
    public static void main(String[] arguments) {
        twoCopies();
        nested();
        afterARemoval();
    }

    static void twoCopies() {
        // snippet: maps-first
        var dublin = new LastWriterWinsMap<String, Integer>(); // from org.crdt4j.map
        dublin.put("tea", 3);
        var madrid = dublin.fork(); // an independent copy

        dublin.put("milk", 2);
        madrid.put("tea", 4);

        dublin.merge(madrid);
        IO.println(dublin.get("tea")); // prints Optional[4]
        IO.println(dublin.get("milk")); // prints Optional[2]
        // end
    }

    static void nested() {
        // snippet: maps-nested
        var dublin = ObservedRemoveMap.create(String.class, AddWinsSet.<String>type());
        dublin.update("ann", cart -> cart.add("tea"));
        var madrid = dublin.fork();

        dublin.remove("ann"); // removes the tea
        madrid.update("ann", cart -> cart.add("salt"));
        IO.println(dublin.merge(madrid).value()); // prints {ann=[salt]}
        // end
    }

    static void afterARemoval() {
        var prices = new LastWriterWinsMap<String, Integer>();
        prices.put("tea", 3);
        prices.remove("tea");

        IO.println(prices.isEmpty()); // prints true
        IO.println(prices.isStoreEmpty()); // prints false
    }
}
