// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.Dot;

/**
 * Where the marks of some removed text and of its neighbours began and ended. An undo needs this if the tombstones no longer show it: see
 * {@link MarkRestoration}.
 *
 * @param marks the marks by their keys
 */
record MarkEnds(Map<String, Ends> marks) implements Step.Change {

    /** The event that has written a mark, and the mark with its ends at visible characters. */
    record Ends(Dot write, Mark mark) {}

    /** Records the visible marks that begin or end in or beside the text that an edit has removed, and the corrections on it. */
    static MarkEnds of(RichStore before, Order after) {
        MarkRanges ranges = MarkRanges.of(before);
        Order order = ranges.order();
        Map<String, Ends> marks = new HashMap<>();
        for (Splices.Range range : Splices.ranges(order, after)) {
            int start = range.from();
            int end = start + range.removed();
            if (start < end) {
                ranges.forEachPart(
                        Math.max(0, start - 1),
                        Math.min(order.length(), end + 1),
                        (from, to, stack) -> stack.forEach(write -> {
                            Mark mark = write.mark();
                            if (!marks.containsKey(write.key())
                                    && (MarkInheritance.isCorrection(write.key())
                                            || mark.startIn(order) >= start
                                            || mark.endIn(order) <= end)) {
                                marks.put(write.key(), new Ends(write.dot(), atVisible(mark, order)));
                            }
                        }));
            }
        }
        return new MarkEnds(marks);
    }

    /** Returns whether {@link #atVisible} finds visible characters for the ends of a mark. */
    static boolean canPlace(Mark mark, Order order) {
        return order.length() > 0 && mark.isPlacedIn(order);
    }

    /**
     * Returns a mark of the same characters whose ends are at visible characters, if possible. Other replicas may have dropped removed
     * characters by compaction, so a new mark may end at one only if a present mark does.
     */
    static Mark atVisible(Mark mark, Order order) {
        return canPlace(mark, order) ? between(mark, mark.startIn(order), mark.endIn(order), order) : mark;
    }

    /** Returns a mark with its ends at a range of a text that is not empty. */
    static Mark between(Mark mark, int from, int to, Order order) {
        if (from >= to) {
            Dot near = Cursors.nameAt(order, Math.min(from, order.length() - 1));
            return new Mark(mark.name(), mark.value(), near, near, false);
        }
        int end = mark.includesEnd() ? to - 1 : to;
        Dot last = end == order.length() ? null : Cursors.nameAt(order, end);
        return new Mark(mark.name(), mark.value(), Cursors.nameAt(order, from), last, mark.includesEnd());
    }

    @Override
    public boolean isSideEffect() {
        return true;
    }

    @Override
    public Step.Change renamed(Renaming renaming) {
        Map<String, Ends> renamed = new HashMap<>(marks);
        renamed.replaceAll((key, ends) -> new Ends(ends.write, ends.mark.renamed(renaming)));
        return new MarkEnds(renamed);
    }
}
