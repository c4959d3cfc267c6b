// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** One value that a user has written. Its number can be read from the value, so the edit can be found wherever it ends. */
final class Edit {

    /** What the server does with a value. */
    enum Sort {
        PLAIN,
        FORBIDDEN,
        TOO_LARGE,
        UNKNOWN_CLASS
    }

    /** A class that servers know only after their update. */
    record Sticker(String word) {}

    /** The number of all initial content. */
    static final int DEFAULT = 0;

    /** The length of a value that exceeds a message until the servers are updated. */
    static final int LARGE_LENGTH = 70_000;

    /** An amount has two bits for each edit of its counter, above the bits in which initial content differs. */
    static final int FIRST_BIT = 4;

    static final int MOST_AMOUNTS = 28;

    private static final char FIRST_LETTER = 0x4E00;
    private static final Pattern NUMBERS = Pattern.compile("<(\\d+)!?>|[\\u4E00-\\u5DFF]");

    final int number;
    final String author;
    final Place<?> place;
    final Sort sort;
    /** Chooses a position, or the variant of initial content. */
    final int choice;

    /** The changes that have removed or overwritten this value while their users saw it. */
    final List<Change> replacedBy = new ArrayList<>();

    /** Those, and the changes that have written to the same place without seeing it. */
    final List<Change> perhapsReplacedBy = new ArrayList<>();

    /** Its position among the edits of its place. Initial content has 0. */
    int index;

    /** In a list with ids: the edit that has added the item, and the component that is written. */
    Edit item = this;

    String component = "title";

    /** Whether its object may have expired since. */
    boolean mayHaveExpired;

    /** Whether the user has discarded it while no server could take it. */
    boolean isGivenUp;

    Change change;

    Edit(int number, String author, Place<?> place, Sort sort, int choice) {
        this.number = number;
        this.author = author;
        this.place = place;
        this.sort = sort;
        this.choice = choice;
    }

    static String word(long number) {
        return "<" + number + ">";
    }

    /** Returns the numbers of the words and letters in the text of a value. */
    static List<Integer> numbersIn(Object value) {
        return NUMBERS.matcher(String.valueOf(value))
                .results()
                .map(found -> found.group(1) == null
                        ? found.group().charAt(0) - FIRST_LETTER
                        : Integer.parseInt(found.group(1)))
                .toList();
    }

    boolean isObstacle() {
        return sort == Sort.TOO_LARGE || sort == Sort.UNKNOWN_CLASS;
    }

    String word() {
        return switch (sort) {
            case FORBIDDEN -> "<" + number + "!>";
            case TOO_LARGE -> word(number) + "x".repeat(LARGE_LENGTH);
            case PLAIN, UNKNOWN_CLASS -> word(number) + variant();
        };
    }

    Object value() {
        return sort == Sort.UNKNOWN_CLASS ? new Sticker(word()) : word();
    }

    /** A text gets a single letter, which no merge can divide. */
    String letter() {
        return (char) (FIRST_LETTER + number) + variant();
    }

    private String variant() {
        return number == DEFAULT ? "abcd".substring(choice, choice + 1) : "";
    }

    long amount() {
        return (1L << (FIRST_BIT + 2 * index)) + (number == DEFAULT ? choice : 0);
    }

    String id() {
        return "item" + item.number;
    }

    /** Returns a position in a sequence, which is mostly its end. */
    int position(int size) {
        return choice % 3 > 0 ? size : choice % (size + 1);
    }

    @Override
    public String toString() {
        return word(number) + (sort == Sort.PLAIN ? "" : " " + sort) + " in " + place.name
                + (item == this ? "" : " as the " + component + " of " + word(item.number));
    }
}
