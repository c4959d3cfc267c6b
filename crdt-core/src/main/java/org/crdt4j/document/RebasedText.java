// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.Locale;
import java.util.function.UnaryOperator;
import org.crdt4j.sequence.Text;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain Rebase Rebases} the edit of a text that a constructor has trimmed, cut, or changed character by character.
 *
 * @param rebase says how much of the correction is stored
 * @param stored the stored text
 * @param view returns what the constructor shows for a text, or null
 */
record RebasedText(Rebase rebase, String stored, UnaryOperator<@Nullable Object> view) {

    Rebased of(String shown, String edited) {
        String present = rebase.isCurrent() ? shown : viewOf(stored);
        if (present.equals(stored)) {
            return Rebased.asGiven(shown, edited);
        } else if (shown.equals(edited) && !(stored.isEmpty() && rebase.extent() == Rebase.Extent.VALUES)) {
            return new Rebased(stored, stored, stored);
        } else if (stored.isEmpty() && rebase.isCurrent()) {
            return Rebased.asGiven(stored, edited);
        }
        String wanted = present.equals(shown) ? edited : merged(present, shown, edited);
        int start = stored.contains(present) ? stored.indexOf(present) : 0;
        Rebased inPlace = within(start, present, wanted);
        inPlace = inPlace != null ? inPlace : within(stored.indexOf(stored.trim()), present, wanted);
        if (inPlace != null) {
            return inPlace;
        }
        String merged = merged(stored, present, wanted);
        if (lettersOf(present).contains(lettersOf(stored))) { // only white space is hidden, so the text may be replaced
            return Rebased.asGiven(stored, leastOf(merged, wanted));
        } else if (!viewOf(merged).startsWith(viewOf(wanted))) { // a removal may uncover a hidden end
            throw rebase.refusal();
        }
        return Rebased.asGiven(stored, merged);
    }

    /* Edits the range at an index. Returns null unless the constructor makes the present text of that range, which has the same length. */
    private @Nullable Rebased within(int start, String present, String wanted) {
        int end = start + present.length();
        if (end > stored.length() || !isBoundary(stored, end) || !shows(stored.substring(start, end), present)) {
            return null;
        }
        String result = leastOf(spliced(stored.substring(start, end), present, wanted), wanted);
        return new Rebased(stored, stored.substring(0, start) + result + stored.substring(end), result);
    }

    private static String lettersOf(String text) {
        StringBuilder letters = new StringBuilder();
        text.codePoints().filter(letter -> !Character.isWhitespace(letter)).forEach(letters::appendCodePoint);
        return letters.toString().toUpperCase(Locale.ROOT);
    }

    private String viewOf(String text) {
        return view.apply(text) instanceof String shown ? shown : text;
    }

    private String leastOf(String partlyStored, String wanted) {
        return shows(partlyStored, viewOf(wanted)) ? partlyStored : wanted;
    }

    private boolean shows(String text, String wanted) {
        return wanted.equals(view.apply(text));
    }

    /* Replaces the range that an edit has changed in a text of the same length. */
    private static String spliced(String text, String before, String after) {
        int shorter = Math.min(before.length(), after.length());
        int head = 0;
        while (head < shorter && before.charAt(head) == after.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (tail < shorter - head
                && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
            tail++;
        }
        int end = text.length() - tail;
        return isBoundary(text, head) && isBoundary(text, end)
                ? text.substring(0, head) + after.substring(head, after.length() - tail) + text.substring(end)
                : after;
    }

    private static boolean isBoundary(String text, int index) {
        return index == text.length() || !Character.isLowSurrogate(text.charAt(index));
    }

    private static String merged(String now, String before, String after) {
        Text text = new Text();
        text.edit("", now);
        text.edit(before, after);
        return text.value();
    }
}
