// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: modelling-objects
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class Customers {
    record Customer(String name, String city) {}

    public static void main(String[] arguments) {
        try (Replica shop = Replica.builder("eu").open()) {
            var customers = shop.table("customer", Integer.class, Customer.class);
            customers.at(17).create(new Customer("Ann", "Cork"));
            customers.at(18).create(new Customer("Bob", "Vigo"));

            ReplicatedMap<String, Integer> prices = shop.map("prices");
            prices.put("tea", 350);
            prices.put("milk", 120);

            System.out.println(customers.ids()); // prints [17, 18]
            System.out.println(prices.view().size()); // prints 2
        }
    }
}
// end
