// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import java.util.List;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

public class DefaultItems {
    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0], "ann.db"); // the argument is a directory
        try (Spaces spaces = Spaces.builder("ann").store(JdbcStore.file(file)).open()) {
            Space shopping = open(spaces);
            System.out.println(shopping.list("items").elements()); // prints [milk, bread]
            shopping.list("items").remove(0);
        }

        try (Spaces spaces = Spaces.builder("ann").store(JdbcStore.file(file)).open()) {
            System.out.println(open(spaces).list("items").elements()); // prints [bread]
        }
    }

    static Space open(Spaces spaces) {
        // snippet: first-initialize
        Space space = spaces.space("shopping");
        space.initialize(tx -> {
            tx.<String>list("items").addAll(List.of("milk", "bread"));
            tx.register("theme").assign("light");
        });
        // end
        return space;
    }
}
