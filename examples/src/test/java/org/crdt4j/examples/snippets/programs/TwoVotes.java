// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;

public class TwoVotes {
    public static void main(String[] arguments) {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            // snippet: readme-table
            // With a plain int, two concurrent votes would count as one.
            record Task(
                    String title,
                    boolean done,
                    @MergeAs(Kind.COUNTER) int votes) {}

            var inDublin = dublin.table("task", String.class, Task.class).at("t1");
            var inMadrid = madrid.table("task", String.class, Task.class).at("t1");
            inDublin.create(new Task("Roof", false, 0));
            dublin.deltasSince(madrid.version()).forEach(madrid::receive); // a node does this for you

            inDublin.update(it -> new Task("Fix the roof", it.done(), it.votes() + 1));
            inMadrid.update(it -> new Task(it.title(), true, it.votes() + 1)); // at the same time
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            IO.println(inMadrid.find().orElseThrow()); // prints Task[title=Fix the roof, done=true, votes=2]
            // end
        }
    }
}
