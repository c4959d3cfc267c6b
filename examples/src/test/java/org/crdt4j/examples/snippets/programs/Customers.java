// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: modelling-objects
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class Customers {
    record Customer(String name, String city) {}

    public static void main(String[] arguments) {
        try (Replica shop = Replica.builder("eu").open()) {
            shop.document("customer/17").write(new Customer("Ann", "Cork"));
            shop.document("customer/18").write(new Customer("Bob", "Vigo"));

            ReplicatedMap<String, Integer> prices = shop.map("prices");
            prices.put("tea", 350);
            prices.put("milk", 120);

            System.out.println(shop.names("customer/").toList()); // prints [customer/17, customer/18]
            System.out.println(prices.view().size()); // prints 2
        }
    }
}
// end
