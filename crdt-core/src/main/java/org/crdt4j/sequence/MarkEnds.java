// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.Stamped;

/**
 * Where the marks near some removed text began and ended, so that they cover the same characters when an undo restores it. The restored text
 * consists of new characters, which may lie on either side of older removed ones. So all ends are recorded at visible characters.
 *
 * @param marks the marks by their keys
 */
record MarkEnds(Map<String, Mark> marks) implements Step.Change {

    /** Records the marks that begin or end in or beside the text that an edit has removed. */
    static MarkEnds of(RichStore before, Order after) {
        MarkRanges ranges = MarkRanges.of(before);
        Map<String, Mark> marks = new HashMap<>();
        for (Splices.Range range : Splices.ranges(ranges.order(), after)) {
            if (range.removed() > 0) {
                ranges.forEachEndNear(range.from(), range.from() + range.removed(), write -> {
                    DotFun<Stamped<Mark>> writes =
                            Objects.requireNonNull(before.marks().get(write.key()));
                    if (writes.dot(writes.size() - 1).equals(write.dot())) {
                        marks.computeIfAbsent(write.key(), key -> atVisible(write.mark(), ranges.order()));
                    }
                });
            }
        }
        return new MarkEnds(marks);
    }

    /** Returns whether {@link #atVisible} finds visible characters for the ends of a mark. */
    static boolean canPlace(Mark mark, Order order) {
        return order.length() > 0 && mark.isPlacedIn(order);
    }

    /**
     * Returns a mark of the same characters whose ends are at visible characters, if possible. Only such a mark may be written: other
     * replicas may have dropped removed characters by compaction.
     */
    static Mark atVisible(Mark mark, Order order) {
        if (!canPlace(mark, order)) {
            return mark;
        }
        int from = mark.startIn(order);
        int to = mark.endIn(order);
        if (from >= to) {
            Dot near = Cursors.nameAt(order, Math.min(from, order.length() - 1));
            return new Mark(mark.name(), mark.value(), near, near, false);
        }
        int end = mark.includesEnd() ? to - 1 : to;
        Dot last = end == order.length() ? null : Cursors.nameAt(order, end);
        return new Mark(mark.name(), mark.value(), Cursors.nameAt(order, from), last, mark.includesEnd());
    }

    @Override
    public Step.Change renamed(Names.Renaming renaming) {
        Map<String, Mark> renamed = new HashMap<>(marks);
        renamed.replaceAll((key, mark) -> mark.renamed(renaming));
        return new MarkEnds(renamed);
    }
}
