// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

public class PlanAppTwo {
    // snippet: plan-app-two
    record Task(UUID id, String text, boolean done, boolean urgent) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    static final ClassHistory TASKS = ClassHistory.start("id", "title", "done")
            .inDocuments()
            .renamed("title", "text")
            .added("urgent", false);

    static final Codec CODEC = Codec.builder().register(Task.class, 100, TASKS).build();
    // end

    /** The arguments are a user and one of: show, urgent TEXT. */
    public static void main(String[] arguments) {
        try (Spaces device = Device.open(arguments[0], CODEC)) {
            Space house = device.space("house");
            ReplicatedDocument document = house.document("plan");
            Device.trySync(house);

            if (arguments[1].equals("urgent")) {
                document.updateOrCreate(Plan.class, plan -> {
                    List<Task> tasks = new ArrayList<>(plan.tasks());
                    tasks.add(0, new Task(UUID.randomUUID(), arguments[2], false, true));
                    return new Plan(tasks);
                });
            }

            System.out.println(Device.trySync(house));
            for (Task task : document.read(Plan.class).tasks()) {
                System.out.println((task.done() ? "[x] " : "[ ] ") + task.text() + (task.urgent() ? " !" : ""));
            }
        }
    }
}
