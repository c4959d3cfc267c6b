// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.List;
import org.crdt4j.replica.Replica;
import org.crdt4j.tree.MovableTree;

public class TaskTree {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("ann").open()) {
            // snippet: trees-records
            record Task(String title, boolean done) {}

            var tasks = replica.operations("tasks", MovableTree.<String, String>type());
            replica.update(tx -> {
                tx.document("task/t1").write(new Task("Fix the roof", false));
                tx.operations("tasks", MovableTree.<String, String>type()).update(tree -> tree.addTop("t1", ""));
            });

            List<String> ids = tasks.read(tree -> tree.tops());
            for (String id : ids) {
                replica.document("task/" + id)
                        .find(Task.class)
                        .ifPresent(task -> System.out.println(task.title())); // prints Fix the roof
            }
            // end
        }
    }
}
