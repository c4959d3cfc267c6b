// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Chooses a sample of names in which a rare kind, such as {@code order/17} among thousands like {@code cart/17}, has as much room as a frequent
 * one. The names are grouped by their first word, each group by the second word, and so on, and the groups take turns. Where the words tell no
 * kinds apart, the sample is a random one. The choice depends only on the names, so that repeating it changes nothing.
 */
final class NameKinds {

    private static final Pattern WORD = Pattern.compile("\\p{L}+");

    /* It bounds the recursion. */
    private static final int MOST_WORDS = 8;

    private record Name(String text, List<String> words) {}

    private NameKinds() {}

    /** Returns at most some number of the names, which have to be distinct. */
    static List<String> sample(Collection<String> names, int most) {
        List<Name> all = names.stream()
                .map(text -> new Name(
                        text,
                        WORD.matcher(text)
                                .results()
                                .limit(MOST_WORDS)
                                .map(MatchResult::group)
                                .toList()))
                .toList();
        return inTurns(all, 0, most).stream().map(Name::text).toList();
    }

    /* The names have their first words in common. */
    private static List<Name> inTurns(List<Name> names, int commonWords, int most) {
        Map<String, List<Name>> byWords = new HashMap<>();
        for (Name name : names) {
            List<String> words = name.words.subList(0, Math.min(name.words.size(), commonWords + 1));
            byWords.computeIfAbsent(String.join(" ", words), _ -> new ArrayList<>())
                    .add(name);
        }
        List<List<Name>> groups = byWords.keySet().stream()
                .sorted(NameKinds::inRandomOrder)
                .limit(most)
                .map(byWords::get)
                .map(group -> group.getFirst().words.size() > commonWords
                        ? inTurns(group, commonWords + 1, most)
                        : group.stream()
                                .sorted(Comparator.comparing(Name::text, NameKinds::inRandomOrder))
                                .limit(most)
                                .toList())
                .toList();
        List<Name> chosen = new ArrayList<>();
        for (int turn = 0; turn < most && chosen.size() < most; turn++) {
            for (List<Name> group : groups) {
                if (turn < group.size() && chosen.size() < most) {
                    chosen.add(group.get(turn));
                }
            }
        }
        return chosen;
    }

    private static int inRandomOrder(String one, String other) {
        int order = Integer.compare(scrambled(one), scrambled(other));
        return order != 0 ? order : one.compareTo(other);
    }

    /* Similar texts have similar hash codes. */
    private static int scrambled(String text) {
        int product = text.hashCode() * 0x9E3779B9;
        return (product ^ (product >>> 16)) * 0x9E3779B9;
    }
}
