// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The one of the {@link Corrections} for encoded operations, which describe their classes. */
final class DescribedOperations {

    /* A number of variable length among printed bytes ends with the first byte that is not negative. */
    private static final Pattern NUMBER = Pattern.compile("(-\\d+, )*\\d+");

    private DescribedOperations() {}

    /** A snapshot has the encoded size of each operation that it keeps. Those numbers grow, and all others stay. */
    static boolean areLargerInASnapshot(Difference it) {
        if (!it.aspect().equals(AnyCalls.RESULT)
                || !it.subject().contains("plain Op")
                || !it.of(AnyCalls.CALL).endsWith("snapshot[]")) {
            return false;
        }
        List<String> was = numbersIn(it.was());
        List<String> is = numbersIn(it.is());
        return was.size() == is.size()
                && IntStream.range(0, was.size())
                        .allMatch(index -> was.get(index).equals(is.get(index))
                                || valueOf(was.get(index)) < valueOf(is.get(index)));
    }

    private static List<String> numbersIn(String bytes) {
        return NUMBER.matcher(bytes).results().map(MatchResult::group).toList();
    }

    private static long valueOf(String number) {
        long value = 0;
        for (String part : List.of(number.split(", ")).reversed()) {
            value = value << 7 | (Integer.parseInt(part) & 0x7f);
        }
        return value;
    }
}
