// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.sequence.Differences.Hunk;

/**
 * The borders of lines, sentences and words in a sequence. An insert or a removal that begins like the text after it could lie in several
 * places. Users mostly change whole lines, sentences and words, so the place with the strongest borders is the likeliest.
 */
interface Borders {

    /** The strength of a place within a surrogate pair, where no change may begin or end. */
    int FORBIDDEN = -1;

    int NONE = 0;
    int WORD = 1;
    int SENTENCE = 2;
    int LINE = 3;

    /** Returns the number of elements. */
    int size();

    /** Returns whether the elements at two indexes are equal. */
    boolean areEqual(int index, int other);

    /** Returns the strength of the border before an element, or at the end. */
    int strengthAt(int index);

    /** Returns whether a range has only whitespace. */
    default boolean isBlank(int from, int to) {
        return false;
    }

    /** Returns the borders between the UTF-16 units of a text. */
    static Borders in(String text) {
        return new Borders() {
            @Override
            public int size() {
                return text.length();
            }

            @Override
            public boolean areEqual(int index, int other) {
                return text.charAt(index) == text.charAt(other);
            }

            @Override
            public int strengthAt(int index) {
                return strength(text, index);
            }

            @Override
            public boolean isBlank(int from, int to) {
                int index = from;
                while (index < to && Character.isWhitespace(text.charAt(index))) {
                    index++;
                }
                return index == to;
            }
        };
    }

    /** Returns the strength of the border at an index of a text. The start and the end of a part are equally strong. */
    static int strength(String text, int index) {
        if (index == 0 || index == text.length()) {
            return LINE;
        }
        char before = text.charAt(index - 1);
        char after = text.charAt(index);
        if (Character.isSurrogatePair(before, after)) {
            return FORBIDDEN;
        } else if (before == '\n' || (isLineBreak(after) && before != '\r')) {
            return LINE;
        } else if (endsSentence(text, index) || (before == ' ' && endsSentence(text, index - 1))) {
            return SENTENCE;
        }
        return Words.isInWord(text.codePointBefore(index)) && Words.isInWord(text.codePointAt(index)) ? NONE : WORD;
    }

    static boolean isLineBreak(char unit) {
        return unit == '\n' || unit == '\r';
    }

    /* Chinese and Japanese have no space after their full stop, exclamation mark and question mark. */
    private static boolean endsSentence(String text, int index) {
        char last = index == 0 ? ' ' : text.charAt(index - 1);
        return "。！？".indexOf(last) >= 0 || (".!?".indexOf(last) >= 0 && text.charAt(index) == ' ');
    }

    /**
     * Moves each insert and each removal to the place with the strongest borders, and to the last one of several such places. Whitespace is
     * mostly typed at the end of a word or a line, so it goes to the first place.
     */
    static List<Hunk> aligned(List<Hunk> hunks, Borders one, Borders other) {
        List<Hunk> aligned = new ArrayList<>(hunks.size());
        for (int index = 0; index < hunks.size(); index++) {
            Hunk hunk = hunks.get(index);
            int left = hunk.from() - (index == 0 ? 0 : aligned.get(index - 1).to() + 1);
            int right = (index + 1 == hunks.size()
                            ? one.size()
                            : hunks.get(index + 1).from() - 1)
                    - hunk.to();
            int by = hunk.from() == hunk.to()
                    ? bestShift(other, hunk.otherFrom(), hunk.otherTo(), left, right)
                    : hunk.isOneSided() ? bestShift(one, hunk.from(), hunk.to(), left, right) : 0;
            aligned.add(new Hunk(hunk.from() + by, hunk.to() + by, hunk.otherFrom() + by, hunk.otherTo() + by));
        }
        return aligned;
    }

    /* Returns by how much a range is moved, at most as far as two limits and only over equal elements. */
    private static int bestShift(Borders row, int from, int to, int left, int right) {
        int last = 0;
        while (last < right && row.areEqual(from + last, to + last)) {
            last++;
        }
        boolean isBlank = row.isBlank(from, to);
        int best = last;
        int most = strengthOfEnds(row, from + last, to + last);
        for (int by = last - 1; by >= 0 || (-by <= left && row.areEqual(from + by, to + by)); by--) {
            int strength = strengthOfEnds(row, from + by, to + by);
            if (strength > most || isBlank) {
                best = by;
                most = strength;
            }
        }
        return best;
    }

    /* A part of a word changes that word, so it does not matter whether the word also begins or ends a line. */
    private static int strengthOfEnds(Borders row, int from, int to) {
        int start = row.strengthAt(from);
        int end = row.strengthAt(to);
        int weaker = Math.min(start, end);
        return weaker == FORBIDDEN ? FORBIDDEN : weaker == NONE ? Math.min(WORD, start + end) : start + end;
    }
}
