// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.RichTextChange.Marked;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** What a rich text reads from its inherited index equals what follows from all marks, character by character. */
class MarkIndexTest {

    private final AtomicLong millis = new AtomicLong(1_000);

    private RichText text(int replica) {
        HybridClock clock = new HybridClock(() -> Instant.ofEpochMilli(millis.incrementAndGet()));
        return new RichText(ReplicaContext.of(ReplicaId.of(replica), clock));
    }

    @Test
    void marksAndReports_equalAPlainRecomputation_betweenAnyVersions() {
        for (int seed = 0; seed < Scale.of(8); seed++) {
            Random random = new Random(seed);
            List<RichText> texts = List.of(text(1), text(2), text(3));
            List<History> histories = List.of(new History(), new History(), new History());
            List<Causal<RichStore>> deltas = new ArrayList<>();
            List<RichStore> versions = new ArrayList<>();
            deltas.add(texts.get(0).append("x".repeat(random.nextInt(120))));
            for (int step = 0; step < 250; step++) {
                int user = Math.max(0, random.nextInt(5) - 2);
                RichText text = texts.get(user);
                if (random.nextInt(3) == 0) {
                    text.join(deltas.get(random.nextInt(4) == 0 ? 0 : random.nextInt(deltas.size())));
                } else if (random.nextInt(40) == 0) {
                    text.join(texts.get(random.nextInt(3)).state());
                } else {
                    deltas.add(text.inOneDelta(() -> change(text, histories.get(user), random)));
                }
                /* the second text is never frozen, so that joins edit it in place */
                if (user == 1) {
                    text.value();
                } else if (user == 0 && random.nextInt(4) > 0) {
                    versions.add(text.frozenStore());
                    assertLatestVersion(text, versions, random, "seed " + seed + ", step " + step);
                }
            }
            for (RichText text : texts) {
                assertEquals(plainMarks(text.frozenStore()), marksOf(text), "seed " + seed);
            }
        }
    }

    private static void assertLatestVersion(RichText text, List<RichStore> versions, Random random, String seed) {
        RichStore now = versions.get(versions.size() - 1);
        RichStore previous = versions.get(Math.max(0, versions.size() - 2));
        RichStore any = versions.get(random.nextInt(versions.size()));
        assertEquals(plainMarks(now), marksOf(text), seed);
        assertReport(text, previous, now, seed);
        assertReport(text, any, now, seed);
        assertReport(text, now, any, seed);
        if (text.length() > 0) {
            int index = random.nextInt(text.length());
            assertEquals(marksOf(text).get(index), text.marksAt(index), seed);
        }
    }

    private static void change(RichText text, History history, Random random) {
        int start = random.nextInt(text.length() + 1);
        int end = Math.min(text.length(), start + random.nextInt(random.nextInt(8) == 0 ? 60 : 5));
        String name = "name " + random.nextInt(3);
        switch (random.nextInt(12)) {
            case 0 -> text.undo(history);
            case 1 -> text.redo(history);
            case 2, 3 -> text.recordIn(history, () -> text.insert(start, "new"));
            case 4 -> text.recordIn(history, () -> text.replace(start, end, "other"));
            case 5 -> text.recordIn(history, () -> text.delete(start, end));
            case 6, 7 -> text.recordIn(history, () -> text.mark(start, end, name, random.nextInt(2)));
            case 8, 9 -> text.recordIn(history, () -> text.markExactly(start, end, name, random.nextInt(2)));
            case 10 -> text.recordIn(history, () -> text.unmark(start, end, name));
            default -> {
                if (random.nextInt(12) == 0) {
                    text.removeAll();
                }
            }
        }
    }

    private static List<Map<String, Object>> marksOf(RichText text) {
        List<Map<String, Object>> marks = new ArrayList<>();
        text.value()
                .forEach(passage ->
                        marks.addAll(Collections.nCopies(passage.text().length(), passage.marks())));
        return marks;
    }

    /** Paints all marks over the characters, the latest last. */
    private static List<Map<String, Object>> plainMarks(RichStore store) {
        Order order = store.text().order();
        List<Map<String, Object>> characters = new ArrayList<>();
        while (characters.size() < order.length()) {
            characters.add(new HashMap<>());
        }
        List<MarkWrite> writes = new ArrayList<>();
        store.marks().forEach((key, concurrent) -> writes.addAll(MarkWrite.under(key, concurrent)));
        Collections.sort(writes);
        for (MarkWrite write : writes) {
            Mark mark = write.mark();
            int from = mark.startIn(order);
            int to = mark.endIn(order);
            if (from >= 0 && from < to) {
                characters.subList(from, to).forEach(marks -> marks.compute(mark.name(), (name, old) -> mark.value()));
            }
        }
        return characters;
    }

    private static void assertReport(RichText text, RichStore before, RichStore after, String seed) {
        RichTextChange change = Objects.requireNonNullElse(
                text.change(before, after), new RichTextChange(new TextChange(List.of()), List.of()));
        List<Map<String, Object>> old = plainMarks(before);
        for (TextChange.Splice splice : change.text().splices()) {
            old.subList(splice.index(), splice.index() + splice.removed()).clear();
            old.addAll(splice.index(), Collections.nCopies(splice.inserted().length(), Map.of()));
        }
        List<Map<String, Object>> now = plainMarks(after);
        List<Marked> expected = new ArrayList<>();
        for (int from = 0, to = 0; from < now.size(); from = to = Math.max(to, from + 1)) {
            while (to < now.size()
                    && now.get(to).equals(now.get(from))
                    && !now.get(to).equals(old.get(to))) {
                to++;
            }
            if (to > from) {
                expected.add(new Marked(from, to, now.get(from)));
            }
        }
        assertEquals(expected, change.marked(), seed);
    }

    @Test
    void aMarkThatArrivesBeforeItsText_takesEffectOnlyInTheCopyThatGetsTheText() {
        RichText author = text(1);
        RichText one = text(2);
        RichText other = text(3);
        one.join(author.append("red"));
        Causal<RichStore> door = author.append(" door");
        one.join(author.markExactly(1, 6, "link", "x"));
        assertEquals(Map.of(), one.marksAt(1));
        other.join(one.state());

        one.join(door);

        assertEquals(Map.of("link", "x"), one.marksAt(1));
        assertEquals(Map.of(), other.marksAt(1));
    }

    @Test
    void typingAndDeleting_keepTheIndex_evenWhereAMarkHasLostItsFirstCharacter() {
        RichText text = text(1);
        text.append("bold plain ".repeat(20));
        for (int word = 0; word < 20; word++) {
            text.mark(11 * word, 11 * word + 4, "bold", true);
        }
        MarkIndex before = MarkIndex.of(text.frozenStore());

        text.delete(55, 56);
        text.insert(57, "x");
        assertSame(before, MarkIndex.of(text.frozenStore()));
        text.insert(55, "x");

        assertSame(before.lineage(), MarkIndex.of(text.frozenStore()).lineage());
        assertEquals(Map.of(), text.marksAt(55));
    }
}
