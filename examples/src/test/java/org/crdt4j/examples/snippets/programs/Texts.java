// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.List;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.Text;

public class Texts {
    public static void main(String[] arguments) {
        twoCopies();
        moves();
    }

    static void twoCopies() {
        // snippet: texts-first
        var dublin = new Text(); // from org.crdt4j.sequence
        dublin.append("Hello world");
        var madrid = dublin.fork(); // an independent copy

        dublin.insert(5, ",");
        madrid.replace(6, 11, "Madrid");

        IO.println(dublin.merge(madrid).value()); // prints Hello, Madrid
        // end
    }

    static void moves() {
        // snippet: texts-moves
        var dublin = new MovableList<String>();
        dublin.addAll(0, List.of("shop", "cook", "eat"));
        var madrid = dublin.fork();

        dublin.move(2, 0);
        madrid.set(2, "eat out");
        IO.println(dublin.merge(madrid).value()); // prints [eat out, shop, cook]
        // end
    }
}
