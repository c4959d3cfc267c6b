// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.annotation.InternalApi;

/**
 * Makes text from other replicas safe to print on a terminal, in a log or in a one-line report. Names and values may contain control
 * characters, which can start a new line, or move the cursor and change the colours of a terminal; here they appear as escapes.
 *
 * <pre>{@code
 * System.out.println(PrintableText.escape(member.name()));
 * }</pre>
 */
@InternalApi
public final class PrintableText {

    private PrintableText() {}

    /**
     * Describes a value or a change: {@code hello} for an optional with that text, {@code ann: 41; bob removed} for the change of a map.
     * The text is for people; its form may change.
     *
     * @param value a value of a replicated object, or the {@code change} that its listeners receive
     * @return one line, without control characters
     */
    public static String of(Object value) {
        return escape(ReadableChange.of(value));
    }

    /** Like {@link #of(Object)}, but cuts the text off with "..." after a number of characters, and prints no element beyond them. */
    public static String of(Object value, int most) {
        String start = ReadableChange.of(value, most);
        String text = escape(start.length() <= most ? start : start.substring(0, most + 1));
        return text.length() <= most ? text : text.substring(0, most) + "...";
    }

    /**
     * Replaces control characters by escapes as in Java: a line feed by {@code \n}, an escape character by {@code \}{@code u001b}. Also
     * replaces line separators and characters that change the direction of the following text. Leaves backslashes unchanged.
     *
     * @param text any text
     * @return the text in one line, without control characters; the same object if there was nothing to replace
     */
    public static String escape(String text) {
        if (isPrintable(text)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            switch (unit) {
                case '\n' -> escaped.append("\\n");
                case '\r' -> escaped.append("\\r");
                case '\t' -> escaped.append("\\t");
                default -> {
                    if (isControl(unit)) {
                        escaped.append(String.format("\\u%04x", (int) unit));
                    } else {
                        escaped.append(unit);
                    }
                }
            }
        }
        return escaped.toString();
    }

    /**
     * Returns whether {@link #escape} leaves a text unchanged.
     *
     * @param text any text
     * @return whether it has no control characters
     */
    public static boolean isPrintable(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (isControl(text.charAt(index))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isControl(int unit) {
        return Character.isISOControl(unit)
                || unit == '\u2028' // line and paragraph separators
                || unit == '\u2029'
                || (unit >= '\u202a' && unit <= '\u202e') // embeddings, overrides and isolates of text direction
                || (unit >= '\u2066' && unit <= '\u2069');
    }
}
