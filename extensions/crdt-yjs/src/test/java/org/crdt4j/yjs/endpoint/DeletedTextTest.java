// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A page gets no text that was deleted before it connected. */
final class DeletedTextTest {

    private static final String SECRET = "our cost is 310";

    private final Processes processes = new Processes(new MemoryStore());
    private final Running first = processes.start();
    private final List<YEditors> started = new ArrayList<>();
    private final YEditors dublin = editors(first);
    private final Page ann = new Page(dublin, "notes", "ann").saved();

    /* each text that the page of the new reader has shown */
    private final List<String> shown = new CopyOnWriteArrayList<>();

    private YEditors editors(Running process) {
        YEditors editors = YEditors.builder(process.spaces())
                .access(request -> YGrant.write(request.token()))
                .build();
        started.add(editors);
        return editors;
    }

    @AfterEach
    void close() {
        started.forEach(YEditors::close);
        processes.close();
    }

    private Page newReader(YEditors editors) {
        return new Page(
                editors,
                "notes",
                "reader",
                document -> document.onChange(
                        change -> shown.add(document.text("notes").value())));
    }

    private void deleteSecret() {
        ann.document.text("notes").delete(0, SECRET.length());
    }

    @Test
    void whileTheEditsWaitForTheStore() {
        Line.Held commit = first.line().holdBefore("append");
        ann.type(SECRET);
        commit.awaitArrival();
        deleteSecret();
        Page reader = newReader(dublin);
        commit.resume();
        reader.saved();
        ann.type("Dear customer");
        ann.saved();
        reader.until(() -> reader.text().equals("Dear customer"));
        assertFalse(shown.toString().contains(SECRET), shown::toString);
    }

    @Test
    void atAServerThatHasNotHeardOfTheDeletion() {
        ann.type(SECRET);
        ann.saved();
        YEditors madrid = editors(processes.start(new Line(processes.store).deaf(), builder -> builder));
        Page bob = new Page(madrid, "notes", "bob").saved();
        assertEquals(SECRET, bob.text());
        deleteSecret();
        ann.saved();
        assertEquals("", newReader(madrid).saved().text());
        assertFalse(shown.toString().contains(SECRET), shown::toString);
    }

    @Test
    void editsOfOneTransaction_reachPagesAsTheirResult() {
        Page reader = newReader(dublin).saved();
        first.space("doc/notes").update(transaction -> {
            ReplicatedYDocument document = ReplicatedYDocument.of(transaction, SpaceBackend.OBJECT);
            document.update(it -> it.text("notes").insert(0, SECRET + "!"));
            document.update(it -> it.text("notes").delete(0, SECRET.length()));
        });
        reader.until(() -> reader.text().equals("!"));
        assertEquals(List.of("!"), shown);
    }
}
