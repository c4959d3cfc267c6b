// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.tree.TreePlace;

public class TaskTree {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("ann").open()) {
            // snippet: trees-records
            record Task(String title, boolean done) {}

            var tasks = replica.table("task", String.class, Task.class);
            var plan = replica.tree("plan", tasks);
            plan.add("t1", new Task("Trip", false), TreePlace.top());
            plan.add("t2", new Task("Pack", false), TreePlace.under("t1"));
            plan.add("t3", new Task("Book a room", false), TreePlace.top());

            plan.move("t3", TreePlace.before("t2"));
            tasks.at("t2").update(it -> new Task(it.title(), true));
            IO.println(plan.children("t1")); // prints [t3, t2]
            IO.println(plan.find("t2").orElseThrow()); // prints Task[title=Pack, done=true]
            // end
        }
    }
}
