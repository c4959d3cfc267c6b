// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.sequence.Differences.Hunk;

/**
 * Finds the lines that two texts have in common. The lines of a list often share most of their words, so a comparison of words alone would
 * turn each line into the next one when the first is removed and another is appended.
 */
final class UnchangedLines {

    /* A line counts if it has a word, and occurs once in each text. The words that occur once take part in the search too, so that a moved
     * line does not outweigh the edited paragraphs that it has passed. They also identify a changed line that has kept its first word. */

    /** A line with its first word. */
    private record Line(int start, String firstWord) {}

    /* the words of each line, and then the line itself with a line break */
    private final List<String> items = new ArrayList<>();

    /* the line of each item */
    private final List<Line> lines = new ArrayList<>();

    private UnchangedLines(String text, int from, int to) {
        for (int start = from; start < to; ) {
            int end = start;
            while (end < to && !Borders.isLineBreak(text.charAt(end))) {
                end++;
            }
            List<String> words = Words.in(text, start, end).words();
            if (!words.isEmpty()) {
                items.addAll(words);
                items.add(text.substring(start, end) + "\n");
                lines.addAll(Collections.nCopies(words.size() + 1, new Line(start, words.get(0))));
            }
            start = end + 1;
        }
    }

    /** Divides a range of whole lines where the same line begins in both texts, and leaves out the unchanged lines. */
    static List<Hunk> around(String one, String other, Hunk range) {
        UnchangedLines mine = new UnchangedLines(one, range.from(), range.to());
        UnchangedLines theirs = new UnchangedLines(other, range.otherFrom(), range.otherTo());
        Map<String, Integer> numbers = new HashMap<>();
        List<Hunk> parts = new ArrayList<>();
        int from = range.from();
        int otherFrom = range.otherFrom();
        Line last = null;
        Line otherLast = null;
        for (Matches.Match match : Matches.ofUnique(mine.numbered(numbers), theirs.numbered(numbers))) {
            String item = mine.items.get(match.index());
            Line line = mine.lines.get(match.index());
            Line otherLine = theirs.lines.get(match.otherIndex());
            boolean isUnchanged = item.endsWith("\n");
            if (isUnchanged || (line != last && otherLine != otherLast && line.firstWord.equals(otherLine.firstWord))) {
                parts.add(new Hunk(from, line.start, otherFrom, otherLine.start));
                int kept = isUnchanged ? item.length() - 1 : 0;
                from = line.start + kept;
                otherFrom = otherLine.start + kept;
            }
            last = line;
            otherLast = otherLine;
        }
        parts.add(new Hunk(from, range.to(), otherFrom, range.otherTo()));
        return parts;
    }

    private int[] numbered(Map<String, Integer> numbers) {
        return items.stream()
                .mapToInt(item -> numbers.computeIfAbsent(item, key -> numbers.size()))
                .toArray();
    }
}
