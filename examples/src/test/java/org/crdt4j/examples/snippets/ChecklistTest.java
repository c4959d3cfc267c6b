// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippets of the manual on lists of records. */
class ChecklistTest {

    // snippet: checklist-record
    record Task(
            UUID id,
            String title,
            boolean done,
            @MergeAs(Kind.LIST) List<String> notes) {
        Task ticked() {
            return new Task(id, title, true, notes);
        }
    }

    record Plan(@MergeById("id") List<Task> tasks) {}
    // end

    @Test
    void tickAndRewording_areBothKept() throws Throwable {
        assertEquals(List.of("Check the roof true [moss]"), Printed.by(ChecklistTest::showChecklist));
    }

    private static void showChecklist() {
        Replica dublin = Replica.builder("dublin").open();
        Replica madrid = Replica.builder("madrid").open();
        // snippet: checklist
        var inDublin = dublin.document("plan/house");
        var inMadrid = madrid.document("plan/house");
        UUID id = UUID.randomUUID();
        inDublin.write(new Plan(List.of(new Task(id, "Roof", false, List.of()))));
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);

        Plan shown = inDublin.read(Plan.class);
        inDublin.write(shown, new Plan(List.of(new Task(id, "Check the roof", false, List.of("moss")))));
        inMadrid.updateIfPresent(
                plan -> plan.at("tasks").records(Task.class, "id").update(id, Task::ticked));
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);

        Task task = inDublin.read(Plan.class).tasks().get(0);
        System.out.println(task.title() + " " + task.done() + " " + task.notes()); // Check the roof true [moss]
        // end
    }
}
