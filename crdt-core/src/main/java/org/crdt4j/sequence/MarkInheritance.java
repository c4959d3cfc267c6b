// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.jspecify.annotations.Nullable;

/**
 * Determines the marks that new text inherits from its visible neighbours. The ends of the marks give this result by themselves, unless one
 * is at a removed character: the new text may lie on either side of that.
 */
final class MarkInheritance {

    /** A mark that has to be written; without a value, it removes the marks of that name. */
    record Correction(
            int start, int end, String name, @Nullable Object value, boolean exactly) {}

    /* the start of the key of a correction, which continues with its event */
    private static final String CORRECTION = "~";

    private MarkInheritance() {}

    static String keyOf(Dot correction) {
        return CORRECTION + correction;
    }

    /** Returns whether a mark is meant only for typed text, and not for the removed characters that it covers too. */
    static boolean isCorrection(String key) {
        return key.startsWith(CORRECTION);
    }

    /** Returns the marks to write after a local edit, so that the inserted text has the marks that a user expects. */
    static List<Correction> corrections(RichStore before, RichStore after) {
        MarkRanges old = MarkRanges.of(before);
        MarkRanges now = MarkRanges.of(after);
        List<Correction> corrections = new ArrayList<>();
        for (Splices.Range range : Splices.ranges(old.order(), now.order())) {
            int start = range.index();
            int end = start + range.inserted();
            if (start < end && (now.hasRemovedEndBefore(start) || now.hasRemovedEndBefore(end))) {
                int from = range.from();
                Map<String, Mark> expected = range.removed() == 0
                        ? inherited(old, from - 1, from)
                        : inherited(old, from, from + range.removed() - 1);
                correct(start, end, expected, now.at(start).marks(), corrections);
            }
        }
        return corrections;
    }

    /* Returns the marks of one character that grow, and those that do not grow if a second character has them too. */
    private static Map<String, Mark> inherited(MarkRanges ranges, int first, int second) {
        Map<String, Mark> marks = new TreeMap<>(ranges.at(first).marks());
        Map<String, Object> following = ranges.at(second).values();
        marks.values()
                .removeIf(mark -> mark.includesEnd() && !Objects.equals(mark.value(), following.get(mark.name())));
        return marks;
    }

    private static void correct(
            int start, int end, Map<String, Mark> expected, Map<String, Mark> actual, List<Correction> corrections) {
        expected.forEach((name, mark) -> {
            Mark present = actual.get(name);
            if (present == null || !Objects.equals(present.value(), mark.value())) {
                corrections.add(new Correction(start, end, name, mark.value(), mark.includesEnd()));
            }
        });
        actual.keySet().stream()
                .filter(name -> !expected.containsKey(name))
                .sorted()
                .forEach(name -> corrections.add(new Correction(start, end, name, null, false)));
    }
}
