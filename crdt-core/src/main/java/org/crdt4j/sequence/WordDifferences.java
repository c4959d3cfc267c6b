// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.sequence.Differences.Hunk;

/**
 * Computes the difference between two texts as a user would have typed it: word by word, and letter by letter only where a word was
 * extended, shortened or slightly corrected. The shortest difference would keep the letters that two unrelated words happen to share, and
 * concurrent edits of such a word would then mix.
 */
final class WordDifferences {

    /* A token is a word or one other character, with the whitespace that follows it. Each ideograph is a token. */

    private static final int WINDOW = 12;

    private WordDifferences() {}

    /** Returns the ranges that differ, in UTF-16 units, ascending and not adjacent. No range ends within a surrogate pair. */
    static List<Hunk> between(String one, String other) {
        int least = Math.min(one.length(), other.length());
        int start = 0;
        while (start < least && one.charAt(start) == other.charAt(start)) {
            start++;
        }
        if (start == one.length() && start == other.length()) {
            return List.of();
        }
        while (!startsToken(one, start) || !startsToken(other, start)) {
            start--;
        }
        int end = 0;
        while (end < least - start && one.charAt(one.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        while (!startsToken(one, one.length() - end) || !startsToken(other, other.length() - end)) {
            end--;
        }
        List<Integer> bounds = bounds(one, start, one.length() - end);
        List<Integer> otherBounds = bounds(other, start, other.length() - end);
        List<Hunk> hunks = new ArrayList<>();
        for (Hunk tokens : Differences.between(tokens(one, bounds), tokens(other, otherBounds))) {
            Hunk words = new Hunk(
                    bounds.get(tokens.from()),
                    bounds.get(tokens.to()),
                    otherBounds.get(tokens.otherFrom()),
                    otherBounds.get(tokens.otherTo()));
            hunks.addAll(words.isOneSided() ? List.of(words) : refined(one, other, words));
        }
        return hunks;
    }

    private static boolean startsToken(String text, int index) {
        if (index == 0 || index == text.length()) {
            return true;
        }
        return !Character.isSurrogatePair(text.charAt(index - 1), text.charAt(index))
                && !Character.isWhitespace(text.charAt(index))
                && !(isInWord(text.codePointBefore(index)) && isInWord(text.codePointAt(index)));
    }

    private static boolean isInWord(int character) {
        return Character.isLetterOrDigit(character) && !Character.isIdeographic(character);
    }

    private static List<Integer> bounds(String text, int from, int to) {
        List<Integer> bounds = new ArrayList<>();
        for (int index = from; index <= to; index++) {
            if (startsToken(text, index)) {
                bounds.add(index);
            }
        }
        return bounds;
    }

    private static List<String> tokens(String text, List<Integer> bounds) {
        List<String> tokens = new ArrayList<>(bounds.size());
        for (int index = 1; index < bounds.size(); index++) {
            tokens.add(text.substring(bounds.get(index - 1), bounds.get(index)));
        }
        return tokens;
    }

    /* Compares replaced words letter by letter, and keeps that result if it is unlikely to be a coincidence. */
    private static List<Hunk> refined(String one, String other, Hunk words) {
        int to = words.to();
        int otherTo = words.otherTo();
        while (to > words.from()
                && otherTo > words.otherFrom()
                && one.charAt(to - 1) == other.charAt(otherTo - 1)
                && Character.isWhitespace(one.charAt(to - 1))) {
            to--;
            otherTo--;
        }
        Hunk whole = new Hunk(words.from(), to, words.otherFrom(), otherTo);
        List<Hunk> letters = letters(one, other, whole);
        int removed = letters.stream().mapToInt(hunk -> hunk.to() - hunk.from()).sum();
        int inserted = letters.stream()
                .mapToInt(hunk -> hunk.otherTo() - hunk.otherFrom())
                .sum();
        int kept = to - words.from() - removed;
        boolean isExtendedOrShortened = letters.size() <= 2 && (removed == 0 || inserted == 0);
        return isExtendedOrShortened || kept >= 2L * Math.max(removed, inserted) ? letters : List.of(whole);
    }

    private static List<Hunk> letters(String one, String other, Hunk range) {
        int[] first = one.substring(range.from(), range.to()).codePoints().toArray();
        int[] second =
                other.substring(range.otherFrom(), range.otherTo()).codePoints().toArray();
        List<Hunk> hunks = new ArrayList<>();
        Hunk points = new Hunk(0, 0, 0, 0);
        Hunk units = new Hunk(range.from(), range.from(), range.otherFrom(), range.otherFrom());
        for (Hunk hunk : Differences.between(first, second, WINDOW)) {
            /* converts code points to units, starting at the end of the previous hunk */
            int from = one.offsetByCodePoints(units.to(), hunk.from() - points.to());
            int to = one.offsetByCodePoints(from, hunk.to() - hunk.from());
            int otherFrom = other.offsetByCodePoints(units.otherTo(), hunk.otherFrom() - points.otherTo());
            int otherTo = other.offsetByCodePoints(otherFrom, hunk.otherTo() - hunk.otherFrom());
            points = hunk;
            units = new Hunk(from, to, otherFrom, otherTo);
            hunks.add(units);
        }
        return hunks;
    }
}
