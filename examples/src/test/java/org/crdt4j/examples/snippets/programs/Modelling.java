// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRegister;

public class Modelling {
    public static void main(String[] arguments) {
        try (Replica shop = Replica.builder("eu").open()) {
            // snippet: modelling-default
            ReplicatedRegister<String> language = shop.register("language/ann");
            IO.println(language.value().orElse("en")); // prints en
            // end
        }
    }
}
