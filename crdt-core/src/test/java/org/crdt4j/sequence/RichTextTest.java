// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRichText;
import org.junit.jupiter.api.Test;

class RichTextTest {

    private final AtomicLong millis = new AtomicLong(1_000);
    private final Replica replica = open("one");
    private final Replica other = open("other");
    private final ReplicatedRichText ann = replica.richText("page");
    private final ReplicatedRichText bob = other.richText("page");

    /* the clocks agree, and each write has a time of its own */
    private Replica open(String name) {
        return Replica.builder(name)
                .time(() -> Instant.ofEpochMilli(millis.incrementAndGet()))
                .open();
    }

    private void exchange() {
        replica.receiveAll(other.deltasSince(replica.version()));
        other.receiveAll(replica.deltasSince(other.version()));
        assertEquals(ann.passages(), bob.passages());
    }

    /** The text with the names of its marks before each part. */
    private static String shown(ReplicatedRichText text) {
        return text.passages().stream()
                .map(passage -> passage.marks().keySet().stream().sorted().toList() + passage.text())
                .collect(Collectors.joining());
    }

    @Test
    void boldGrowsAtItsEnd_aLinkDoesNot() {
        ann.append("red door");
        ann.mark(0, 3, "bold", true);
        ann.markExactly(0, 3, "link", "https://red.example");
        exchange();

        bob.insert(3, "dish");
        bob.insert(0, "a ");
        exchange();

        assertEquals("[]a [bold, link]red[bold]dish[] door", shown(ann));
        assertEquals(Map.of("bold", true, "link", "https://red.example"), bob.marksAt(2));
    }

    @Test
    void boldAtTheEndOfTheText_growsWithIt() {
        ann.append("note");
        ann.mark(0, 4, "bold", true);
        ann.append("s");
        ann.unmark(4, 5, "bold");
        ann.append("!");

        assertEquals("[bold]note[]s!", shown(ann));
    }

    @Test
    void concurrentMarksThatOverlap_areBothThere_orTheLatestOfOneName() {
        ann.append("the red door");
        exchange();
        ann.mark(0, 7, "bold", true);
        bob.mark(4, 12, "italic", true);
        bob.mark(0, 12, "color", "blue");
        ann.mark(4, 7, "color", "red");
        exchange();

        assertEquals("[bold, color]the [bold, color, italic]red[color, italic] door", shown(ann));
        assertEquals("red", ann.marksAt(5).get("color"));
        assertEquals("blue", ann.marksAt(9).get("color"));
    }

    @Test
    void marksOfDeletedText_stayWhereTheyWere_alsoAfterCompaction() {
        ann.append("one two three");
        ann.mark(4, 7, "bold", true);
        exchange();
        bob.delete(3, 8);
        exchange();
        for (int round = 0; round < 3; round++) {
            assertTrue(replica.compact(List.of(other.version())));
            assertTrue(other.compact(List.of(replica.version())));
        }
        bob.insert(3, "!");
        exchange();

        assertEquals("one!three", ann.toString());
        assertEquals(List.of(new Passage("one!three", Map.of())), ann.passages());
    }

    @Test
    void marks_areThereAfterARestart() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica first = Replica.builder("disk").storage(storage).open()) {
            first.richText("page").append("red \uD83D\uDE00");
            first.richText("page").mark(4, 6, "big", 2);
            assertThrows(
                    IllegalArgumentException.class, () -> first.richText("page").mark(0, 5, "big", 2));
            assertThrows(
                    IllegalArgumentException.class, () -> first.richText("page").mark(0, 1, "big", new Object()));
            assertThrows(
                    IndexOutOfBoundsException.class,
                    () -> first.richText("page").mark(0, 7, "big", 2));
        }
        try (Replica again = Replica.builder("disk").storage(storage).open()) {
            assertEquals("[]red [big]\uD83D\uDE00", shown(again.richText("page")));
        }
    }

    @Test
    void listener_getsTheTextAndWhatIsMarkedInIt() {
        ann.append("red door");
        ann.mark(0, 3, "bold", true);
        StringBuilder editor = new StringBuilder(ann.toString());
        RichTextChange[] last = new RichTextChange[1];
        ann.onChange(change -> {
            change.change().text().applyTo(editor);
            last[0] = change.change();
        });

        ann.insert(3, "dish");

        assertEquals("reddish door", editor.toString());
        assertEquals(List.of(new RichTextChange.Marked(3, 7, Map.of("bold", true))), last[0].marked());
    }

    @Test
    void undo_takesTextBack() {
        ann.append("red door");
        ann.mark(0, 8, "bold", true);
        ann.delete(0, 4);

        assertTrue(ann.undo());
        assertEquals("red door", ann.toString());
        assertTrue(ann.redo());
        assertEquals("door", ann.toString());
    }

    @Test
    void undo_takesMarksBack_andLeavesThoseOfOthers() {
        ann.append("the red door");
        ann.mark(0, 7, "color", "red");
        ann.mark(0, 12, "color", "blue");
        exchange();
        bob.mark(8, 12, "color", "green");
        exchange();

        assertTrue(ann.undo());
        exchange();
        assertEquals("red", bob.marksAt(0).get("color"));
        assertEquals(Map.of(), bob.marksAt(7));
        assertEquals("green", bob.marksAt(9).get("color"));
        assertTrue(ann.undo());
        assertEquals("[]the red [color]door", shown(ann));
        assertTrue(ann.redo());
        assertTrue(ann.redo());
        exchange();
        assertEquals("blue", bob.marksAt(0).get("color"));
        assertEquals("green", bob.marksAt(9).get("color"));
    }

    @Test
    void undo_restoresTheEndOfALink_afterAnotherUserHasTypedThere() {
        bob.append("see the map");
        bob.markExactly(4, 11, "link", "map");
        exchange();
        ann.delete(7, 11);
        exchange();
        bob.insert(7, "!");
        exchange();
        assertEquals("[]see [link]the[]!", shown(ann));

        assertTrue(ann.undo());
        exchange();

        assertEquals("[]see [link]the[]![link] map", shown(ann));
    }

    @Test
    void undo_restoresALink_thatLiesBehindWhatAnotherUserHasTyped() {
        bob.append("one two");
        bob.markExactly(0, 3, "link", "first");
        bob.markExactly(4, 7, "link", "second");
        exchange();
        ann.delete(2, 7);
        exchange();
        bob.insert(2, "!");
        bob.delete(2, 3);
        exchange();

        assertTrue(ann.undo());
        exchange();
        assertTrue(bob.undo());
        exchange();

        assertEquals(Map.of(), ann.marksAt(ann.toString().indexOf('!')));
        assertEquals(Map.of("link", "first"), ann.marksAt(ann.toString().indexOf("e t")));
        assertEquals(Map.of("link", "second"), ann.marksAt(ann.toString().indexOf("two")));
    }

    @Test
    void undo_takesAnUnmarkBack() {
        ann.append("red door");
        ann.markExactly(0, 3, "link", "https://red.example");
        ann.update(text -> {
            text.unmark(0, 3, "link");
            text.delete(3, 8);
        });

        assertTrue(ann.undo());
        assertEquals("[link]red[] door", shown(ann));
        assertTrue(ann.redo());
        assertEquals("[]red", shown(ann));
    }

    @Test
    void marks_areKeptWhenTextsAreRepairedThatDiffer() {
        RichText one = text(1);
        one.append("red door");
        one.mark(0, 3, "bold", true);
        one.markExactly(4, 8, "link", "https://doors.example");
        RichText same = text(1); // the same identity by mistake
        same.append("red gate");
        same.mark(0, 3, "bold", true);
        same.markExactly(4, 8, "big", 2);
        RichText third = text(3);
        third.join(one.state());

        third.join(one.unite(same.state().store()));

        assertEquals(one.value(), third.value());
        assertEquals(Map.of("bold", true), third.marksAt(third.text().indexOf("red")), third.value()::toString);
        assertEquals(
                Map.of("link", "https://doors.example"),
                third.marksAt(third.text().indexOf("door")));
    }

    /* The correction of the new text ends where the mark did, at a removed character that only this mark has kept. */
    @Test
    void textThatContinuesAMark_isTheSameEverywhere_ifTheMarkIsUndoneAndCompactedMeanwhile() {
        RichText one = text(1);
        RichText other = text(2);
        History history = new History();
        one.append("ab ");
        one.recordIn(history, () -> one.mark(0, 2, "bold", true));
        one.delete(2, 3);
        other.merge(one);
        VersionVector deleted = one.version();
        one.insert(0, "> ");
        one.compact(deleted);
        other.merge(one);
        VersionVector stable = one.version();
        var undone = one.undo(history);
        one.compact(stable);

        one.join(other.replace(2, 4, "c"));
        other.join(undone);

        assertEquals(other.value(), one.value());
    }

    private static RichText text(long id) {
        return new RichText(ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.EPOCH)));
    }
}
