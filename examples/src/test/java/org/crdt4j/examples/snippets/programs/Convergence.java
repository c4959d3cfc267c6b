// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.counter.PnCounter;

public class Convergence {
    public static void main(String[] arguments) {
        // snippet: convergence
        var dublin = new PnCounter(); // from org.crdt4j.counter
        dublin.increment(10);
        var madrid = dublin.fork();

        dublin.decrement(3); // the link is down, and both go on selling
        madrid.decrement(4);
        IO.println(dublin.value() + " and " + madrid.value()); // prints 7 and 6

        dublin.merge(madrid); // the link is back
        madrid.merge(dublin);
        IO.println(dublin.value() + " and " + madrid.value()); // prints 3 and 3
        // end
    }
}
