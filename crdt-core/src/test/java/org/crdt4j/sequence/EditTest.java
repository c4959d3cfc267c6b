// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code edit(before, after)} changes what the user changed and nothing else, however large the changes are. */
class EditTest {

    private final Text alice = new Text(context(1));
    private final Text bob = new Text(context(2));

    private static ReplicaContext context(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH));
    }

    private static String words(int count, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder text = new StringBuilder();
        for (int word = 0; word < count; word++) {
            text.append(random.nextInt(4) == 0 ? "the" : Integer.toString(random.nextInt(50_000), 36));
            text.append(' ');
        }
        return text.toString();
    }

    private String merged(String base, String alices, String bobs) {
        bob.join(alice.append(base));
        alice.edit(base, alices);
        alice.join(bob.edit(base, bobs));
        return alice.value();
    }

    @ParameterizedTest
    @CsvSource({"replace", "undo"})
    void paragraphThatWasTypedAgain_getsTheChangeOfAnOlderForm(String way) {
        String paragraph =
                "Our train leaves at nine from platform four. Everyone carries their own ticket and some lunch.";
        String shown = "Trip\n" + paragraph + "\nBye\n";
        alice.append(shown);
        if (way.equals("replace")) {
            alice.replace(5, 5 + paragraph.length(), paragraph.replace("nine", "8:30"));
        } else {
            History history = new History();
            alice.edit(shown, shown.replace("nine", "8:30"));
            alice.recordIn(history, () -> alice.delete(5, 5 + paragraph.length()));
            alice.undo(history);
        }
        alice.edit(shown, shown.replace("lunch", "water"));

        assertEquals(shown.replace("nine", "8:30").replace("lunch", "water"), alice.value());
    }

    @ParameterizedTest
    @CsvSource({
        "Lock the gate water all plants|feed both cats|",
        "Lock the gate|water all plants feed both cats|",
        "Lock the gate water|all plants feed|both cats|"
    })
    void lineThatWasOnlyJoinedOrWrapped_isDeletedByAnOlderForm(String wrapped) {
        String shown = "Lock the gate\nwater all plants\nfeed both cats\n";
        alice.append(shown);
        alice.edit(shown, wrapped.replace('|', '\n'));
        alice.edit(shown, "Lock the gate\nfeed both cats\n");

        assertEquals("Lock the gate feed both cats ", alice.value().replaceAll("\\s+", " "));
    }

    @Test
    void wrappingAfterASentenceThatAnotherUserDeletes_leavesNoFullStop() {
        String text = merged("Lock up. Go home. Sleep well.", "Lock up. Go home.\nSleep well.", "Lock up. Sleep well.");

        assertEquals("Lock up. Sleep well.", text.replaceAll("\\s+", " "));
    }

    @Test
    void twoFormsThatTypeAtOnePlace_areNotMixed() {
        String first = "hello all";
        String second = "GOOD DAYS";
        for (int typed = 1; typed <= first.length(); typed++) {
            alice.edit(first.substring(0, typed - 1), first.substring(0, typed));
            alice.edit(second.substring(0, typed - 1), second.substring(0, typed));
        }

        assertEquals(second + first, alice.value());
    }

    @ParameterizedTest
    @CsvSource({
        "the weather today, the theatre today, the new harbour today, the new harbourtheatre today",
        "one two three, one ten two three, one three, one ten three",
        "buy bread now, buy butter now, buy now, buy butternow",
        "recieve it, receive it, recieves it, receives it",
        "cat, cats, bobcat, bobcats",
        "今日は晴れ, 今日は雨れ, 明日は晴れ, 明日は雨れ"
    })
    void concurrentEdits_keepWordsWhole(String base, String alices, String bobs, String expected) {
        assertEquals(expected, merged(base, alices, bobs));
    }

    /* A slash stands for a line break. The columns are the copy, the changed copy, the text meanwhile, and the result. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [ ] tea/           | [x] tea/              | [ ] jam/[ ] tea/            | [ ] jam/[x] tea/
            [ ] jam/[ ] tea/   | [ ] jam/[x] tea/      | [ ] tea/                    | [x] tea/
            [ ] tea/           | [ ] oil/[x] tea/      | [ ] tea now/                | [ ] oil/[x] tea now/
            [ ] get tea/       | [x] get tea/          | [ ] get jam/[ ] get my tea/ | [ ] get jam/[x] get my tea/
            [ ] tea/           | [ ] oil/[x] tea/      | [ ] jam/[ ] tea/            | [ ] oil/[ ] jam/[x] tea/
            go to A/go to B/   | go to A/run to B/     | go to B/go to C/            | run to B/go to C/
            tea/               | hot tea/              | jam/tea/                    | jam/hot tea/
            tea                | tea/jam               | tea now                     | tea now/jam
            tea                | tea now               | tea/jam                     | tea now/jam
            The end.           | An end.               | The start. The end.         | The start. An end.
            so happy           | so unhappy            | so very happy               | so very unhappy
            cat,sat            | cats,/sat             | bobcat,sat                  | bobcats,/sat
            Hi/a b c d/        | Hi/a b X d/           | a b c d e/Hi/               | a b X d e/Hi/
            雨です。             | 雪です。                | 雨が降る。雨です。               | 雨が降る。雪です。
            """)
    void changeOfACopy_staysInItsLineSentenceOrWord(String copy, String changed, String now, String expected) {
        alice.append(now.replace('/', '\n'));

        alice.edit(copy.replace('/', '\n'), changed.replace('/', '\n'));

        assertEquals(expected, alice.value().replace('\n', '/'));
    }

    /* The columns are the copy, the forms that another user has saved since, the changed copy, and the result. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [ ] tea/[ ] jam/     | [ ] jam/               | [x] tea/[ ] jam/     | [x] tea/[ ] jam/
            [ ] tea/[ ] jam/     | [ ] tea/[ ] oil/       | [ ] tea/[x] jam/     | [ ] tea/[x] jam/[ ] oil/
            [ ] tea/[ ] jam      | [ ] tea/[ ] oil        | [ ] tea/[x] jam      | [ ] tea/[x] jam/[ ] oil
            [ ] tea/[ ] jam      | [ ] tea                | [ ] tea/[x] jam      | [ ] tea/[x] jam
            tea/jam/oil          | tea                    | tea/jam now/oil      | tea/jam now
            [ ] tea/[ ] jam/     | [ ] tea/[ ] oil/       | [ ] tea/             | [ ] tea/[ ] oil/
            [ ] tea/[ ] jam      | [ ] tea/[ ] oil        | [ ] tea              | [ ] tea/[ ] oil
            [ ] tea/[ ] jam/     | [x] tea/[ ] jam/       | [ ] jam/             | [x] tea/[ ] jam/
            [x] tea/[ ] jam/A/   | [ ] tea/[ ] jam/A/     | A/                   | [ ] tea/A/
            A/[ ] tea/[ ] jam    | A/[x] tea/[ ] jam      | A                    | A/[x] tea
            A/[ ] tea/[ ] jam    | A/[ ] tea/[x] jam      | A                    | A/[x] jam
            A/[ ] tea/[ ] jam    | A/[ ] oil/[ ] jam      | A                    | A/[ ] oil
            A/[ ] tea/           | A/[x] tea/             | A/[ ] oil/           | A/[ ] oil/[x] tea/
            A/[ ] tea            | A/[x] tea              | A/[ ] oil            | A/[ ] oil/[x] tea
            A/[ ] tea/[ ] jam/   | A/[ ] oil/             | A/[ ] tea/[x] jam/   | A/[ ] oil/[x] jam/
            A/[ ] fix it/[ ] jam/ | A/[ ] jam/            | A/[x] jam/           | A/[x] jam/
            red tea/jam/         | tea/jam/               | jam/                 | jam/
            tea/jam/             | tea/oil/jam/           | jam/                 | oil/jam/
            tea/red jam/         | tea/                   | tea/jam/             | tea/
            tea/jam/             | tea/                   | tea/oil/jam/         | tea/oil/
            tea/jam              | tea                    | tea/jam/oil          | tea/oil
            A/[ ] get jam/       | A/>A/[ ] get oil/      | A/[x] get jam/       | A/[x] get jam/[ ] get oil/
            A/[ ] get jam/       | A/[ ] get oil/         | A/[x] get jam/       | A/[x] get oil/
            tea                  | jam                    | tea now              | jam now
            [ ] tea/[ ] jam/     | [x] tea/[ ] jam/       | [x] tea/[x] jam/     | [x] tea/[x] jam/
            [ ] tea/             | [x] tea now/           | [x] tea/             | [x] tea now/
            [ ] tea/[ ] jam/     | [x] jam/               | [ ] tea/[x] jam/     | [x] jam/
            to Cork by bus       | to Sligo by bus        | to Sligo by train    | to Sligo by train
            votes/               | votes/yes/             | votes/yes/           | votes/yes/yes/
            """)
    void oldForm_changesNoOtherLine_andRepeatsNoReplacement(
            String copy, String saved, String changed, String expected) {
        alice.append(copy.replace('/', '\n'));
        for (String form : saved.split(">", -1)) {
            alice.edit(alice.value(), form.replace('/', '\n'));
        }

        alice.edit(copy.replace('/', '\n'), changed.replace('/', '\n'));

        assertEquals(expected, alice.value().replace('\n', '/'));
    }

    @Test
    void textThatWasOverwrittenAsAWhole_isStillMergedByWords() {
        String copy = "Plan\nWe meet in Cork at noon.\n";
        alice.append(copy);
        alice.replace(0, copy.length(), copy.replace("Cork", "Sligo"));

        alice.edit(copy, copy.replace("noon", "six"));

        assertEquals("Plan\nWe meet in Sligo at six.\n", alice.value());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void oldForm_ticksItsOwnTask_whicheverWasDeleted(boolean hasCarriageReturn, boolean endsWithBreak) {
        String lineBreak = hasCarriageReturn ? "\r\n" : "\n";
        String end = endsWithBreak ? lineBreak : "";
        List<String> tasks = List.of("- [ ] Get tea", "- [ ] Get the jam", "- [ ] Ring Ann", "- [ ] Get oil");
        String copy = String.join(lineBreak, tasks) + end;
        for (int deleted = 0; deleted < tasks.size(); deleted++) {
            for (String task : tasks) {
                Text text = new Text(context(3));
                text.append(copy);
                List<String> lines = new ArrayList<>(tasks);
                lines.remove(deleted);
                text.edit(copy, String.join(lineBreak, lines) + end);
                lines.add("- [ ] Get salt");
                text.edit(text.value(), String.join(lineBreak, lines) + end);
                String ticked = task.replace("[ ]", "[x]");

                text.edit(copy, copy.replace(task, ticked));

                lines.remove(task);
                lines.add(ticked);
                assertEquals(
                        lines.stream().sorted().toList(),
                        text.value().lines().sorted().toList(),
                        "deleted " + deleted + ", " + ticked);
            }
        }
    }

    @Test
    void wordTypedBeforeOneWithTheSameLetter_takesNoPartOfIt() {
        RichText page = new RichText(context(1));
        page.append("the red door");
        page.markExactly(8, 12, "link", "x");
        for (int typed = 1; typed <= "dark ".length(); typed++) {
            page.edit(page.text(), "the red " + "dark ".substring(0, typed) + "door");
        }

        assertEquals(
                List.of(new Passage("the red dark ", Map.of()), new Passage("door", Map.of("link", "x"))),
                page.value());
    }

    @Test
    void letterThatDoublesAWord_isAppended() {
        assertEquals(
                List.of(new TextChange.Splice(1, 0, "1")),
                Text.difference("1", "11").splices());
    }

    @Test
    void rangeOfACopy_isReplacedWithoutAGuess_andKeepsWhatOthersHaveTypedIntoIt() {
        alice.append("ha ha ha");
        Cursor second = alice.cursorBefore(3);
        alice.replace("ha ha ha", 0, 3, "");
        assertEquals(0, alice.indexOf(second));

        alice.edit("ha ha", "Oh, ha ho ha");
        alice.replace("ha ha", 0, 5, "hi ");
        assertEquals("Oh, hi ho ", alice.value());
    }

    @Test
    void invalidRangeOfACopy_isRefusedAndChangesNothing() {
        alice.append("> a😀");

        assertThrows(IndexOutOfBoundsException.class, () -> alice.replace("a😀", 0, 4, ""));
        assertThrows(IllegalArgumentException.class, () -> alice.replace("a😀", 0, 2, ""));
        assertThrows(IllegalArgumentException.class, () -> alice.replace("a😀", 0, 1, "\uD83D"));
        assertEquals("> a😀", alice.value());
    }

    @Test
    void twoLongPastes_eachWithAChangeElsewhere_doubleNothing() {
        String top = words(1_500, 1);
        String bottom = words(1_500, 2);
        String first = words(1_200, 3);
        String second = words(1_200, 4);

        String merged =
                merged(top + bottom + "end", first + top + bottom + "end!", "> " + top + second + bottom + "end");

        String rest = top + second + bottom + "end!";
        assertTrue(merged.equals(first + "> " + rest) || merged.equals("> " + first + rest));
    }

    @Test
    void changeOfACopy_isMade_afterOthersHaveChangedMuch() {
        String copy = words(1_000, 1) + "OBSOLETE " + words(1_000, 2);
        String now = words(1_200, 3) + copy + "end";
        alice.append(now);

        alice.edit(copy, copy.replace("OBSOLETE", "new"));

        assertEquals(now.replace("OBSOLETE", "new"), alice.value());
    }

    @Test
    void longPaste_intoRepetitiveText_removesNothing() {
        String base = "ten chars ".repeat(1_000);

        List<TextChange.Splice> splices =
                Text.difference(base, words(1_200, 1) + base + "end").splices();

        assertEquals(0, splices.stream().mapToInt(TextChange.Splice::removed).sum());
    }

    @Test
    void difference_leadsToTheOtherText() {
        for (int seed = 0; seed < Scale.of(300); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int length = seed % 100 == 0 ? 4_000 : 30;
            String before = draw(random, length);
            String after = random.nextBoolean() ? draw(random, length) : draw(random, 4) + before + draw(random, 4);
            Text text = new Text(context(3));
            text.append(before);
            StringBuilder spliced = new StringBuilder(before);

            text.edit(before, after);
            Text.difference(before, after).applyTo(spliced);

            assertEquals(after, text.value(), "seed " + seed);
            assertEquals(after, spliced.toString(), "seed " + seed);
        }
    }

    @Test
    void changeOfACopy_losesNoNewText_whateverOthersHaveDone() {
        for (int seed = 0; seed < Scale.of(300); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            String copy = draw(random, 20);
            String changed = draw(random, 4) + (random.nextBoolean() ? copy : draw(random, 20)) + "#";
            String now = draw(random, 4) + (random.nextBoolean() ? copy : draw(random, 20)) + "@";
            Text text = new Text(context(3));
            text.append(now);

            text.edit(copy, changed);

            String result = Text.wellFormed(text.value());
            assertTrue(result.contains("#") && result.contains("@"), "seed " + seed);
        }
    }

    private static String draw(SplittableRandom random, int most) {
        List<String> parts = List.of("a", "b", "c", " ", "\n", ".", "日", "😀", "😁", "𝒜", "𝒞", "\u200D");
        StringBuilder drawn = new StringBuilder();
        for (int left = random.nextInt(most); left > 0; left--) {
            drawn.append(parts.get(random.nextInt(parts.size())));
        }
        return drawn.toString();
    }

    @Test
    void manyChangesOfAList_leaveAConcurrentRemoval() {
        List<Integer> base = IntStream.range(0, 3_000).boxed().toList();
        Sequence<Integer> one = new Sequence<>(context(1));
        Sequence<Integer> other = new Sequence<>(context(2));
        other.join(one.addAll(0, base));
        List<Integer> odd = new ArrayList<>(base);
        odd.removeIf(number -> number % 2 == 0);

        one.edit(base, odd);
        one.join(other.remove(1_501));

        odd.remove(Integer.valueOf(1_501));
        assertEquals(odd, one.value());
    }

    /* The last column has, for each new value, the index of the item that it is. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            milk; eggs; tea           | 12 eggs; tea              | 1 2
            milk; tea                 | beer; tea                 | -1 1
            tomatos; tea              | Tomatoes; tea             | 0 1
            milk; milk bread          | oat milk; milk bread      | 0 1
            call Ann; call Bob        | call Eve; call Bob        | -1 1
            call Ann; call Bob        | call Bob today            | 1
            salt; pepper              | salt and pepper           | -1
            red wine                  | red cabbage; wine vinegar | -1 -1
            Job[name=wash, done=no]; Job[name=dry, done=no] | Job[name=wash, done=yes]; Job[name=dry, done=no] | 0 1
            Job[name=wash, done=no]; Job[name=dry, done=no] | Job[name=iron, done=no]; Job[name=dry, done=no]  | -1 1
            """)
    void newValue_isAnItemOnlyIfItClearlyRewordsIt(String before, String after, String sources) {
        List<String> copy = List.of(before.split("; "));
        MovableList<String> list = new MovableList<>(context(1));
        list.addAll(0, copy);
        List<String> keys =
                IntStream.range(0, copy.size()).mapToObj(list.items()::key).toList();

        list.edit(copy, List.of(after.split("; ")));

        assertEquals(List.of(after.split("; ")), list.value());
        assertEquals(
                List.of(sources.split(" ")),
                IntStream.range(0, list.size())
                        .mapToObj(index -> "" + keys.indexOf(list.items().key(index)))
                        .toList());
    }

    /* The copy is "a b c d". The second column is what another user has done since. */
    @ParameterizedTest
    @CsvSource({
        "A b c d, move, b c d A",
        "a b x c d, move, b x c d a",
        "a x b c d, move, x b c d a",
        "b c d, move, b c d a",
        "b c d a, set, b c d Z",
        "b c d, set, Z b c d",
        "a x b c d, set, Z x b c d",
        "A b c d, remove, A b c d",
        "b c d a, remove, b c d",
        "A b c d, replace, A Z b c d"
    })
    void copyOfAMovableList_isMergedWithWhatHappenedSince(String changed, String meanwhile, String expected) {
        List<String> copy = List.of("a", "b", "c", "d");
        MovableList<String> list = new MovableList<>(context(1));
        list.addAll(0, copy);
        switch (meanwhile) {
            case "move" -> list.move(0, 3);
            case "set" -> list.set(0, "Z");
            case "remove" -> list.remove(0);
            default -> {
                list.remove(0);
                list.add(0, "Z");
            }
        }

        list.edit(copy, List.of(changed.split(" ")));

        assertEquals(expected, String.join(" ", list.value()));
    }
}
