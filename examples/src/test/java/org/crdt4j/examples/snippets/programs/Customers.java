// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class Customers {
    public static void main(String[] arguments) {
        // snippet: modelling-objects
        record Customer(String name, String city) {}

        try (var shop = Replica.builder("eu").open()) {
            var customers = shop.table("customer", Integer.class, Customer.class);
            customers.at(17).create(new Customer("Ann", "Cork"));
            customers.at(18).create(new Customer("Bob", "Vigo"));

            ReplicatedMap<String, Integer> prices = shop.map("prices");
            prices.put("tea", 350);
            prices.put("milk", 120);

            IO.println(customers.ids()); // prints [17, 18]
            IO.println(prices.view().size()); // prints 2
        }
        // end
    }
}
