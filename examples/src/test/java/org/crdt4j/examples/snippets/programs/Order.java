// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;

public class Order {
    public static void main(String[] arguments) {
        try (Replica shop = Replica.builder("shop").open()) {
            shop.counter("stock").increment(10);
            // snippet: together
            shop.update(tx -> {
                tx.counter("stock").decrement();
                tx.<String>set("orders").add("o-17");
            });
            // end
            System.out.println(shop.counter("stock").value()); // prints 9
            System.out.println(shop.set("orders").snapshot()); // prints [o-17]
        }
    }
}
