// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: sets-plain
import org.crdt4j.set.AddWinsSet;

public class SetCopies {
    public static void main(String[] arguments) {
        var dublin = new AddWinsSet<String>();
        dublin.add("tea");
        dublin.add("milk");
        var madrid = dublin.fork(); // an independent copy

        dublin.remove("tea");
        dublin.remove("milk");
        madrid.add("tea"); // Dublin's removal has not seen this addition

        dublin.merge(madrid);
        System.out.println(dublin.value()); // prints [tea]
        System.out.println(dublin.contains("milk")); // prints false
    }
}
// end
