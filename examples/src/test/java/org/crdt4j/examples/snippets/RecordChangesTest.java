// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** The snippet of the manual on a component that gets an annotation. */
class RecordChangesTest {

    record OldTask(String title, int votes) {}

    record Task(String title, @MergeAs(Kind.COUNTER) int votes) {}

    interface Second {
        // snippet: component-beside
        record Task(
                String title,
                int votes, // as released; the new version leaves it unchanged
                @MergeAs(Kind.COUNTER) int laterVotes) {
            int allVotes() {
                return votes + laterVotes;
            }
        }
        // end
    }

    @Test
    void newComponentBesideTheOldOne_countsTheVotesOfBothVersions() {
        try (Replica replica = Replica.builder("job").open()) {
            var roof = replica.document("task/roof");
            roof.write(new OldTask("Roof", 7));

            roof.updateIfPresent(Second.Task.class, it -> new Second.Task(it.title(), it.votes(), it.laterVotes() + 1));
            roof.updateIfPresent(OldTask.class, it -> new OldTask(it.title(), it.votes() + 1));

            assertEquals(9, roof.read(Second.Task.class).allVotes());
        }
    }

    @Test
    void register_isMigratedOnce() {
        try (Replica replica = Replica.builder("job").open()) {
            var roof = replica.document("task/roof");
            roof.write(new OldTask("Roof", 7));
            assertThrows(IncompatibleTypeException.class, () -> roof.write(new Task("Roof", 8)));

            migrate(replica);
            migrate(replica);

            roof.updateOrCreate(Task.class, it -> new Task(it.title(), it.votes() + 1));
            assertEquals(new Task("Roof", 8), roof.read(Task.class));
        }
    }

    private static void migrate(Replica replica) {
        // snippet: migrate-register
        for (String name : replica.names("task/").toList()) {
            replica.update(tx -> {
                var task = tx.document(name);
                task.find(Task.class).ifPresent(stored -> {
                    task.update(it -> it.at("votes").removeOnly(Kind.REGISTER));
                    task.write(stored);
                });
            });
        }
        // end
    }
}
