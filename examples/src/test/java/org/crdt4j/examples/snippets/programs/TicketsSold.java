// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRegister;

public class TicketsSold {
    public static void main(String[] arguments) {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            sellOne(dublin);
            sellOne(madrid); // before it has heard of the sale in Dublin
            madrid.deltasSince(dublin.version()).forEach(dublin::receive);

            System.out.println(dublin.register("sold-as-register").value()); // prints Optional[1]
            System.out.println(dublin.counter("sold-as-counter").value()); // prints 2
        }
    }

    static void sellOne(Replica shop) {
        ReplicatedRegister<Integer> register = shop.register("sold-as-register");
        register.assign(register.value().orElse(0) + 1);
        shop.counter("sold-as-counter").increment();
    }
}
