// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.regex.Pattern;

/** The edits that users make in a text. */
final class Prose {
    static final List<String> PIECES =
            List.of("a", "b", " ", "\n", "tea\n", "buy milk\n", "call Ann today", "\uD83D\uDE00");

    static final String START = """
            Lock the gate
            Water all plants
            Our train leaves at nine from platform four. Everyone carries their own ticket, some lunch and warm clothes
            Feed both cats
            """;

    private Prose() {}

    /** Deletes or adds a line, joins or wraps lines, or changes a word. */
    static String edited(String text, Dice dice) {
        return switch (dice.below(9)) {
            case 0, 5 -> replaceOne(text, ".+\n", "", dice);
            case 1 -> replaceOne(text, "(?m)^|\\z", "Order " + word(dice) + "\n", dice);
            case 2, 6 -> replaceOne(text, "\n(?=.)", " ", dice);
            case 3 -> replaceOne(text, dice.oneIn(2) ? " " : "(?<=\\.) ", "\n", dice);
            case 4 -> replaceOne(text, "(?<=\\w)", dice.key(26), dice);
            default -> reworded(text, dice);
        };
    }

    /** Returns the arguments of a {@code replace} that types a whole line again, with one other word. */
    static Object[] retypedLine(String text, Dice dice) {
        int start = text.lastIndexOf('\n', dice.below(text.length() + 1) - 1) + 1;
        int end = (text + "\n").indexOf('\n', start);
        return new Object[] {start, end, reworded(text.substring(start, end), dice)};
    }

    private static String reworded(String text, Dice dice) {
        return replaceOne(text, "\\w+", word(dice), dice);
    }

    private static String word(Dice dice) {
        return Integer.toString(100 + dice.below(900));
    }

    private static String replaceOne(String text, String pattern, String replacement, Dice dice) {
        var places = Pattern.compile(pattern).matcher(text).results().toList();
        if (places.isEmpty()) {
            return text;
        }
        var place = dice.oneOf(places);
        return text.substring(0, place.start()) + replacement + text.substring(place.end());
    }
}
