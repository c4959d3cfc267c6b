// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.PastSpace;
import org.crdt4j.spaces.history.Revision;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of extensions/docs/spaces/history.md, on SQLite. */
final class HistoryTest {

    @Test
    void namedVersion_isComparedRestoredAndErased(@TempDir Path directory) {
        Store store = JdbcStore.file(directory.resolve("plans.db"));
        Spaces spaces = Spaces.builder("ann").store(store).keepHistory().open();
        Space plan = spaces.space("plan/2026");
        SpaceHistory history = plan.history();
        try (spaces) {
            history.label("empty");
            plan.text("title").append("Open a shop");
            history.label("approved");
            plan.text("title").append(" on Mars");

            PastSpace approved = history.at("approved");
            String title = approved.text("title").toString(); // Open a shop
            List<ObjectChange<?>> since = approved.changesUntil(history.latest());
            assertEquals("Open a shop", title);
            assertEquals(
                    new TextChange(List.of(new TextChange.Splice(11, 0, " on Mars"))),
                    since.get(0).change());

            history.restore(approved); // all objects
            history.restore(approved, name -> name.startsWith("title")); // or some
            assertEquals("Open a shop", plan.text("title").toString());

            List<Revision> page = history.revisions(50); // the newest first
            for (Revision revision : page) {
                System.out.println(revision.author() + " changed " + revision.objects());
            }
            List<Revision> older =
                    history.revisionsBefore(page.get(page.size() - 1).number(), 50);
            assertEquals(
                    List.of(3L, 2L, 1L), page.stream().map(Revision::number).toList());
            assertEquals(List.of(), older);

            history.erase();
            assertEquals(List.of(), history.revisions(50));
            assertEquals(List.of(), store.read("plan/2026", 0).entries());
            assertEquals("Open a shop", history.latest().text("title").toString());
        }
    }
}
