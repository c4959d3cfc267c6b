// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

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
        String present = rebase.isCurrent() ? shown : view.apply(stored) instanceof String text ? text : stored;
        if (present.equals(stored)) {
            return Rebased.asGiven(shown, edited);
        }
        String wanted = present.equals(shown) ? edited : merged(present, shown, edited);
        int start = Math.max(0, stored.indexOf(present));
        int end = start + present.length();
        if (end <= stored.length() && isBoundary(stored, end) && shows(stored.substring(start, end), present)) {
            String seen = stored.substring(start, end);
            String result = leastOf(spliced(seen, present, wanted), wanted);
            return new Rebased(stored, stored.substring(0, start) + result + stored.substring(end), result);
        }
        /* If one more character changes nothing, the constructor may have cut off an end of unknown length. */
        boolean mayBeCut =
                !present.isEmpty() && shows(stored + present.substring(0, present.offsetByCodePoints(0, 1)), present);
        String merged = merged(stored, present, wanted);
        String result = mayBeCut ? merged : leastOf(merged, wanted);
        return new Rebased(stored, result, result);
    }

    private String leastOf(String partlyStored, String wanted) {
        return rebase.extent() != Rebase.Extent.VALUES && shows(partlyStored, wanted) ? partlyStored : wanted;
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
