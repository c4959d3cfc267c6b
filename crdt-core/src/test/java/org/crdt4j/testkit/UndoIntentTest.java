// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.History;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A law of intent: after any concurrent edits, an undo takes back one's own step and nothing else. Ann makes steps while Bob edits, and then
 * undoes and redoes them. The model knows only what each of them has done and seen.
 */
class UndoIntentTest {

    static Stream<Edited> sequences() {
        return Stream.of(Edited.texts(), Edited.richTexts(), Edited.lists()).flatMap(List::stream);
    }

    static List<Edited> movableLists() {
        return Edited.movableLists();
    }

    static Stream<Edited> all() {
        return Stream.concat(sequences(), movableLists().stream());
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void undo_leavesTheElementsAndMarksOfOthersWhereTheyWere(Edited subject) {
        TwoPeople.check(subject, 15, people -> new Splicing(subject, people).run());
    }

    @ParameterizedTest
    @MethodSource("movableLists")
    void undo_leavesTheValuesAndMovesOfOthers(Edited subject) {
        TwoPeople.check(subject, 25, people -> new Moving(subject, people).run());
    }

    @ParameterizedTest
    @MethodSource("all")
    void failedUpdate_leavesNoStepAndUsesNone(Edited subject) {
        TwoPeople.check(subject, 4, people -> new Failing(subject, people).run());
    }

    @ParameterizedTest
    @MethodSource("all")
    void undo_takesBackOneAction(Edited subject) {
        TwoPeople.check(subject, 10, people -> new Typing(subject, people).run());
    }

    /** One case. All elements differ, so a restored element is known by its value. */
    private abstract static class Case {

        final Edited subject;
        final TwoPeople people;
        final History history = new History();
        private char unused = 'A';

        Case(Edited subject, TwoPeople people) {
            this.subject = subject;
            this.people = people;
        }

        final List<String> fresh(int count) {
            return Stream.generate(() -> String.valueOf(unused++)).limit(count).toList();
        }

        final int below(int bound) {
            return people.random.nextInt(bound);
        }

        final void byAnn(Consumer<Editable> change) {
            if (people.oneIn(3)) {
                people.ann.update(transaction -> subject.update(transaction, change));
            } else {
                subject.update(people.ann, change);
            }
        }

        final void step(Consumer<Editable> edits) {
            byAnn(live -> live.recordIn(history, () -> edits.accept(live)));
        }

        final void undo() {
            byAnn(live ->
                    assertEquals(history.canUndoIn(live), !live.undo(history).isBottom(), "can undo"));
        }

        final void redo() {
            byAnn(live ->
                    assertEquals(history.canRedoIn(live), !live.redo(history).isBottom(), "can redo"));
        }

        final List<String> agreed() {
            people.sync();
            assertEquals(subject.elements(people.ann), subject.elements(people.bob));
            return subject.elements(people.ann);
        }

        static void assertSameOrder(List<String> seen, List<String> now) {
            assertEquals(
                    seen.stream().filter(now::contains).toList(),
                    now.stream().filter(seen::contains).toList(),
                    "the order of " + seen + " in " + now);
        }
    }

    private static final class Splicing extends Case {

        private static final List<String> MARKS = List.of("bold", "link");

        /* for each of Ann's steps */
        private final List<Set<String>> added = new ArrayList<>();
        private final List<Set<String>> removed = new ArrayList<>();
        private final Set<String> ofOthers = new HashSet<>();
        private final Set<String> removedByBob = new HashSet<>();
        private final Set<String> signatures = new HashSet<>();
        private final List<List<String>> seenByBob = new ArrayList<>();
        private final List<List<String>> seenByAnn = new ArrayList<>();

        /* by name and character, the value of a mark without Ann's steps; absent where Bob has marked without seeing the character */
        private final Map<String, Map<String, Object>> marks = new HashMap<>();

        Splicing(Edited subject, TwoPeople people) {
            super(subject, people);
        }

        void run() {
            List<String> start = fresh(8);
            ofOthers.addAll(start);
            subject.update(people.oneIn(2) ? people.ann : people.bob, live -> Edited.insert(live, 0, start));
            MARKS.forEach(name -> start.forEach(element ->
                    marks.computeIfAbsent(name, none -> new HashMap<>()).put(element, "")));
            people.sync();
            subject.update(people.bob, this::markForBob);
            people.sync();
            for (int steps = 1 + below(4); steps > 0; steps--) {
                step(this::editForAnn);
                for (int edits = below(4); edits > 0; edits--) {
                    if (people.oneIn(4)) {
                        people.sync();
                    }
                    subject.update(people.bob, this::editForBob);
                }
            }
            List<String> last = agreed();
            if (people.oneIn(2)) {
                compactAfterOtherRemovals();
            }
            for (int left = added.size() - 1; left >= 0; left--) {
                undo();
                check(left);
            }
            subject.update(people.bob, this::checkMarks);
            added.forEach(step -> redo());
            assertEquals(last, agreed(), "after all redos");
        }

        /* A sequence keeps its latest tombstones in any case, so Bob makes more.  */
        private void compactAfterOtherRemovals() {
            people.compact();
            subject.update(people.bob, live -> {
                List<String> elements = Edited.elementsOf(live);
                for (int round = 0; round < 300; round++) {
                    Edited.insert(live, elements.size(), List.of("-"));
                    Edited.remove(live, elements.size(), elements.size() + 1);
                }
            });
            people.compact();
            people.compact();
            people.sync();
        }

        /* Bob never removes a signature, so each step keeps an effect. */
        private void editForAnn(Editable live) {
            Set<String> before = new HashSet<>(Edited.elementsOf(live));
            seenByAnn.add(Edited.elementsOf(live));
            int from = below(before.size() + 1);
            int to = Math.min(before.size(), from + below(7));
            if (live instanceof RichText text && people.oneIn(3)) {
                mark(text, from, to, MARKS.get(below(2)), people.oneIn(3) ? "" : "Ann's");
            } else {
                Edited.remove(live, from, to);
                Edited.insert(live, from, fresh(below(3)));
            }
            for (String signature : fresh(2)) {
                Edited.insert(live, Edited.elementsOf(live).size() * below(2), List.of(signature));
                signatures.add(signature);
            }
            Set<String> after = new HashSet<>(Edited.elementsOf(live));
            added.add(without(after, before));
            removed.add(without(before, after));
        }

        private void editForBob(Editable live) {
            List<String> before = Edited.elementsOf(live);
            int index = below(before.size() + 1);
            if (people.oneIn(4) && index < before.size() && !signatures.contains(before.get(index))) {
                removedByBob.add(before.get(index));
                Edited.remove(live, index, index + 1);
            } else if (live instanceof RichText && people.oneIn(3)) {
                markForBob(live);
            } else {
                List<String> typed = fresh(1 + below(2));
                ofOthers.addAll(typed);
                Edited.insert(live, index, typed);
                marks.values().forEach(values -> values.keySet().retainAll(before)); // typing may write marks
            }
            seenByBob.add(Edited.elementsOf(live));
        }

        private void markForBob(Editable live) {
            if (live instanceof RichText text) {
                List<String> elements = Edited.elementsOf(live);
                int from = below(elements.size() + 1);
                int to = from + below(elements.size() - from + 1);
                String name = MARKS.get(below(2));
                String value = people.oneIn(4) ? "" : fresh(1).get(0);
                mark(text, from, to, name, value);
                marks.get(name).keySet().retainAll(elements);
                elements.subList(from, to).forEach(element -> marks.get(name).put(element, value));
            }
        }

        private static void mark(RichText text, int from, int to, String name, String value) {
            if (value.isEmpty()) {
                text.unmark(from, to, name);
            } else if (name.equals("link")) {
                text.markExactly(from, to, name, value);
            } else {
                text.mark(from, to, name, value);
            }
        }

        private void check(int steps) {
            List<String> now = agreed();
            Set<String> expected = new TreeSet<>(ofOthers);
            added.subList(0, steps).forEach(expected::addAll);
            removed.subList(0, steps).forEach(expected::removeAll);
            Set<String> removedByAnn = new HashSet<>();
            removed.forEach(removedByAnn::addAll);
            /* what both have removed comes back with the undo of one */
            expected.removeAll(without(removedByBob, removedByAnn));
            assertEquals(List.copyOf(expected), now.stream().sorted().toList(), "with " + steps + " steps");
            assertSameOrder(seenByAnn.get(steps), now);
            seenByBob.forEach(earlier -> assertSameOrder(earlier, now));
        }

        private void checkMarks(Editable live) {
            if (live instanceof RichText text) {
                List<String> elements = Edited.elementsOf(live);
                marks.forEach((name, values) -> values.forEach((element, value) -> {
                    if (elements.contains(element) && !removedByBob.contains(element)) {
                        Object found = text.marksAt(elements.indexOf(element)).getOrDefault(name, "");
                        assertEquals(value, found, name + " of " + element + " in " + text.value());
                    }
                }));
            }
        }

        private static Set<String> without(Set<String> all, Set<String> some) {
            Set<String> rest = new HashSet<>(all);
            rest.removeAll(some);
            return rest;
        }
    }

    /** The first character of a value says which item it is. */
    private static final class Moving extends Case {

        private final Map<String, String> withoutAnn = new HashMap<>();
        private final Set<String> movedByAnn = new HashSet<>();
        private final Set<String> movedByBob = new HashSet<>();
        private final List<String> start = fresh(5);

        Moving(Edited subject, TwoPeople people) {
            super(subject, people);
        }

        void run() {
            start.forEach(item -> withoutAnn.put(item, item));
            subject.update(people.bob, live -> Edited.insert(live, 0, start));
            people.sync();
            for (int steps = below(4); steps > 0; steps--) {
                step(this::editForAnn);
                people.sync();
                subject.update(people.bob, this::editForBob);
                people.sync();
            }
            /* one more edit each, concurrently and in either order */
            List<Runnable> last =
                    List.of(() -> step(this::editForAnn), () -> subject.update(people.bob, this::editForBob));
            int first = below(2);
            last.get(first).run();
            last.get(1 - first).run();
            List<String> before = agreed();
            if (people.oneIn(3)) {
                people.compact();
            }
            while (history.canUndo()) {
                undo();
            }
            List<String> now = agreed();
            check(before, now);
        }

        private void check(List<String> before, List<String> now) {
            withoutAnn.forEach((item, value) -> assertTrue(now.contains(value), value + " is not in " + now));
            List<String> items = itemsOf(now);
            items.forEach(item ->
                    assertTrue(withoutAnn.containsKey(item) || movedByBob.contains(item), item + " is left in " + now));
            assertSameOrder(
                    start.stream().filter(item -> !movedByBob.contains(item)).toList(), items);
            assertSameOrder(
                    itemsOf(before).stream()
                            .filter(item -> !movedByAnn.contains(item))
                            .toList(),
                    items);
            movedByBob.forEach(item -> assertTrue(items.contains(item), "the moved " + item + " is not in " + now));
        }

        private static List<String> itemsOf(List<String> values) {
            return values.stream().map(value -> value.substring(0, 1)).toList();
        }

        private void editForAnn(Editable live) {
            MovableList<String> list = Edited.asMovable(live);
            int index = below(list.size());
            String item = list.get(index).substring(0, 1);
            switch (below(4)) {
                case 0 -> list.add(index, fresh(1).get(0));
                case 1 -> list.set(index, item + fresh(1).get(0));
                case 2 -> list.remove(index);
                default -> {
                    movedByAnn.add(item);
                    list.move(index, below(list.size()));
                }
            }
        }

        private void editForBob(Editable live) {
            MovableList<String> list = Edited.asMovable(live);
            int index = below(list.size());
            int to = below(list.size());
            String item = list.get(index).substring(0, 1);
            if (people.oneIn(2) && to != index) {
                list.move(index, to);
                movedByBob.add(item);
            } else {
                list.set(index, item + fresh(1).get(0));
                withoutAnn.put(item, list.get(index));
            }
        }
    }

    /** Ann adds and removes elements at the end. Only single characters of a text join, and only until she ends the step. */
    private static final class Typing extends Case {

        Typing(Edited subject, TwoPeople people) {
            super(subject, people);
        }

        void run() {
            boolean isText = subject.type().endsWith("text");
            List<List<String>> beforeSteps = new ArrayList<>();
            int lastKey = 0;
            subject.update(people.ann, live -> Edited.insert(live, 0, fresh(1)));
            for (int action = 0; action < 12; action++) {
                List<String> before = subject.elements(people.ann);
                int count = people.oneIn(3) ? 2 : 1;
                int change = before.size() > count && people.oneIn(3) ? -count : count;
                step(live -> {
                    Edited.remove(live, before.size() + Math.min(0, change), before.size());
                    Edited.insert(live, Edited.elementsOf(live).size(), fresh(Math.max(0, change)));
                });
                if (change != lastKey) {
                    beforeSteps.add(0, before);
                }
                lastKey = isText && count == 1 ? change : 0;
                if (people.oneIn(4)) {
                    history.endStep();
                    lastKey = 0;
                }
            }
            for (List<String> expected : beforeSteps) {
                undo();
                assertEquals(expected, agreed());
            }
        }
    }

    /** The model is a list of the values after each step. */
    private static final class Failing extends Case {

        private final List<List<String>> values = new ArrayList<>();

        Failing(Edited subject, TwoPeople people) {
            super(subject, people);
        }

        void run() {
            subject.update(people.ann, live -> Edited.insert(live, 0, fresh(4)));
            values.add(subject.elements(people.ann));
            int now = 0;
            for (int action = 0; action < 12; action++) {
                fail();
                assertEquals(now > 0, history.canUndo(), "can undo");
                assertEquals(now < values.size() - 1, history.canRedo(), "can redo");
                if (now > 0 && people.oneIn(3)) {
                    undo();
                    now--;
                } else if (now < values.size() - 1 && people.oneIn(2)) {
                    redo();
                    now++;
                } else {
                    step(this::replace);
                    values.subList(++now, values.size()).clear();
                    values.add(subject.elements(people.ann));
                }
                assertEquals(values.get(now), agreed());
            }
        }

        private void replace(Editable live) {
            int index = below(Edited.elementsOf(live).size());
            Edited.remove(live, index, index + 1);
            Edited.insert(live, index, fresh(1 + below(2)));
        }

        private void fail() {
            Consumer<Editable> changes = live -> {
                for (int count = 1 + below(3); count > 0; count--) {
                    switch (below(3)) {
                        case 0 -> live.undo(history);
                        case 1 -> live.redo(history);
                        default -> live.recordIn(history, () -> replace(live));
                    }
                }
            };
            assertThrows(CancellationException.class, () -> {
                if (subject.placement().isNested() && people.oneIn(2)) {
                    byAnn(changes.andThen(live -> refuse()));
                }
                people.ann.update(transaction -> {
                    subject.update(transaction, changes);
                    refuse();
                });
            });
        }

        private static void refuse() {
            throw new CancellationException();
        }
    }
}
