// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: counters-plain
import org.crdt4j.counter.PnCounter;

public class CounterCopies {
    public static void main(String[] arguments) {
        var dublin = new PnCounter();
        var madrid = dublin.fork(); // an independent copy

        dublin.increment(5);
        madrid.decrement(2);

        dublin.merge(madrid);
        System.out.println(dublin.value()); // prints 3
        dublin.merge(madrid); // merging again counts nothing twice
        System.out.println(dublin.value()); // prints 3
    }
}
// end
