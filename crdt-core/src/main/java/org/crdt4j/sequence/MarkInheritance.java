// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * Determines the marks that new text inherits from its visible neighbours. The ends of the marks give this result by themselves, with two
 * exceptions. An end may be at a removed character, and the new text on either side of that. And a later mark may hide the end of a link, so
 * that the new text is inside the link although it follows the last character that shows it.
 *
 * <p>A correction also covers what others insert there concurrently. So it reaches no further than the mark that it hides or continues, and
 * takes its time from that mark instead of the clock. It then hides nothing that this mark would have left visible.
 */
final class MarkInheritance {

    /** A mark that has to be written; without a value, it removes the marks of that name. */
    record Correction(Mark mark, HybridTimestamp time) {}

    /* the start of the key of a correction, which continues with its event */
    private static final String CORRECTION = "~";

    private final RichStore store;
    private final MarkRanges now;
    private final Order order;

    /* the range of the new text */
    private final int start;
    private final int end;

    private MarkInheritance(RichStore store, MarkRanges now, int start, int end) {
        this.store = store;
        this.now = now;
        this.order = now.order();
        this.start = start;
        this.end = end;
    }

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
            if (start == end) {
                continue;
            }
            MarkRanges.Gap next = now.gapBefore(end);
            boolean isBesideRemovedEnd =
                    next.hasRemovedEnd() || now.gapBefore(start).hasRemovedEnd();
            if (isBesideRemovedEnd
                    || (next.hasStart()
                            && range.removed() == 0
                            && !now.at(start).byName().isEmpty())) {
                int from = range.from();
                Map<String, MarkWrite> expected = range.removed() == 0
                        ? inherited(old, from - 1, from)
                        : inherited(old, from, from + range.removed() - 1);
                new MarkInheritance(after, now, start, end).correct(expected, isBesideRemovedEnd, corrections);
            }
        }
        return corrections;
    }

    /* Returns the marks of one character that grow, and those that do not grow if a second character has them too. */
    private static Map<String, MarkWrite> inherited(MarkRanges ranges, int first, int second) {
        Map<String, MarkWrite> marks = new TreeMap<>(ranges.at(first).shown());
        Map<String, Object> following = ranges.at(second).values();
        marks.values().removeIf(write -> !growsOrGoesOn(write.mark(), following));
        return marks;
    }

    private static boolean growsOrGoesOn(Mark mark, Map<String, Object> following) {
        return !mark.includesEnd() || Objects.equals(mark.value(), following.get(mark.name()));
    }

    private void correct(Map<String, MarkWrite> expected, boolean isBesideRemovedEnd, List<Correction> corrections) {
        Map<String, Mark> actual = now.at(start).marks();
        Map<String, Object> following = now.at(end).values();
        Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(actual.keySet());
        for (String name : names) {
            MarkWrite wanted = expected.get(name);
            Mark present = actual.get(name);
            if (!isBesideRemovedEnd && (present == null || growsOrGoesOn(present, following))) {
                continue;
            }
            if (wanted == null) {
                corrections.add(new Correction(growing(name, null, present), timeToWin(name)));
            } else if (present == null
                    || !Objects.equals(present.value(), wanted.mark().value())) {
                corrections.add(continuing(wanted));
            }
        }
    }

    /* Beyond the end of the mark that it continues, a correction may cover the text of others, and so has the earliest time that works. */
    private Correction continuing(MarkWrite wanted) {
        Mark mark = wanted.mark();
        HybridTimestamp earliest = timeToWin(mark.name());
        if (mark.includesEnd()) {
            return new Correction(MarkEnds.between(mark, start, end, order), earliest.max(wanted.time()));
        } else if (mark.endIn(order) >= end) {
            return new Correction(growing(mark.name(), mark.value(), mark), earliest.max(wanted.time()));
        }
        MarkWrite hidden = now.at(start).latest(mark.name());
        Mark limit = hidden == null || hidden.mark().includesEnd() ? null : hidden.mark();
        return new Correction(growing(mark.name(), mark.value(), limit), earliest);
    }

    /* Returns a mark of the new text that ends before the next visible character, or earlier with another mark. */
    private Mark growing(String name, @Nullable Object value, @Nullable Mark limit) {
        Dot first = Cursors.nameAt(order, start);
        if (limit != null && limit.endIn(order) == end) {
            return new Mark(name, value, first, limit.end(), limit.includesEnd());
        }
        return new Mark(name, value, first, end == order.length() ? null : Cursors.nameAt(order, end), false);
    }

    /* Returns the earliest time that wins on the new text, also against the collected marks that an undo may bring back. */
    private HybridTimestamp timeToWin(String name) {
        HybridTimestamp latest = now.latestOn(start, end, name);
        for (MarkWrite write : store.collector().collected().values()) {
            Mark mark = write.mark();
            if (mark.name().equals(name) && mark.startIn(order) < end && mark.endIn(order) > start) {
                latest = latest.max(write.time());
            }
        }
        return latest.next();
    }
}
