// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Decides which new values of a list are missing items in other words. Values are compared by the words of their {@code toString}. Only a
 * clear likeness counts: setting the wrong item overwrites a concurrent change, whereas removing it and adding another overwrites nothing.
 */
final class Rewordings {

    /* A word before one of these characters names a class or a component, as in Card[title=milk], and does not count. */
    private static final String AFTER_NAMES = "=[{@";

    /* Words that agree in so many letters count as equal, so that another ending is no other word. */
    private static final int STEM = 5;

    private static final int SEVERAL = -1;

    private Rewordings() {}

    /**
     * Returns the index of the missing value for the index of each new value that rewords one.
     *
     * @param missing the values that are gone from one place of the list
     * @param added the values that are new there
     * @param neighbours unchanged values nearby, whose words identify no item
     */
    static Map<Integer, Integer> among(List<?> missing, List<?> added, List<?> neighbours) {
        List<Set<String>> old = wordsOfEach(missing);
        List<Set<String>> now = wordsOfEach(added);
        if (old.size() == 1 && now.size() == 1 && isExtendedOrShortened(old.get(0), now.get(0))) {
            return Map.of(0, 0);
        }
        Map<String, Integer> owners = new HashMap<>();
        for (int item = 0; item < old.size(); item++) {
            for (String word : old.get(item)) {
                owners.merge(word, item, (one, other) -> SEVERAL);
            }
        }
        wordsOfEach(neighbours).forEach(words -> words.forEach(owners::remove));
        owners.values().removeIf(owner -> owner == SEVERAL);
        Map<Integer, Integer> claims = new HashMap<>();
        for (int value = 0; value < now.size(); value++) {
            List<Integer> shared = now.get(value).stream()
                    .filter(owners::containsKey)
                    .map(owners::get)
                    .toList();
            if (Set.copyOf(shared).size() == 1 && isMuchOf(shared.size(), old.get(shared.get(0)), owners)) {
                claims.merge(shared.get(0), value, (one, other) -> SEVERAL);
            }
        }
        Map<Integer, Integer> rewordings = new HashMap<>();
        claims.forEach((item, value) -> rewordings.put(value, item));
        rewordings.remove(SEVERAL);
        return rewordings;
    }

    private static boolean isExtendedOrShortened(Set<String> one, Set<String> other) {
        return !one.isEmpty() && !other.isEmpty() && (one.containsAll(other) || other.containsAll(one));
    }

    /* whether at least half of the words that identify an item are kept */
    private static boolean isMuchOf(int kept, Set<String> item, Map<String, Integer> owners) {
        return 2L * kept >= item.stream().filter(owners::containsKey).count();
    }

    private static List<Set<String>> wordsOfEach(List<?> values) {
        List<Set<String>> all = new ArrayList<>(values.size());
        for (Object value : values) {
            all.add(wordsOf(String.valueOf(value).toLowerCase(Locale.ROOT)));
        }
        return all;
    }

    /* Each ideograph is a word. The regular expressions of older versions of Android do not know that property. */
    private static Set<String> wordsOf(String text) {
        Set<String> words = new HashSet<>();
        int start = 0;
        while (start < text.length()) {
            int end = start;
            while (end < text.length() && isInWord(text.codePointAt(end))) {
                end = text.offsetByCodePoints(end, 1);
            }
            if (end == start) {
                end = text.offsetByCodePoints(start, 1);
                if (Character.isIdeographic(text.codePointAt(start))) {
                    words.add(text.substring(start, end));
                }
            } else if (end == text.length() || AFTER_NAMES.indexOf(text.charAt(end)) < 0) {
                String word = text.substring(start, end);
                boolean hasEnding = word.length() > STEM && word.chars().allMatch(Character::isLetter);
                words.add(hasEnding ? word.substring(0, STEM) : word);
            }
            start = end;
        }
        return words;
    }

    private static boolean isInWord(int codePoint) {
        int type = Character.getType(codePoint);
        return !Character.isIdeographic(codePoint)
                && (Character.isLetterOrDigit(codePoint)
                        || type == Character.LETTER_NUMBER
                        || type == Character.OTHER_NUMBER);
    }
}
