// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounterMap;

public class Board {
    // snippet: tables-record
    record Task(
            String title,
            boolean done,
            @MergeAs(Kind.COUNTER) int votes) {
        Task voted() {
            return new Task(title, done, votes + 1);
        }
    }
    // end

    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open()) {
            // snippet: tables-use
            var tasks = replica.table("task", UUID.class, Task.class);
            UUID id = UUID.randomUUID();
            tasks.at(id).create(new Task("Roof", false, 0));
            tasks.at(id).update(Task::voted);
            IO.println(tasks.snapshot().values()); // prints [Task[title=Roof, done=false, votes=1]]
            // end

            // snippet: tables-form
            Task shown = tasks.at(id).find().orElseThrow(); // the user opens the form
            tasks.at(id).update(Task::voted); // another user votes meanwhile
            tasks.at(id).save(shown, new Task("Fix the roof", shown.done(), shown.votes()));
            IO.println(tasks.at(id).find().orElseThrow()); // prints Task[title=Fix the roof, done=false, votes=2]
            // end

            // snippet: tables-transaction
            ReplicatedCounterMap<String> votesByUser = replica.counterMap("votes-by-user");
            replica.update(tx -> {
                if (tasks.within(tx).at(id).update(Task::voted)) {
                    votesByUser.within(tx).increment("ann", 1);
                }
            });
            // end

            // snippet: tables-listener
            tasks.onChange((_, change) -> {
                if (change.after().isEmpty()) {
                    IO.println("deleted: " + change.before().orElseThrow().title()); // prints deleted: Fix the roof
                }
            });
            tasks.at(id).delete();
            // end
        }
    }
}
