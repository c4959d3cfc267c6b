// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.AuthorMarks;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

final class AuthorsTest {

    private static void write(LoadedSpace loaded, String author) {
        loaded.replica().update(tx -> {
            loaded.setAuthor(author);
            tx.register("text").assign(author.repeat(20_000));
        });
    }

    @Test
    void changesThatAreFoldedDuringAnOutage_markAllTheirAuthors() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Processes.Running process = processes.start();
            process.spaces().engine.spaces.writer.authorMarks.keepFor("doc/");
            LoadedSpace loaded = process.spaces().engine.host.acquire("doc/notes");
            Line.Held commit = process.line().holdCommitOfChanges();
            write(loaded, "ann");
            commit.awaitArrival();
            write(loaded, "bob");
            for (int edit = 0; edit < 20; edit++) {
                write(loaded, "eve");
            }
            assertTrue(loaded.unconfirmedBytes() < 10 * 60_000, "the changes were not folded");

            commit.resume();
            Processes.done(loaded.confirmation());
            process.spaces().engine.host.release(loaded);

            assertEquals(
                    List.of("ann", "bob", "eve"),
                    AuthorMarks.read(processes.store, "doc/notes").stream()
                            .map(AuthorMarks::authorOf)
                            .sorted()
                            .toList());
        }
    }
}
