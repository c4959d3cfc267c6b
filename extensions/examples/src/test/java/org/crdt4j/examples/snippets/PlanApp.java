// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

public class PlanApp {
    // snippet: plan-app
    record Task(UUID id, String title, boolean done) {}

    record Plan(@MergeById("id") List<Task> tasks) {}
    // end

    /** The arguments are a user and one of: show, add TITLE, tick NUMBER, reword NUMBER TITLE. */
    public static void main(String[] arguments) {
        try (Spaces device = Device.open(arguments[0], Codec.standard())) {
            Space house = device.space("house");
            ReplicatedDocument document = house.document("plan");
            Device.trySync(house);

            if (!arguments[1].equals("show")) {
                document.updateOrCreate(Plan.class, plan -> changed(plan, arguments));
            }

            System.out.println(Device.trySync(house));
            for (Task task : document.read(Plan.class).tasks()) {
                System.out.println((task.done() ? "[x] " : "[ ] ") + task.title());
            }
        }
    }

    private static Plan changed(Plan plan, String[] arguments) {
        List<Task> tasks = new ArrayList<>(plan.tasks());
        if (arguments[1].equals("add")) {
            tasks.add(new Task(UUID.randomUUID(), arguments[2], false));
        } else {
            int index = Integer.parseInt(arguments[2]) - 1;
            Task task = tasks.get(index);
            tasks.set(
                    index,
                    arguments[1].equals("tick")
                            ? new Task(task.id(), task.title(), true)
                            : new Task(task.id(), arguments[3], task.done()));
        }
        return new Plan(tasks);
    }
}
