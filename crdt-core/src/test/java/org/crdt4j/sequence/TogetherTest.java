// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What one person writes stays together, wherever others write meanwhile. */
class TogetherTest {

    private static final int HISTORIES = 500;
    private static final int EDITS = 30;

    /** A replica whose user writes one letter only, and what it has sent. */
    private static final class Writer {

        private final char letter;
        private final Text text;
        private final List<Causal<SequenceStore>> sent = new ArrayList<>();
        private final int[] received;

        Writer(int number, int replicaId, int writers) {
            letter = (char) ('a' + number);
            text = new Text(ReplicaContext.of(ReplicaId.of(replicaId), new HybridClock(() -> Instant.EPOCH)));
            received = new int[writers];
        }

        /** Writes at the beginning, at the end or within what it has written before. */
        void writeOn(Random random) {
            int first = text.value().indexOf(letter);
            int last = text.value().lastIndexOf(letter);
            int place = first < 0
                    ? 0
                    : switch (random.nextInt(3)) {
                        case 0 -> first;
                        case 1 -> last + 1;
                        default -> first + random.nextInt(last - first + 2);
                    };
            sent.add(text.insert(place, String.valueOf(letter).repeat(1 + random.nextInt(2))));
        }

        void receive(int number, Writer other) {
            while (received[number] < other.sent.size()) {
                text.join(other.sent.get(received[number]++));
            }
        }
    }

    private static List<Writer> writers(int count, Random random) {
        List<Integer> replicaIds =
                new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
        Collections.shuffle(replicaIds, random);
        return IntStream.range(0, count)
                .mapToObj(number -> new Writer(number, replicaIds.get(number), count))
                .toList();
    }

    private static void exchange(List<Writer> writers) {
        for (Writer writer : writers) {
            for (int other = 0; other < writers.size(); other++) {
                writer.receive(other, writers.get(other));
            }
        }
    }

    @ParameterizedTest(name = "{0} writers who receive after {1} edits")
    @CsvSource({"2, 2", "2, 8", "3, 2", "3, 8"})
    void paragraphsBegunAtOnePlace_areNotTorn(int count, int editsApart) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            List<Writer> writers = writers(count, random);
            for (int edit = 0; edit < EDITS; edit++) {
                writers.get(random.nextInt(count)).writeOn(random);
                if (random.nextInt(editsApart) == 0) {
                    int sender = random.nextInt(count);
                    writers.get(random.nextInt(count)).receive(sender, writers.get(sender));
                }
            }
            exchange(writers);

            String text = writers.get(0).text.value();
            for (Writer writer : writers) {
                assertEquals(text, writer.text.value(), "seed " + seed);
                assertTrue(text.matches("[^X]*X*[^X]*".replace('X', writer.letter)), "seed " + seed + ": " + text);
            }
        }
    }

    @Test
    void wordsTypedIntoOneGap_areNotTorn_howeverTheirLettersAreTyped() {
        for (int seed = 0; seed < 4 * HISTORIES; seed++) {
            Random random = new Random(seed);
            int count = 2 + random.nextInt(4);
            List<Writer> writers = writers(count, random);
            writers.get(0).sent.add(writers.get(0).text.insert(0, "----"));
            exchange(writers);
            int gap = random.nextInt(5);
            List<String> words = new ArrayList<>();
            for (int number = 0; number < count; number++) {
                words.add(typeWord(writers.get(number), number, gap, random));
            }
            exchange(writers);

            String text = writers.get(0).text.value();
            for (int number = 0; number < count; number++) {
                assertEquals(text, writers.get(number).text.value(), "seed " + seed);
                assertTrue(text.contains(words.get(number)), "seed " + seed + ": " + words.get(number) + " in " + text);
            }
        }
    }

    private static String typeWord(Writer writer, int number, int gap, Random random) {
        int start = gap;
        if (gap > 0 && random.nextInt(3) == 0) {
            start--;
            writer.sent.add(writer.text.delete(start, gap));
        }
        int length = 1 + random.nextInt(8);
        for (int typed = 0; typed < length; typed++) {
            int place = random.nextInt(3) == 0 ? 0 : random.nextInt(typed + 1);
            String letter = String.valueOf((char) ('A' + 32 * number + typed));
            writer.sent.add(writer.text.insert(start + place, letter));
        }
        return writer.text.substring(start, start + length);
    }
}
