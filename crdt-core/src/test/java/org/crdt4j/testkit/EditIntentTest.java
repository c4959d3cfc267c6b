// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.Place;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.MovableList;
import org.crdt4j.sequence.RichText;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A law of intent: what a person did not touch keeps its identity, marks and neighbours. Ann changes a copy and hands it back, while Bob edits
 * the object. The model knows what each of them has done to each word or item; the library sees only the two copies.
 */
class EditIntentTest {

    record Note(@MergeAs(Kind.TEXT) String content) {}

    record Page(@MergeAs(Kind.RICH_TEXT) String content) {}

    record Steps(@MergeAs(Kind.LIST) List<String> content) {}

    record Board(@MergeAs(Kind.MOVABLE_LIST) List<String> content) {}

    /** Hands back a changed copy. */
    interface Submit<V> {

        void edit(ReplicaObjects objects, V before, V after);
    }

    record Form<V>(Edited subject, Submit<V> submit) {

        void edit(TwoPeople people, V before, V after) {
            if (people.oneIn(3)) {
                people.ann.update(transaction -> submit.edit(transaction, before, after));
            } else {
                submit.edit(people.ann, before, after);
            }
        }

        @Override
        public String toString() {
            return subject.toString();
        }
    }

    static Stream<Form<String>> texts() {
        Stream<Form<String>> direct = Stream.concat(Edited.texts().stream(), Edited.richTexts().stream())
                .map(subject -> new Form<>(
                        subject,
                        (objects, before, after) -> subject.update(objects, live -> {
                            if (live instanceof RichText rich) {
                                rich.edit(before, after);
                            } else {
                                ((Text) live).edit(before, after);
                            }
                        })));
        Placement<Text> note = new Placement.InField<>(component(), Place::updateText);
        Placement<RichText> page = new Placement.InField<>(component(), Place::updateRichText);
        return Stream.concat(
                direct, Stream.of(inRecord("text", note, Note::new), inRecord("rich text", page, Page::new)));
    }

    static Stream<Form<List<String>>> lists() {
        Stream<Form<List<String>>> direct = Stream.concat(Edited.lists().stream(), Edited.movableLists().stream())
                .map(subject -> new Form<>(
                        subject,
                        (objects, before, after) -> subject.update(
                                objects, live -> Edited.asList(live).edit(before, after))));
        Placement<Sequence<String>> steps = new Placement.InField<>(component(), Place::updateList);
        Placement<MovableList<String>> board = new Placement.InField<>(component(), Place::updateMovableList);
        return Stream.concat(
                direct, Stream.of(inRecord("list", steps, Steps::new), inRecord("movable list", board, Board::new)));
    }

    private static <V> Form<V> inRecord(String type, Placement<? extends Editable> field, Function<V, Record> record) {
        return new Form<>(
                new Edited(type, field),
                (objects, before, after) ->
                        objects.document("record").write(record.apply(before), record.apply(after)));
    }

    /** The field of a record component. */
    private static Placement<Place> component() {
        return new Placement<>() {
            @Override
            public String name() {
                return "in a record";
            }

            @Override
            public CrdtType<?, ?, ?> type() {
                return Document.type();
            }

            @Override
            public String objectOf(String key) {
                return "record";
            }

            @Override
            public void update(ReplicaObjects objects, String key, Consumer<? super Place> change) {
                objects.document(objectOf(key)).update(document -> change.accept(document.at(key)));
            }

            @Override
            public void read(ReplicaObjects objects, String key, Consumer<? super Place> query) {
                update(objects, key, query);
            }
        };
    }

    /** Makes words that have no letter in common, so that none resembles another. */
    private static final class Words {

        private char unused = 'Ѐ';

        String next() {
            return new String(new char[] {unused++, unused++});
        }
    }

    @ParameterizedTest
    @MethodSource("texts")
    void untouchedWords_keepTheirCursorsMarksAndConcurrentEdits(Form<String> form) {
        TwoPeople.check(form, 15, people -> checkText(form, people));
    }

    private static void checkText(Form<String> form, TwoPeople people) {
        Words words = new Words();
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        List<String> untouched = new ArrayList<>();
        for (int count = 0; count < 7; count++) {
            String word = words.next();
            String separator = separator(people.random);
            before.append(word).append(separator);
            after.append(people.oneIn(6) ? words.next() + separator(people.random) : "");
            if (people.oneIn(2)) {
                untouched.add(word);
                after.append(word).append(people.oneIn(2) ? separator : separator(people.random));
            } else if (!people.oneIn(3)) {
                after.append(words.next()).append(separator(people.random));
            }
        }
        String copy = before.toString();
        Map<String, List<Cursor>> selections = new HashMap<>();
        form.subject.update(people.bob, live -> {
            Edited.insert(live, 0, List.of(copy));
            for (String word : untouched) {
                int start = copy.indexOf(word);
                selections.put(word, List.of(live.cursorBefore(start), live.cursor(start + word.length())));
                if (live instanceof RichText rich) {
                    rich.markExactly(start, start + word.length(), "link", word);
                }
            }
        });
        people.sync();
        boolean arrivesFirst = people.oneIn(2);
        String expected = after.toString();
        Map<String, String> meant = new HashMap<>();
        for (String word : untouched) {
            meant.put(word, people.oneIn(3) ? word.charAt(0) + "7" + word.charAt(1) : word);
            expected = expected.replace(word, meant.get(word));
            if (!meant.get(word).equals(word)) {
                form.subject.update(
                        people.bob,
                        live -> Edited.insert(
                                live, live.indexOf(selections.get(word).get(0)) + 1, List.of("7")));
            }
        }
        if (arrivesFirst) {
            people.sync();
        }
        form.edit(people, copy, after.toString());
        people.sync();

        String now = String.join("", form.subject.elements(people.bob));
        assertEquals(expected, now, "from " + copy);
        form.subject.update(
                people.bob,
                live -> selections.forEach((word, ends) -> {
                    int start = live.indexOf(ends.get(0));
                    int end = live.indexOf(ends.get(1));
                    assertEquals(
                            meant.get(word), now.substring(start, Math.max(start, end)), "from " + copy + " to " + now);
                    for (int index = start; live instanceof RichText rich && index < end; index++) {
                        assertEquals(Map.of("link", word), rich.marksAt(index), "from " + copy + " to " + now);
                    }
                }));
    }

    /** All lines begin alike, so most changes could lie in several places. */
    @ParameterizedTest
    @MethodSource("texts")
    void changeOfALine_staysInThatLine(Form<String> form) {
        TwoPeople.check(form, 15, people -> checkLines(form, people, false, false));
    }

    /** A browser converts the line breaks of the changed copy, and also those of an original in a hidden field. */
    @ParameterizedTest
    @MethodSource("texts")
    void copiesWithAnotherLineBreak_changeOnlyTheirLines(Form<String> form) {
        TwoPeople.check(form, 15, people -> checkLines(form, people, people.oneIn(2), true));
    }

    private static void checkLines(
            Form<String> form, TwoPeople people, boolean convertsOriginal, boolean convertsCopy) {
        Words words = new Words();
        String start = List.of("- [ ] ", "* [ ] pay the ", "[ ] ").get(people.random.nextInt(3));
        String lineBreak = people.oneIn(3) ? "\r\n" : "\n";
        StringBuilder before = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        List<StringBuilder> copies = List.of(new StringBuilder(), new StringBuilder());
        boolean[] hasChanged = new boolean[2];
        for (int count = 0; count < 8; count++) {
            String line = start + words.next();
            int person = people.random.nextInt(2);
            /* Next to a changed line, a new or a missing one might be a change of that line too. */
            int action = hasChanged[person] ? -1 : people.random.nextInt(8);
            String changed = changed(line, action, start + words.next(), lineBreak);
            String unchanged = action == 0 ? "" : line + lineBreak;
            before.append(unchanged);
            expected.append(changed);
            copies.get(person).append(changed);
            copies.get(1 - person).append(unchanged);
            hasChanged[person] = !changed.equals(unchanged);
            hasChanged[1 - person] &= action == 0;
            if (action == 0) {
                Stream.of(before, expected, copies.get(0), copies.get(1))
                        .forEach(text -> text.append(line + lineBreak));
            }
        }
        String copy = before.toString();
        form.subject.update(people.bob, live -> Edited.insert(live, 0, List.of(copy)));
        people.sync();
        String other = lineBreak.equals("\n") ? "\r\n" : "\n";
        String original = copy.replace(lineBreak, convertsOriginal ? other : lineBreak);
        String returned = convertsCopy ? other : lineBreak;
        boolean convertsText = convertsCopy && !convertsOriginal;
        form.submit.edit(people.bob, original, copies.get(1).toString().replace(lineBreak, returned));
        if (!people.oneIn(3) || convertsText) {
            people.sync();
        }
        form.edit(people, original, copies.get(0).toString().replace(lineBreak, returned));
        people.sync();

        assertEquals(
                expected.toString().replace(lineBreak, convertsText ? other : lineBreak),
                textAt(people.bob, form),
                "from " + copies);
    }

    private static String textAt(ReplicaObjects objects, Form<String> form) {
        return String.join("", form.subject.elements(objects));
    }

    private static void show(Form<String> form, TwoPeople people, String text) {
        form.subject.update(people.bob, live -> Edited.insert(live, 0, List.of(text)));
        people.sync();
    }

    /** Bob and then Ann hand back their copies of one text. */
    private static void assertMerged(Form<String> form, String shown, String bobs, String anns, String expected) {
        TwoPeople.check(form, 1, people -> {
            show(form, people, shown);
            form.submit.edit(people.bob, shown, bobs);
            people.sync();
            form.edit(people, shown, anns);
            people.sync();
            assertEquals(expected, textAt(people.bob, form));
        });
    }

    @ParameterizedTest
    @MethodSource("texts")
    void copyOfTheCurrentText_isStoredExactly(Form<String> form) {
        List<String> pieces = List.of("tea", " ", "}", "e\u0301", "\r", "\n", "\n", "\r\n", "\r\n");
        TwoPeople.check(form, 10, people -> {
            show(form, people, "tea\n");
            for (int count = 0; count < 10; count++) {
                StringBuilder copy = new StringBuilder("jam");
                people.random.ints(4, 0, pieces.size()).forEach(index -> copy.append(pieces.get(index)));
                String current = textAt(people.ann, form);
                form.edit(people, current, copy.toString());
                assertEquals(copy.toString(), textAt(people.ann, form), "from " + current);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("texts")
    void lastLine_getsAWholeLineBreak(Form<String> form) {
        assertMerged(form, "tea\njam", "tea", "tea 2 kg\r\njam", "tea 2 kg");
        assertMerged(form, "tea\noil\njam\n", "tea\r\noil", "tea\r\noil\r\njam 2\r\n", "tea\r\noil\r\njam 2");
        assertMerged(form, "tea\njam", "tea\r\nsoy\r\njam", "tea\r\njam\r\noil", "tea\r\nsoy\r\njam\r\noil");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void originalWithoutALineBreak_convertsNoLinesOfOthers(Form<String> form) {
        assertMerged(form, "tea", "jam\ntea", "tea\r\noil", "jam\ntea\noil");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void lineThatAProgramAppendsBetweenTwoForms_isConvertedToo(Form<String> form) {
        TwoPeople.check(form, 1, people -> {
            show(form, people, "tea\njam\noil\n");
            form.edit(people, "tea\njam\noil\n", "tea 2\r\njam\r\noil\r\n");
            int end = textAt(people.ann, form).length();
            form.subject.update(people.ann, live -> Edited.insert(live, end, List.of("rice\n")));

            form.edit(people, "tea\njam\noil\n", "tea\r\noil\r\n");

            assertEquals("tea 2\r\noil\r\nrice\r\n", textAt(people.ann, form));
        });
    }

    /** Ann's replica cannot tell her form from one whose original was in a hidden field. */
    @ParameterizedTest
    @MethodSource("texts")
    void editBesideAConversion_keepsAllLines_withMixedBreaks(Form<String> form) {
        TwoPeople.check(form, 1, people -> {
            show(form, people, "tea\njam\n");
            form.submit.edit(people.bob, "tea\njam\n", "tea\r\njam\r\n");
            form.edit(people, "tea\r\njam\r\n", "tea\r\njam\r\noil\r\n");
            people.sync();

            assertEquals("tea\r\njam\r\noil\n", textAt(people.bob, form));
        });
    }

    @ParameterizedTest
    @MethodSource("texts")
    void lastLineWithoutLetters_isNotTypedAgain(Form<String> form) {
        String shown = "list = [\n  1\n]";
        assertMerged(form, shown, shown + "\nsort", shown + "\nprint", shown + "\nprint\nsort");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void indenting_bringsNoDeletedLineBack(Form<String> form) {
        String shown = "open()\nlog()\nsend()\n";
        assertMerged(form, shown, "open()\nsend()\n", "\topen()\n\tlog()\n\tsend()\n", "\topen()\n\tsend()\n");
        assertMerged(form, shown, "open()\nsend()\n", "open()\n\tlog(1)\nsend()\n", "open()\n\tlog(1)\nsend()\n");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void swappedLettersThatBothCorrect_areCorrectedOnce(Form<String> form) {
        assertMerged(form, "Ask a freind.\n", "Ask a friend.\n", "Ask only a friend.\n", "Ask only a friend.\n");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void equalInsertBesideAnEqualRemoval_isMadeTwice(Form<String> form) {
        for (String shown : List.of("Our? restaurant\n", "Our old restaurant\n", "Our restaurrant\n")) {
            assertMerged(form, shown, "Our restaurant +1\n", "Our restaurant +1\n", "Our restaurant +1 +1\n");
        }
    }

    /** The lines of each script share letters and signs, but no word. Japanese and Thai have no spaces. */
    @ParameterizedTest
    @MethodSource("texts")
    void rewrittenLine_staysWhole_inEachScript(Form<String> form) {
        List<List<String>> scripts = List.of(
                List.of("Buy some milk", "Call our bank", "Book a table"),
                List.of("किताब पढ़ो", "कहानी लिखो", "कमरा धोना"),
                List.of("كَتَبَ الوَلَدُ", "كَبِيرٌ بَيْتُنَا", "كُلُّ يَوْمٍ"),
                List.of("re\u0301sume\u0301 pre\u0302t", "re\u0301union pre\u0301vue", "re\u0301gler l'addition"),
                List.of("あしたはあめがふります", "わたしはねこがすきです", "きのうはともだちがきました"),
                List.of("วันนี้ฝนตกหนัก", "เขาชอบกินข้าวผัด", "แมวนอนบนโต๊ะ"));
        for (List<String> lines : scripts) {
            List<String> texts =
                    lines.stream().map(line -> "1\n" + line + "\n2\n").toList();
            assertMerged(form, texts.get(0), texts.get(1), "1\n2\n", texts.get(1));
            assertMerged(form, texts.get(0), "1\n2\n", texts.get(1), texts.get(1));
            String both = "1\n" + lines.get(2) + "\n" + lines.get(1) + "\n2\n";
            assertMerged(form, texts.get(0), texts.get(1), texts.get(2), both);
        }
    }

    @ParameterizedTest
    @MethodSource("texts")
    void wordWithAccentsOrVowelSigns_isReplacedAsAWhole(Form<String> form) {
        Map.of("किताब", "कहानी", "كَتَبَ", "كَبِيرٌ", "re\u0301sume\u0301", "re\u0301union")
                .forEach((old, word) ->
                        assertMerged(form, "a (" + old + ")\n", "a (" + word + ")\n", "a ()\n", "a (" + word + ")\n"));
    }

    /* Action 0 adds another line. */
    private static String changed(String line, int action, String another, String lineBreak) {
        return switch (action) {
            case 0 -> another + lineBreak;
            case 1 -> "";
            case 2, 3 -> line.replace("[ ]", "[x]") + lineBreak;
            case 4 -> line + " today" + lineBreak;
            case 5 -> another + lineBreak + line.replace("[ ]", "[x]") + lineBreak;
            default -> line + lineBreak;
        };
    }

    private static String separator(SplittableRandom random) {
        List<String> separators = List.of(" ", " ", ", ", ". ", "\n", " (", "-");
        return separators.get(random.nextInt(separators.size()));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void changesOfOtherItems_areAllKept(Form<List<String>> form) {
        TwoPeople.check(form, 25, people -> checkList(form, people));
    }

    private static void checkList(Form<List<String>> form, TwoPeople people) {
        Words words = new Words();
        List<String> copy = Stream.generate(words::next).limit(7).toList();
        form.subject.update(people.bob, live -> Edited.insert(live, 0, copy));
        people.sync();
        List<String> after = new ArrayList<>();
        Set<String> expected = new HashSet<>();
        Map<String, Cursor> untouched = new HashMap<>();
        for (String item : copy) {
            if (people.oneIn(6)) {
                after.add(words.next());
            }
            int ann = people.random.nextInt(5);
            switch (ann) {
                case 0 -> after.add(item + " " + words.next());
                case 1 -> after.add(words.next());
                case 2 -> {}
                default -> after.add(item);
            }
            /* two who reword one item have a real conflict */
            if (ann != 0 && people.oneIn(3)) {
                String reworded = words.next() + " " + item;
                expected.add(reworded);
                form.subject.update(people.bob, live -> reword(live, item, reworded));
            } else if (ann > 2 && people.oneIn(4)) {
                form.subject.update(
                        people.bob,
                        live -> Edited.asList(live)
                                .remove(Edited.elementsOf(live).indexOf(item)));
            } else if (ann > 2) {
                expected.add(item);
                untouched.put(item, form.subject.read(people.ann, live -> live.cursorBefore(copy.indexOf(item))));
            }
        }
        after.stream().filter(item -> !copy.contains(item)).forEach(expected::add);
        List<String> ofBob = form.subject.elements(people.bob);
        if (people.oneIn(2)) {
            people.sync();
        }
        form.edit(people, copy, after);
        people.sync();

        List<String> now = form.subject.elements(people.bob);
        String story = "from " + copy + " by " + after + " and " + ofBob + " to " + now;
        assertEquals(expected.stream().sorted().toList(), now.stream().sorted().toList(), story);
        assertTrue(hasOrderOf(after, now) && hasOrderOf(ofBob, now), story);
        untouched.forEach((item, cursor) -> assertEquals(
                Integer.valueOf(now.indexOf(item)),
                form.subject.read(people.bob, live -> live.indexOf(cursor)),
                story));
    }

    private static void reword(Editable live, String item, String value) {
        int index = Edited.elementsOf(live).indexOf(item);
        if (live instanceof MovableList<?>) {
            Edited.asMovable(live).set(index, value);
        } else {
            Edited.remove(live, index, index + 1);
            Edited.insert(live, index, List.of(value));
        }
    }

    private static boolean hasOrderOf(List<String> seen, List<String> now) {
        return seen.stream()
                .filter(now::contains)
                .toList()
                .equals(now.stream().filter(seen::contains).toList());
    }

    /** The items that a copy lacks are those that have arrived since, and those that a record cannot show. */
    @ParameterizedTest
    @MethodSource("lists")
    void itemsThatTheCopyLacks_keepTheirPlaceAmongEqualItems(Form<List<String>> form) {
        TwoPeople.check(form, 15, people -> {
            Words words = new Words();
            List<String> stored = new ArrayList<>();
            List<String> copy = new ArrayList<>();
            List<String> after = new ArrayList<>();
            List<String> expected = new ArrayList<>();
            for (int count = 0; count < 8; count++) {
                boolean isLacking = people.oneIn(3);
                stored.add(isLacking ? words.next() : "same");
                expected.add(!isLacking && people.oneIn(3) ? words.next() : stored.get(count));
                if (!isLacking) {
                    copy.add("same");
                    after.add(expected.get(count));
                }
            }
            if (!copy.isEmpty() && people.oneIn(2)) {
                after.add("last");
                expected.add("last");
            }
            form.subject.update(people.ann, live -> Edited.insert(live, 0, stored));

            form.edit(people, copy, after);

            assertEquals(expected, form.subject.elements(people.ann), "from " + stored);
        });
    }
}
