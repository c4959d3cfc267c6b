// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedList;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {

    private static final String FACE = "\uD83D\uDE00";

    private final Replica replica = Replica.builder("one").open();
    private final Replica other = Replica.builder("other").open();
    private final ReplicatedText mine = replica.text("notes");
    private final ReplicatedText theirs = other.text("notes");

    private static Text text(long replica) {
        return new Text(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH)));
    }

    private void link() {
        replica.onPush(other::receive);
        other.onPush(replica::receive);
    }

    private void type(String text) {
        text.codePoints().forEach(character -> mine.append(Character.toString(character)));
    }

    @Test
    void words_areUndoneOneByOne() {
        type("Grow more " + FACE + FACE);

        assertTrue(mine.undo());
        assertEquals("Grow more ", mine.toString());
        assertTrue(mine.undo());
        assertEquals("Grow ", mine.toString());
        assertTrue(mine.redo());
        assertTrue(mine.redo());
        assertFalse(mine.redo());
        assertEquals("Grow more " + FACE + FACE, mine.toString());
        mine.undo();
        mine.append("!");
        assertFalse(mine.redo(), "something else was typed since");
        assertEquals("Grow more !", mine.toString());
    }

    @Test
    void deletionsSideBySide_areUndoneTogether() {
        mine.append("one two");
        mine.delete(5, 6);
        mine.delete(5, 6);
        mine.delete(4, 5);
        mine.delete(0, 1);

        assertTrue(mine.undo());
        assertEquals("one ", mine.toString());
        assertTrue(mine.undo());
        assertEquals("one two", mine.toString());
        assertTrue(mine.redo());
        assertEquals("one ", mine.toString());
    }

    @Test
    void editsOfSeveralCharacters_areStepsOfTheirOwn() {
        type("a");
        mine.append("bc");
        type("d");
        mine.append("\nline");
        mine.delete(7, 9);
        mine.delete(6, 7);
        mine.delete(4, 6);

        for (String expected : List.of("abcd\nl", "abcd\nli", "abcd\nline", "abcd", "abc", "a", "")) {
            assertTrue(mine.undo());
            assertEquals(expected, mine.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wordTypedOverASelection_isOneStep(boolean isMarked) {
        ReplicatedRichText page = replica.richText("page");
        page.append("a red door");
        if (isMarked) {
            page.mark(2, 5, "bold", true);
            page.markExactly(2, 5, "link", "x");
        }
        List<Passage> before = page.passages();
        page.replace(2, 5, "b");
        page.insert(3, "l");
        page.insert(4, "u");
        page.insert(5, "e");
        List<Passage> after = page.passages();

        assertTrue(page.undo());
        assertEquals(before, page.passages());
        assertTrue(page.redo());
        assertEquals(after, page.passages());
    }

    @Test
    void keyOverASelection_joinsNoEarlierStep_andAnUpdateOfTwoPlacesNoLaterOne() {
        type("ab");
        mine.replace(1, 2, "c");
        mine.update(text -> {
            text.delete(0, 1);
            text.append("d");
        });
        type("e");

        for (String expected : List.of("cd", "ac", "ab", "")) {
            assertTrue(mine.undo());
            assertEquals(expected, mine.toString());
        }
    }

    @Test
    void additionsToAList_areStepsOfTheirOwn() {
        ReplicatedList<Character> letters = replica.list("letters");
        letters.add('a');
        letters.add('b');

        assertTrue(letters.undo());
        assertEquals(List.of('a'), letters.snapshot());
    }

    @Test
    void endedStep_isNotContinued_alsoAfterAnUndoOfTheNextOne() {
        type("ab");
        mine.endStep();
        type("cd");
        mine.undo();
        assertEquals("ab", mine.toString());
        type("e");
        mine.undo();
        assertEquals("ab", mine.toString());

        mine.delete(1, 2);
        mine.endStep();
        mine.delete(0, 1);
        mine.undo();
        assertEquals("a", mine.toString());
    }

    @Test
    void wordIsOneStep_alsoIfItsMarksAreCorrected() {
        ReplicatedRichText page = replica.richText("page");
        page.append("our shop");
        page.markExactly(0, 8, "link", "x");
        page.unmark(3, 8, "link");
        List<Passage> before = page.passages();
        page.insert(3, "s");
        page.insert(4, "e");
        page.insert(5, "l");

        assertTrue(page.undo());
        assertEquals(before, page.passages());
    }

    @Test
    void handle_saysWhetherAnUndoOrARedoWouldChangeAnything() {
        link();
        assertFalse(mine.canUndo());
        mine.append("draft");
        assertTrue(mine.canUndo());
        assertFalse(mine.canRedo());
        mine.undo();
        assertFalse(mine.canUndo());
        assertTrue(mine.canRedo());
        mine.redo();

        theirs.clear();

        assertFalse(mine.canUndo());
        assertFalse(mine.undo());
    }

    @Test
    void whatOthersHaveDone_stays() {
        link();
        mine.append("one two");
        theirs.insert(7, " three");
        theirs.delete(0, 4);
        mine.replace(0, 3, "2");
        assertEquals("2 three", theirs.toString());

        assertTrue(mine.undo());
        assertEquals("two three", theirs.toString());
        assertTrue(mine.undo());
        assertEquals(" three", theirs.toString());
        assertFalse(mine.undo());
        assertTrue(mine.redo());
        assertEquals("two three", theirs.toString());
        assertEquals(mine.toString(), theirs.toString());
    }

    private void sync() {
        other.receiveAll(replica.deltasSince(other.version()));
        replica.receiveAll(other.deltasSince(replica.version()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void textTypedIntoADeletion_isBetweenItsNeighboursAgain(boolean compacts) {
        mine.append("from 9 to 5");
        sync();
        mine.delete(2, 11);
        theirs.insert(10, "1");
        theirs.insert(5, "1");
        sync();
        if (compacts) {
            replica.compact(List.of(replica.version(), other.version()));
        }

        assertTrue(mine.undo());
        assertEquals("from 19 to 15", mine.toString());
        assertTrue(mine.redo());
        assertEquals("fr11", mine.toString());
    }

    @Test
    void textTypedBesideAReplacement_isBesideWhatItReplaced() {
        link();
        mine.append("a cat sat");
        mine.replace(2, 5, "dog");
        theirs.insert(5, ")");
        theirs.insert(2, "(");

        assertTrue(mine.undo());

        assertEquals("a (cat) sat", theirs.toString());
    }

    @Test
    void failedUpdateOfAMapWithoutAReplica_usesNoStep() {
        var pages = ObservedRemoveMap.<String, Text, SequenceStore, TextChange>of(Text.type())
                .create(ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH)));
        History history = new History();
        pages.update("home", text -> text.recordIn(history, () -> text.append("draft")));

        assertThrows(
                IndexOutOfBoundsException.class,
                () -> pages.update("home", text -> {
                    text.undo(history);
                    text.delete(0, 1);
                }));

        assertTrue(history.canUndo());
        assertFalse(history.canRedo());
    }

    @Test
    void failedEditOfARichText_leavesNoStep() {
        RichText text = new RichText(ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH)));
        History history = new History();

        assertThrows(
                IndexOutOfBoundsException.class,
                () -> text.recordIn(
                        history,
                        () -> text.edit(plain -> {
                            plain.append("lost");
                            plain.delete(0, 5);
                        })));

        assertFalse(history.canUndo());
    }

    @Test
    void historyOfAnotherKindOfObject_isRefusedAndKeepsItsStep() {
        Text text = text(1);
        History history = new History();
        text.recordIn(history, () -> text.append("kept"));
        var list = new MovableList<String>(ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH)));

        assertThrows(IllegalArgumentException.class, () -> list.undo(history));

        text.undo(history);
        assertEquals("", text.value());
    }

    @Test
    void oldStep_followsItsTextThroughManyUndos() {
        mine.append("one two");
        for (int round = 0; round < 1_100; round++) {
            mine.delete(2, 5);
            mine.undo();
        }

        assertTrue(mine.undo());
        assertEquals("", mine.toString());
    }

    @Test
    void heldBackspace_isOneStepAndAllocatesInProportion() {
        long few = allocatedByBackspaces(500);
        long many = allocatedByBackspaces(8_000);

        assertTrue(many < 2 * 16 * few, few + " bytes for 500 keys, " + many + " for 8,000");
    }

    private static long allocatedByBackspaces(int keys) {
        Text text = text(1);
        String original = "0123456789".repeat(keys / 10);
        text.append(original);
        History history = new History();
        long allocated = allocatedBy(() -> {
            for (int left = keys; left > 0; left--) {
                text.recordIn(history, () -> text.delete(text.length() - 1, text.length()));
            }
        });
        text.undo(history);
        assertEquals(original, text.value());
        return allocated;
    }

    @Test
    void deletionBesideDeletedMarks_doesNotPayForThem() {
        long few = allocatedBesideDeletedMarks(50);
        long many = allocatedBesideDeletedMarks(800);

        assertTrue(many < 3 * few, few + " bytes beside 50 marks, " + many + " beside 800");
    }

    private static long allocatedBesideDeletedMarks(int marks) {
        RichText text = new RichText(ReplicaContext.of(ReplicaId.of(1), new HybridClock(() -> Instant.EPOCH)));
        text.append("head" + "ab ".repeat(marks) + "tail");
        for (int mark = 0; mark < marks; mark++) {
            text.markExactly(4 + 3 * mark, 6 + 3 * mark, "link", mark);
        }
        text.delete(4, 4 + 3 * marks);
        History history = new History();
        text.recordIn(history, () -> text.delete(3, 4));
        return allocatedBy(() -> text.recordIn(history, () -> text.delete(2, 3)));
    }

    private static long allocatedBy(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void editsWithAnotherHandle_stay() {
        mine.append("one");
        replica.text("notes").append(" two");

        assertFalse(replica.text("notes").undo());
        assertTrue(mine.undo());
        assertEquals(" two", mine.toString());
    }

    @Test
    void listsHaveAHistoryToo() {
        ReplicatedList<String> tasks = replica.list("tasks");
        tasks.addAll(List.of("sand", "paint", "dry"));
        tasks.remove(1);
        tasks.update(list -> {
            list.remove(0);
            list.add("sell");
        });

        assertTrue(tasks.undo());
        assertEquals(List.of("sand", "dry"), tasks.snapshot());
        assertTrue(tasks.undo());
        assertEquals(List.of("sand", "paint", "dry"), tasks.snapshot());
        assertTrue(tasks.redo());
        assertEquals(List.of("sand", "dry"), tasks.snapshot());
        tasks.undo();
        assertTrue(tasks.undo());
        assertEquals(List.of(), tasks.snapshot());
    }

    @Test
    void oldStepsAreForgotten() {
        Text text = text(1);
        History history = new History(2);
        for (String word : List.of("one ", "two ", "three ")) {
            text.recordIn(history, () -> text.append(word));
        }
        Causal<SequenceStore> delta = text.undo(history);
        text.undo(history);
        assertFalse(delta.isBottom());
        assertFalse(history.canUndo());
        assertTrue(text.undo(history).isBottom());
        assertEquals("one ", text.value());
        assertThrows(IllegalArgumentException.class, () -> new History(0));
    }

    private static void editAtRandom(Text text, char letter, SplittableRandom random) {
        int from = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), from + random.nextInt(4));
        String inserted = String.valueOf(letter).repeat(random.nextInt(3)) + (random.nextInt(4) == 0 ? " " : "");
        if (random.nextBoolean()) {
            text.insert(from, inserted);
        } else if (random.nextBoolean()) {
            text.delete(from, to);
        } else {
            text.replace(from, to, inserted);
        }
    }

    @Property(tries = 300)
    void allSteps_leadBackAndForthAgain(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Text text = text(1);
        History history = new History();
        List<String> values = new ArrayList<>(List.of(""));
        for (int step = 0; step < 20; step++) {
            for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
                text.recordIn(history, () -> editAtRandom(text, 'x', random));
                values.add(text.value());
            }
            int undone = random.nextInt(4);
            List<String> before = new ArrayList<>();
            for (int count = 0; count < undone && history.canUndo(); count++) {
                before.add(text.value());
                text.undo(history);
                assertTrue(values.contains(text.value()), "seed " + seed);
            }
            Collections.reverse(before);
            for (String value : before) {
                text.redo(history);
                assertEquals(value, text.value(), "seed " + seed);
            }
        }
        while (history.canUndo()) {
            text.undo(history);
        }
        assertEquals("", text.value(), "seed " + seed);
    }

    /** Another person only inserts, so in the end exactly what was inserted by that person is there, however often a deletion of it came and went. */
    @Property(tries = 300)
    void allSteps_leaveWhatAnotherHasInserted(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Text text = text(1);
        Text others = text(2);
        History history = new History(1_000);
        StringBuilder inserted = new StringBuilder();
        for (int step = 0; step < 40; step++) {
            text.recordIn(history, () -> editAtRandom(text, 'x', random));
            String letter = Character.toString('A' + step);
            others.insert(random.nextInt(others.length() + 1), letter);
            inserted.append(letter);
            switch (random.nextInt(6)) {
                case 0 -> text.undo(history);
                case 1 -> text.redo(history);
                case 2 -> text.join(others.state());
                case 3 -> others.join(text.state());
                case 4 -> {
                    text.join(others.state());
                    others.join(text.state());
                    text.compact(VersionVector.parse("1=10000,2=10000"));
                    others.compact(VersionVector.parse("1=10000,2=10000"));
                }
                default -> {}
            }
        }
        text.join(others.state());
        while (history.canUndo()) {
            text.undo(history);
        }
        others.join(text.state());
        assertEquals(text.value(), others.value(), "seed " + seed);
        String left =
                text.value().chars().sorted().mapToObj(Character::toString).collect(Collectors.joining());
        assertEquals(inserted.toString(), left, "seed " + seed);
    }

    /** Later edits of a step remove what earlier ones inserted, so restored elements are renamed within the step and in all others. */
    @Property(tries = 40)
    void stepsOfManyEdits_areUndoneAndRedoneExactly(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Text text = text(1);
        text.append("abcdefghijklmnopqrstuvwxyz".repeat(3));
        History history = new History();
        List<String> values = new ArrayList<>(List.of(text.value()));
        for (int step = 0; step < 6; step++) {
            text.recordIn(history, () -> {
                for (int edit = 1 + random.nextInt(20); edit > 0; edit--) {
                    int start = random.nextInt(text.length());
                    int end = Math.min(text.length(), start + 1 + random.nextInt(6));
                    text.replace(start, end, Integer.toString(100 + random.nextInt(9_000)));
                }
            });
            values.add(text.value());
        }
        int now = values.size() - 1;
        for (int walk = 0; walk < 8; walk++) {
            int goal = random.nextInt(values.size());
            while (now != goal) {
                if (goal < now) {
                    text.undo(history);
                    now--;
                } else {
                    text.redo(history);
                    now++;
                }
                assertEquals(values.get(now), text.value(), "seed " + seed);
            }
        }
    }

    @Test
    void undo_keepsTheOrderOfText_thatAnEarlierUndoHasPutInPlaceOfItsReplacement() {
        link();
        mine.append("abcd");
        mine.delete(1, 2);
        theirs.delete(1, 2);
        mine.replace(1, 2, "X");
        theirs.append("!");

        mine.undo();
        assertEquals("ad!", mine.toString());
        mine.undo();

        assertEquals("abd!", mine.toString());
        assertEquals("abd!", theirs.toString());
    }

    @Test
    void undoOfAReplaceAll_allocatesInProportionToIt() {
        long few = allocatedByUndo(100);
        long many = allocatedByUndo(1_600);

        assertTrue(many < 2 * 16 * few, few + " bytes for 100 replacements, " + many + " for 1,600");
    }

    private static long allocatedByUndo(int places) {
        Text text = text(1);
        String original = "one fish, ".repeat(places);
        text.append(original);
        History history = new History();
        text.recordIn(history, () -> {
            for (int place = 0; place < places; place++) {
                text.replace(10 * place + 4, 10 * place + 8, "bird");
            }
        });
        long allocated = allocatedBy(() -> text.undo(history));
        assertEquals(original, text.value());
        return allocated;
    }
}
