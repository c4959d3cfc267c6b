// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;

public class Board {
    // snippet: tables-record
    record Task(
            UUID id,
            String title,
            boolean done,
            @MergeAs(Kind.COUNTER) int votes) {
        Task voted() {
            return new Task(id, title, done, votes + 1);
        }
    }
    // end

    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open()) {
            // snippet: tables-use
            var tasks = replica.table("task", UUID.class, Task.class);
            UUID id = UUID.randomUUID();
            tasks.at(id).create(new Task(id, "Roof", false, 0));
            tasks.at(id).update(Task::voted);
            IO.println(tasks.at(id).find().orElseThrow().votes()); // prints 1
            // end

            // snippet: tables-form
            Task shown = tasks.at(id).find().orElseThrow(); // the user opens the form
            tasks.at(id).update(Task::voted); // another user votes meanwhile
            tasks.at(id).save(shown, new Task(id, "Fix the roof", shown.done(), shown.votes()));

            Task saved = tasks.at(id).find().orElseThrow();
            IO.println(saved.title() + ", " + saved.votes()); // prints Fix the roof, 2
            // end

            // snippet: tables-transaction
            var votesByUser = replica.<String>counterMap("votes-by-user");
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

            // snippet: tables-remains
            replica.update(tx -> {
                var table = tasks.within(tx);
                table.remains().forEach(gone -> table.at(gone).delete());
            });
            // end
        }
    }
}
