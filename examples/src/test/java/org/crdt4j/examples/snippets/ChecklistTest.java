// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.UUID;
import org.crdt4j.document.MergeById;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippet of the manual on lists of records. */
class ChecklistTest {

    // snippet: checklist-record
    record Step(UUID id, String title, boolean done) {}

    record Checklist(UUID id, @MergeById("id") List<Step> steps) {}
    // end

    @Test
    void tickAndRewording_areBothKept() {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            var id = new UUID(0, 1);
            var step = new UUID(0, 2);
            var inDublin = dublin.record("house", Checklist.class);
            inDublin.create(new Checklist(id, List.of(new Step(step, "Roof", false))));
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);

            inDublin.update(_ -> new Checklist(id, List.of(new Step(step, "Check the roof", false))));
            madrid.document("house")
                    .updateIfPresent(it -> it.at("steps")
                            .records(Step.class, "id")
                            .update(step, old -> new Step(step, old.title(), true)));
            madrid.deltasSince(dublin.version()).forEach(dublin::receive);

            assertEquals(
                    List.of(new Step(step, "Check the roof", true)),
                    inDublin.find().orElseThrow().steps());
        }
    }
}
