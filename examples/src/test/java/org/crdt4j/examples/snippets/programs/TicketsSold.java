// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.List;
import org.crdt4j.replica.Replica;

public class TicketsSold {
    public static void main(String[] arguments) {
        // snippet: types-choice
        try (var dublin = Replica.builder("dublin").open(); // from org.crdt4j.replica
                var madrid = Replica.builder("madrid").open()) {
            for (var shop : List.of(dublin, madrid)) { // each shop sells one ticket
                var register = shop.<Integer>register("sold-as-register");
                register.assign(register.value().orElse(0) + 1);
                shop.counter("sold-as-counter").increment();
            }
            madrid.deltasSince(dublin.version()).forEach(dublin::receive); // a node does this for you

            IO.println(dublin.register("sold-as-register").value()); // prints Optional[1]
            IO.println(dublin.counter("sold-as-counter").value()); // prints 2
        }
        // end
    }
}
