// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.Processes.assertValues;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's server opens the database that the jars of a release have written. */
@Tag("slow")
@ParameterizedClass
@MethodSource("releasesAndDatabases")
final class ServerDatabasesTest extends DatabaseOfServers {

    static Stream<Arguments> releasesAndDatabases() {
        return withEachDatabase(ReleasedVersion.live(ReleasedVersion.V0_3_0));
    }

    @Test
    void logSnapshotAndHistory_areReadWithEqualValues() {
        AnySpaces old = processes.of(release).serve("old", database);
        old.fill(PLAN);
        old.label(PLAN, "filled");
        Map<String, String> filled = old.values(PLAN);
        old.change(PLAN, 1, 60);
        old.writeUntilSnapshot(PLAN);
        old.change(PLAN, 2, 30);
        old.label(PLAN, "changed");
        Map<String, String> changed = old.values(PLAN);
        old.change(PLAN, 3, 30);
        old.add("small", "only in the log");
        old.add("deleted", "gone");
        old.delete("deleted");
        old.add("begun again", "gone");
        old.delete("begun again");
        old.add("begun again", "second");
        Map<String, String> latest = old.values(PLAN);
        List<String> history = old.history(PLAN);
        List<String> catalogue = old.catalogue();
        old.close();
        assertNotEquals(filled, changed);
        assertNotEquals(changed, latest);

        AnySpaces today = processes.ofToday().serve("today", database);
        assertEquals(catalogue, today.catalogue());
        assertEquals(history, today.history(PLAN));
        assertValues(latest, today.values(PLAN));
        assertEquals(List.of("only in the log"), today.words("small"));
        assertEquals(List.of(), today.words("deleted"));
        assertEquals(List.of("second"), today.words("begun again"));

        today.change(PLAN, 4, 30);
        today.writeUntilSnapshot(PLAN); // continues the history that the release has begun
        assertValues(filled, today.valuesAt(PLAN, "filled"));
        assertValues(changed, today.valuesAt(PLAN, "changed"));
    }

    @Test
    void documentOfEditors_opensAndTakesTheEditsOfAPageThatWasOffline() {
        AnySpaces old = processes.of(release).serve("old", database);
        try (Editor ann = new Editor(1).open(old, NOTES);
                Editor bob = new Editor(2).open(old, NOTES)) {
            ann.edit(YjsWorkload::fill);
            Waiting.untilEqual(ann.content(), bob::content);
            bob.edit(document -> change(document, 1));
            Waiting.untilEqual(bob.content(), ann::content); // the server passes on only what it has stored
            String stored = ann.content();
            Stream.of(ann, bob).forEach(Editor::close);
            old.close();
            ann.edit(document -> change(document, 2));

            AnySpaces today = processes.ofToday().serve("today", database);
            assertEquals(stored, Editor.contentOf(today.document(NOTES)));
            try (Editor cyd = new Editor(3).open(today, NOTES)) {
                assertEquals(stored, cyd.content());
                ann.open(today, NOTES);
                Waiting.until("the offline edits", () -> ann.content().equals(cyd.content()));
                assertNotEquals(stored, cyd.content());
            }
        }
    }
}
