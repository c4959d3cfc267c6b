// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.RichText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A law of intent: a user who only types and deletes changes no mark that another user makes meanwhile. All characters differ. */
class MarkIntentTest {

    private static final List<String> NAMES = List.of("colour", "link");

    private char unused;

    static List<Edited> richTexts() {
        return Edited.richTexts();
    }

    @ParameterizedTest
    @MethodSource("richTexts")
    void keystrokes_leaveTheMarksOfOthers(Edited subject) {
        TwoPeople.check(subject, 60, people -> check(subject, people));
    }

    private void check(Edited subject, TwoPeople people) {
        unused = 'Ѐ';
        edit(subject, people.bob, text -> text.append(fresh(6)));
        people.sync();
        for (int marks = 0; marks < 3; marks++) {
            edit(subject, people.oneIn(2) ? people.ann : people.bob, text -> mark(text, people, new HashMap<>()));
            people.sync();
        }
        /* Each correction of a correction takes the next logical time, so several keys are ordered only against a later millisecond. */
        int keys = 1 + people.random.nextInt(4);
        if (keys > 1) {
            people.passOneMillisecond();
        }
        /* by character and name, the value that Bob has given */
        Map<Character, Map<String, Object>> meant = new HashMap<>();
        for (int edits = 0; edits < 2; edits++) {
            edit(subject, people.bob, text -> text.insert(people.random.nextInt(text.length() + 1), fresh(2)));
        }
        for (int marks = 0; marks < 2; marks++) {
            edit(subject, people.bob, text -> mark(text, people, meant));
        }
        for (int key = 0; key < keys; key++) {
            edit(subject, people.ann, text -> type(text, people));
        }
        if (people.oneIn(2)) {
            people.compact();
        }
        people.sync();

        assertEquals(valueAt(subject, people.ann), valueAt(subject, people.bob));
        edit(
                subject,
                people.ann,
                text -> meant.forEach((character, marks) -> {
                    int index = text.text().indexOf(character);
                    if (index >= 0) {
                        marks.forEach((name, value) -> assertEquals(
                                value,
                                text.marksAt(index).getOrDefault(name, ""),
                                name + " of " + character + " in " + text.value()));
                    }
                }));
    }

    private void type(RichText text, TwoPeople people) {
        int end = people.random.nextInt(text.length() + 1);
        int start = Math.max(0, end - people.random.nextInt(3));
        if (people.oneIn(3)) {
            text.replace(start, end, fresh(1));
        } else {
            text.delete(start, end);
            text.insert(start, fresh(1));
        }
    }

    private void mark(RichText text, TwoPeople people, Map<Character, Map<String, Object>> meant) {
        int start = people.random.nextInt(text.length());
        int end = start + 1 + people.random.nextInt(text.length() - start);
        String name = NAMES.get(people.random.nextInt(NAMES.size()));
        String value = people.oneIn(4) ? "" : fresh(1);
        if (value.isEmpty()) {
            text.unmark(start, end, name);
        } else if (name.equals("link")) {
            text.markExactly(start, end, name, value);
        } else {
            text.mark(start, end, name, value);
        }
        for (char character : text.text().substring(start, end).toCharArray()) {
            meant.computeIfAbsent(character, none -> new HashMap<>()).put(name, value);
        }
    }

    private String fresh(int count) {
        StringBuilder characters = new StringBuilder();
        while (characters.length() < count) {
            characters.append(unused++);
        }
        return characters.toString();
    }

    private static void edit(Edited subject, Replica user, Consumer<RichText> change) {
        subject.update(user, live -> change.accept((RichText) live));
    }

    private static Object valueAt(Edited subject, Replica user) {
        return subject.read(user, live -> ((RichText) live).value());
    }
}
