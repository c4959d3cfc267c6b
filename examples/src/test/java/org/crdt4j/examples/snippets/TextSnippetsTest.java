// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedList;
import org.crdt4j.replica.ReplicatedMovableList;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Test;

/** The snippets of docs/guide/text.md. */
final class TextSnippetsTest {

    private final Replica replica = Replica.builder("eu").open();
    private final Replica other = Replica.builder("us").open();
    private final StringBuilder editor = new StringBuilder("Hello, Dublin");

    private void showText() {
        ReplicatedText notes = replica.text("notes");
        notes.append("Hello world");
        notes.insert(5, ",");
        notes.replace(7, 12, "Dublin");
        IO.println(notes); // Hello, Dublin
        notes.onChange(change -> {
            if (!change.local()) {
                change.change().applyTo(editor); // a StringBuilder here; a Swing Document takes the same splices
            }
        });
    }

    @Test
    void text() throws Throwable {
        replica.onPush(other::receive);
        other.onPush(replica::receive);

        assertEquals(List.of("Hello, Dublin"), Printed.by(this::showText));
        other.text("notes").insert(7, "dear ");

        assertEquals("Hello, dear Dublin", editor.toString());
    }

    @Test
    void stream() {
        Text here = new Text(ReplicaContext.of(ReplicaId.of(1), new HybridClock(InstantSource.system())));
        Text there = new Text(ReplicaContext.of(ReplicaId.of(2), new HybridClock(InstantSource.system())));
        here.append("Hello");
        var encoder = Codec.standard().encoder(Text.type()); // one for each connection
        var decoder = Codec.standard().decoder(Text.type()); // at its other end
        there.join(decoder.decode(encoder.encode(here.state())));
        byte[] keystroke = encoder.encode(here.append("!"));
        there.join(decoder.decode(keystroke));
        assertEquals("Hello!", there.value());
        assertEquals(6, keystroke.length);
    }

    @Test
    void changes() {
        ReplicatedText notes = replica.text("notes");
        notes.append("Hello, Dublin");
        // snippet: text-update
        notes.update(text -> {
            int word = text.value().indexOf("Dublin");
            text.replace(word, word + "Dublin".length(), "Galway");
            text.append("!");
        });
        // end
        assertEquals("Hello, Galway!", notes.toString());
        String shown = notes.toString();
        String returned = shown.replace("Hello", "Goodbye"); // what the user made of it
        notes.edit(shown, returned);
        assertEquals("Goodbye, Galway!", notes.toString());
    }

    @Test
    void editor() {
        ReplicatedText notes = replica.text("notes");
        notes.append("a stone wall");
        String shown = notes.toString();
        int offset = 2;
        int length = 0;
        String typed = "s";
        replica.text("notes").insert(0, "Build "); // the editor does not show it yet
        // snippet: text-editor
        notes.replace(shown, offset, offset + length, typed); // `shown` is what the editor had before this key
        // end
        assertEquals("Build a sstone wall", notes.toString());
    }

    private void showSteps() {
        ReplicatedText notes = replica.text("notes");
        // snippet: text-undo
        notes.append("o");
        notes.append("k"); // joins the step of the "o"
        notes.endStep();
        notes.append("!");
        notes.undo();
        IO.println(notes + " " + notes.canUndo() + " " + notes.canRedo()); // ok true true
        // end
    }

    @Test
    void steps() throws Throwable {
        assertEquals(List.of("ok true true"), Printed.by(this::showSteps));
    }

    private void showCursor() {
        ReplicatedText notes = replica.text("notes");
        notes.append("Hello, Dublin");
        Cursor cursor = notes.cursor(5);
        replica.expiringMap("cursors").put("ann", cursor.toString(), Duration.ofSeconds(15)); // all replicas get it
        notes.insert(0, "> ");
        IO.println(notes.indexOf(cursor)); // 7
    }

    @Test
    void cursor() throws Throwable {
        replica.onPush(other::receive);
        assertEquals(List.of("7"), Printed.by(this::showCursor));
        String sent = (String) other.expiringMap("cursors").view().get("ann");
        assertEquals(7, other.text("notes").indexOf(Cursor.parse(sent)));
    }

    private void showUndo() {
        ReplicatedText notes = replica.text("notes");
        other.text("notes").append("Hello");
        notes.append(", world");
        other.text("notes").append("!"); // someone else
        notes.undo();
        IO.println(notes); // Hello!
        notes.redo();
        IO.println(notes); // Hello, world!
    }

    @Test
    void undo() throws Throwable {
        replica.onPush(other::receive);
        other.onPush(replica::receive);
        assertEquals(List.of("Hello!", "Hello, world!"), Printed.by(this::showUndo));
    }

    @Test
    void browser() {
        ReplicatedText notes = replica.text("notes");
        notes.append("Hello world");
        String person = "ann";
        String copy = "Hello world";
        String typed = "Hello, world";
        int caret = 6;
        notes.insert(0, "> "); // the page does not have it yet
        notes.edit(copy, typed); // the page's copy before and after the user has typed
        String cursor = notes.cursor(typed, caret).toString();
        replica.expiringMap("cursors").put(person, cursor, Duration.ofSeconds(15));
        String answer = notes.toString(); // the page shows it, and has it as its copy from now on
        assertEquals("> Hello, world", answer);
        assertEquals(8, notes.indexOf(Cursor.parse(cursor)));
    }

    private void showList() {
        ReplicatedList<String> tasks = replica.list("tasks");
        tasks.add("paint");
        tasks.add(0, "sand");
        tasks.remove(1);
        for (String task : tasks) {
            IO.println(task); // sand
        }
    }

    private void showRichText() {
        // snippet: rich-text
        ReplicatedRichText page = replica.richText("page");
        page.append("red door");
        page.mark(0, 3, "bold", true);
        page.markExactly(4, 8, "link", "https://doors.example");
        page.insert(3, "dish");
        page.append("s");
        page.passages().forEach(part -> IO.println(part.text() + part.marks()));
        // reddish{bold=true}
        //  {}
        // door{link=https://doors.example}
        // s{}
        // end
    }

    @Test
    void richText() throws Throwable {
        assertEquals(
                List.of("reddish{bold=true}", " {}", "door{link=https://doors.example}", "s{}"),
                Printed.by(this::showRichText));
    }

    private void showMovableList() {
        ReplicatedMovableList<String> songs = replica.movableList("songs");
        songs.addAll(List.of("Blue", "Jolene", "Hurt"));
        songs.move(0, 2);
        songs.set(0, "Jolene (live)");
        IO.println(songs.snapshot()); // [Jolene (live), Hurt, Blue]
    }

    @Test
    void movableList() throws Throwable {
        assertEquals(List.of("[Jolene (live), Hurt, Blue]"), Printed.by(this::showMovableList));
    }

    @Test
    void list() throws Throwable {
        assertEquals(List.of("sand"), Printed.by(this::showList));
    }
}
