// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Set;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;

public class Sets {
    public static void main(String[] arguments) {
        twoCopies();
        confirmations();
    }

    static void twoCopies() {
        // snippet: sets-first
        var dublin = new AddWinsSet<String>(); // from org.crdt4j.set
        dublin.add("tea");
        dublin.add("milk");
        var madrid = dublin.fork(); // an independent copy

        dublin.remove("tea");
        dublin.remove("milk");
        madrid.add("tea");

        IO.println(dublin.merge(madrid).value()); // prints [tea]
        // end
    }

    static void confirmations() {
        // snippet: sets-confirmations
        var dublin = new ConfirmationSet<String>();
        dublin.seal(Set.of("eu", "us", "asia"), 2); // two of these three have to confirm
        var madrid = dublin.fork();

        dublin.confirm("eu");
        madrid.confirm("us");
        IO.println(dublin.merge(madrid).isConfirmed()); // prints true
        // end
    }
}
