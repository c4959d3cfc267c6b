// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.jspecify.annotations.Nullable;

/**
 * Determines the marks that new text inherits from its visible neighbours. The ends of the marks give this result by themselves, unless one
 * is at a removed character: the new text may lie on either side of that.
 */
final class MarkInheritance {

    /** A mark that has to be written; without a value, it removes the marks of that name. */
    record Correction(
            int start, int end, String name, @Nullable Object value, boolean exactly) {}

    private MarkInheritance() {}

    /** Returns the marks to write after a local edit, so that the inserted text has the marks that a user expects. */
    static List<Correction> corrections(RichStore before, RichStore after) {
        Order order = after.text().order();
        List<Correction> corrections = new ArrayList<>();
        MarkRanges old = null;
        MarkRanges now = null;
        int shift = 0;
        for (Splices.Splice splice : Splices.between(before.text().order(), order)) {
            int start = splice.index();
            int end = start + Content.length(splice.inserted());
            if (start < end && isBesideRemovedEnd(after, start, end)) {
                old = old == null ? MarkRanges.of(before) : old;
                now = now == null ? MarkRanges.of(after) : now;
                int from = start - shift;
                Map<String, Mark> expected = splice.removed() == 0
                        ? inherited(old, from - 1, from)
                        : inherited(old, from, from + splice.removed() - 1);
                correct(start, end, expected, now.marksAt(start), corrections);
            }
            shift += end - start - splice.removed();
        }
        return corrections;
    }

    /* Returns whether a mark begins or ends among the removed characters on either side of a range. */
    private static boolean isBesideRemovedEnd(RichStore store, int start, int end) {
        Order order = store.text().order();
        MutableCausalContext removed = new MutableCausalContext();
        Place place = order.previous(order.at(start));
        while (place != null && addIfRemoved(order.run(place), removed)) {
            place = order.previous(new Place(place.leaf(), place.run(), 0));
        }
        place = order.next(order.at(end - 1));
        while (place != null && addIfRemoved(order.run(place), removed)) {
            place = order.nextRun(place);
        }
        CausalContext gap = removed.snapshot();
        return !gap.isEmpty()
                && store.marks().entries().stream()
                        .flatMap(entry -> entry.getValue().values().stream())
                        .map(stamped -> Objects.requireNonNull(stamped.value()))
                        .anyMatch(mark -> mark.hasEndIn(gap));
    }

    private static boolean addIfRemoved(Run run, MutableCausalContext names) {
        if (run.removed()) {
            names.addInterval(run.origin(), run.first(), run.last());
        }
        return run.removed();
    }

    /* Returns the marks of one character that grow, and those that do not grow if a second character has them too. */
    private static Map<String, Mark> inherited(MarkRanges ranges, int first, int second) {
        Map<String, Mark> marks = new TreeMap<>(first < 0 ? Map.of() : ranges.marksAt(first));
        Map<String, Object> following = ranges.at(second);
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
