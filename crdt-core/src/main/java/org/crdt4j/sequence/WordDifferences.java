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

    /* The words are compared first, so that an unchanged word is kept whatever happens to the spaces and punctuation around it. The text
     * between two kept words is then compared by tokens. A token is a word or one other character, with the whitespace that follows it.
     * Each ideograph is a word. */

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
        return byWords(one, other, new Hunk(start, one.length() - end, start, other.length() - end));
    }

    private static List<Hunk> byWords(String one, String other, Hunk range) {
        Words words = Words.in(one, range.from(), range.to());
        Words otherWords = Words.in(other, range.otherFrom(), range.otherTo());
        List<Hunk> changed = new ArrayList<>(Differences.between(words.words, otherWords.words));
        changed.add(new Hunk(words.size(), words.size(), otherWords.size(), otherWords.size()));
        List<Hunk> hunks = new ArrayList<>();
        int from = range.from();
        int otherFrom = range.otherFrom();
        int word = 0;
        for (Hunk next : changed) {
            for (; word < next.from(); word++) {
                int start = words.starts.get(word);
                int otherStart = otherWords.starts.get(word + next.otherFrom() - next.from());
                addByTokens(one, other, new Hunk(from, start, otherFrom, otherStart), hunks);
                from = start + words.words.get(word).length();
                otherFrom = otherStart + from - start;
            }
            word = next.to();
        }
        addByTokens(one, other, new Hunk(from, range.to(), otherFrom, range.otherTo()), hunks);
        return hunks;
    }

    /** The words in a range of a text, and the index at which each starts. */
    private record Words(List<String> words, List<Integer> starts) {

        static Words in(String text, int from, int to) {
            Words found = new Words(new ArrayList<>(), new ArrayList<>());
            for (int start = from; start < to; ) {
                int first = text.codePointAt(start);
                int end = start + Character.charCount(first);
                while (isInWord(first) && end < to && isInWord(text.codePointAt(end))) {
                    end += Character.charCount(text.codePointAt(end));
                }
                if (Character.isLetterOrDigit(first)) {
                    found.words.add(text.substring(start, end));
                    found.starts.add(start);
                }
                start = end;
            }
            return found;
        }

        int size() {
            return words.size();
        }
    }

    private static void addByTokens(String one, String other, Hunk range, List<Hunk> hunks) {
        int length = range.to() - range.from();
        if (length == range.otherTo() - range.otherFrom()
                && one.regionMatches(range.from(), other, range.otherFrom(), length)) {
            return;
        }
        List<Integer> bounds = bounds(one, range.from(), range.to());
        List<Integer> otherBounds = bounds(other, range.otherFrom(), range.otherTo());
        for (Hunk tokens : Differences.between(tokens(one, bounds), tokens(other, otherBounds))) {
            Hunk words = new Hunk(
                    bounds.get(tokens.from()),
                    bounds.get(tokens.to()),
                    otherBounds.get(tokens.otherFrom()),
                    otherBounds.get(tokens.otherTo()));
            hunks.addAll(words.isOneSided() ? List.of(words) : refined(one, other, words));
        }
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
            if (index == from || index == to || startsToken(text, index)) {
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
