// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.endpoint.YEditors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the file that {@link EditorHookProgram} wrote with the jars of 0.4.0; never change it. */
final class StoredEditorHookTest {
    record Call(String text, Set<String> authors) {}

    @Test
    void hook_makesThePendingCalls_withTheirAuthors(@TempDir Path directory) throws IOException, SQLException {
        Recordings.unzip("0.4.0-editor-hook.zip", directory);
        Path file = directory.resolve("editors.db");
        SqliteOrigin.UPGRADED_IN_PLACE.applyTo(file);

        Map<String, Call> calls = new ConcurrentHashMap<>();
        try (Spaces spaces = EditorHookProgram.openSpaces(file)) {
            YEditors editors = EditorHookProgram.editors(spaces, Duration.ofMillis(1))
                    .onChanged(changed -> calls.putIfAbsent(
                            changed.name(),
                            new Call(changed.content().text("body").value(), changed.authors())))
                    .build();
            try (editors) {
                Waiting.until("the pending calls", () -> calls.keySet().containsAll(Set.of("failed", "waiting")));
            }
        }
        assertEquals(
                Map.of(
                        "failed", new Call("Text of failed", Set.of("editor of failed")),
                        "waiting", new Call("Text of waiting", Set.of("editor of waiting"))),
                calls);
    }
}
