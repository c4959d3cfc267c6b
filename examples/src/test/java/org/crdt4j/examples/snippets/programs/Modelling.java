// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedRegister;

public class Modelling {
    public static void main(String[] arguments) {
        try (Replica shop = Replica.builder("eu").open()) {
            // snippet: modelling-default
            ReplicatedRegister<String> language = shop.register("language/ann");
            System.out.println(language.value().orElse("en")); // prints en
            // end

            // snippet: modelling-total
            ReplicatedMap<String, Integer> items = shop.map("invoice/4711");
            items.put("tea", 350);
            items.put("milk", 120);
            int total = items.snapshot().values().stream().reduce(0, Integer::sum);
            System.out.println(total); // prints 470
            // end
        }
    }
}
