// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

public class CartInADatabase {
    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0], "shop.db"); // the argument is a directory
        // snippet: spaces-open
        try (Spaces spaces =
                Spaces.builder("shop-1").store(JdbcStore.file(file)).open()) {
            Space ann = spaces.space("user/ann");
            ann.<String>set("cart").add("milk");
        } // closing waits until all changes are stored
        // end

        try (Spaces spaces =
                Spaces.builder("shop-1").store(JdbcStore.file(file)).open()) {
            System.out.println(spaces.space("user/ann").set("cart").snapshot()); // prints [milk]
        }
    }
}
