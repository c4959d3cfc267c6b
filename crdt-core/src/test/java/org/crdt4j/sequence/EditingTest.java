// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Passage;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedList;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedText;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Editing through the handles, as the user of an editor does it. */
class EditingTest {

    private static final Map<String, Object> BOLD = Map.of("bold", true);
    private static final Map<String, Object> LINK = Map.of("link", "x");
    private static final List<String> TYPED =
            List.of("a", "word ", "\n", "😀", "👨\u200D👩\u200D👧", "שלום ", "\u202Bمرحبا\u202C", "e\u0301");

    private final Replica replica = Replica.builder("one").open();
    private final ReplicatedRichText page = replica.richText("page");

    @AfterEach
    void close() {
        replica.close();
    }

    private static Passage plain(String text) {
        return new Passage(text, Map.of());
    }

    @Test
    void bold_grows_alsoWhereTheNextCharacterWasDeleted() {
        page.append("bold rest");
        page.mark(0, 4, "bold", true);
        page.delete(4, 5);
        page.insert(4, "er");

        assertEquals(List.of(new Passage("bolder", BOLD), plain("rest")), page.passages());
    }

    @Test
    void link_doesNotGrow_whereItsLastCharacterWasDeleted() {
        page.append("link");
        page.insert(3, "-");
        page.delete(3, 4);
        page.markExactly(0, 4, "link", "x");
        page.delete(3, 4);
        page.append("!");

        assertEquals(List.of(new Passage("lin", LINK), plain("!")), page.passages());
    }

    @Test
    void link_doesNotGrow_whereALaterMarkHidesItsEnd() {
        page.append("one two three");
        page.markExactly(0, 13, "link", "x");
        page.unmark(7, 13, "link");
        page.insert(7, ",");
        page.markExactly(3, 7, "link", "y");
        page.insert(3, "!");

        assertEquals(
                List.of(
                        new Passage("one", LINK),
                        plain("!"),
                        new Passage(" two", Map.of("link", "y")),
                        plain(", three")),
                page.passages());
    }

    @Test
    void markOfDeletedText_staysOffRestoredText_afterACompaction() {
        RichText text = new RichText();
        text.append("old");
        text.mark(0, 3, "bold", true);
        text.replace(0, 3, "");
        text.append("new");
        History history = new History();
        text.recordIn(history, () -> text.mark(0, 3, "bold", true));
        text.recordIn(history, () -> text.delete(1, 3));
        text.compact(text.version());

        text.undo(history);
        text.undo(history);

        assertEquals(List.of(plain("new")), text.value());
    }

    @Test
    void everyStepOfARichText_isUndoneWithItsMarks_betweenCompactions() {
        for (int seed = 0; seed < Scale.of(300); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            RichText text = new RichText();
            for (int earlier = 0; earlier < 6; earlier++) {
                change(text, random);
            }
            History history = new History();
            List<List<Passage>> states = new ArrayList<>();
            for (int step = 0; step < 6; step++) {
                List<Passage> before = text.value();
                VersionVector version = text.version();
                text.recordIn(history, () -> change(text, random));
                history.endStep();
                if (!text.version().equals(version)) {
                    states.add(0, before);
                }
            }
            for (List<Passage> state : states) {
                if (random.nextBoolean()) {
                    text.compact(text.version());
                }
                text.undo(history);
                assertEquals(state, text.value(), "seed " + seed);
            }
        }
    }

    @Test
    void replacement_takesTheMarksOfWhatItReplaces() {
        page.append("a red door");
        page.mark(2, 5, "bold", true);
        page.markExactly(6, 10, "link", "x");

        page.replace(2, 5, "green");
        page.edit("a green door", "a green gate");

        assertEquals(
                List.of(plain("a "), new Passage("green", BOLD), plain(" "), new Passage("gate", LINK)),
                page.passages());
    }

    @Test
    void everyStepOfARichText_isUndoneAndRedoneWithItsMarks() {
        for (int seed = 0; seed < Scale.of(30); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ReplicatedRichText text = replica.richText("page" + seed);
            List<List<Passage>> states = new ArrayList<>(List.of(text.passages()));
            for (int step = 0; step < 12; step++) {
                text.update(live -> {
                    live.append("a");
                    live.delete(live.length() - 1, live.length()); // keeps the step apart from the next
                    change(live, random);
                });
                states.add(text.passages());
            }
            for (int step = states.size() - 2; step >= 0; step--) {
                text.undo();
                assertEquals(states.get(step), text.passages(), "seed " + seed + ", undo to " + step);
            }
            for (int step = 1; step < states.size(); step++) {
                text.redo();
                assertEquals(states.get(step), text.passages(), "seed " + seed + ", redo to " + step);
            }
        }
    }

    private static void change(RichText text, SplittableRandom random) {
        int start = random.nextInt(text.length() + 1);
        int end = start + random.nextInt(text.length() - start + 1);
        switch (random.nextInt(7)) {
            case 0 -> text.delete(start, end);
            case 1 -> text.mark(start, end, "bold", true);
            case 2 -> text.markExactly(start, end, "link", random.nextInt(2));
            case 3 -> text.unmark(start, end, "bold");
            case 4 -> text.replace(start, end, "xy");
            default -> text.insert(start, "abc");
        }
    }

    @Test
    void markThatUndoRestores_isShownByAReplicaThatHasCompacted() {
        try (Replica other = Replica.builder("other").open()) {
            replica.onPush(other::receive);
            other.onPush(replica::receive);
            page.append("red door");
            page.markExactly(4, 8, "link", "x");
            page.unmark(4, 8, "link");
            other.richText("page").delete(7, 8);
            other.compact(List.of(replica.version(), other.version()));

            page.undo();

            assertEquals(List.of(plain("red "), new Passage("doo", LINK)), page.passages());
            assertEquals(page.passages(), other.richText("page").passages());
        }
    }

    @Test
    void deletedObject_isNotRestoredInPart() {
        ReplicatedText text = replica.text("notes");
        text.append("one two");
        text.delete(0, 4);
        text.delete();

        assertFalse(text.undo());
    }

    @Test
    void moveToTheSamePlace_changesNothing() {
        ReplicatedList<String> list = replica.list("tasks");
        list.add("sand");
        var version = replica.version();

        list.move(0, 0);

        assertEquals(version, replica.version());
        assertEquals(
                "index 3 is not between 0 and the length 1",
                assertThrows(IndexOutOfBoundsException.class, () -> list.add(3, "paint"))
                        .getMessage());
    }

    /** A replica with an editor that follows it by splices. */
    private static final class User {

        private final InMemoryStorage storage = new InMemoryStorage();
        private final StringBuilder editor = new StringBuilder();
        private Replica replica;
        private ReplicatedText text;

        User(SplittableRandom random) {
            open(random);
        }

        void open(SplittableRandom random) {
            replica = Replica.builder("user")
                    .storage(storage)
                    .random(random.split())
                    .open();
            text = replica.text("notes");
            text.onChange(
                    first -> editor.replace(0, editor.length(), first),
                    change -> change.change().applyTo(editor));
        }

        int place(SplittableRandom random) {
            String now = text.toString();
            return now.offsetByCodePoints(0, random.nextInt(now.codePointCount(0, now.length()) + 1));
        }

        void act(SplittableRandom random, List<User> all) {
            int one = place(random);
            int other = place(random);
            String typed = TYPED.get(random.nextInt(TYPED.size()));
            String before = text.toString();
            switch (random.nextInt(14)) {
                case 0 -> text.replace(Math.min(one, other), Math.max(one, other), random.nextBoolean() ? typed : "");
                case 1 -> assertEquals(text.canUndo(), text.undo());
                case 2 -> assertEquals(text.canRedo(), text.redo());
                case 3 -> text.edit(before, typed + before.substring(0, one) + typed + before.substring(one));
                case 4, 5, 6 -> receive(all.get(random.nextInt(all.size())));
                case 7 -> {
                    replica.compact(
                            all.stream().map(user -> user.replica.version()).toList());
                    assertEquals(before, text.toString());
                }
                case 8 -> restart(random, one);
                case 9 -> text.endStep();
                case 10 -> {
                    receive(all.get(random.nextInt(all.size())));
                    text.replace(before, Math.min(one, other), Math.max(one, other), typed);
                }
                default -> text.insert(one, typed);
            }
        }

        private void restart(SplittableRandom random, int index) {
            String before = text.toString();
            String cursor = text.cursor(index).toString();
            if (random.nextBoolean()) {
                replica.checkpoint();
            }
            replica.close();
            open(random);
            assertEquals(before, text.toString());
            assertEquals(index, text.indexOf(Cursor.parse(cursor)));
        }

        void receive(User other) {
            other.replica.deltasSince(replica.version()).forEach(replica::receive);
        }
    }

    @Test
    void emojiAndRightToLeftText_surviveUndoCompactionAndRestarts() {
        for (int seed = 0; seed < Scale.of(4); seed++) {
            try {
                session(new SplittableRandom(seed));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    private static void session(SplittableRandom random) {
        List<User> users = List.of(new User(random), new User(random), new User(random));
        for (int step = 0; step < 80; step++) {
            User user = users.get(random.nextInt(users.size()));
            user.act(random, users);
            assertEquals(Text.wellFormed(user.text), user.editor.toString());
        }
        users.forEach(user -> users.forEach(user::receive));
        for (User user : users) {
            assertEquals(users.get(0).text.toString(), user.editor.toString());
        }
        users.forEach(user -> user.replica.close());
    }
}
