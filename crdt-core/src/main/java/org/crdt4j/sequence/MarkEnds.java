// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;

/**
 * Where the marks near some removed text began and ended, so that they cover the same characters when an undo restores it. The restored text
 * consists of new characters, which may lie on either side of older removed ones. So all ends are recorded at visible characters.
 *
 * @param marks the marks by their keys
 */
record MarkEnds(Map<String, Mark> marks) implements Step.Change {

    /** Records the marks that begin or end in or beside the text that an edit has removed. */
    static MarkEnds of(RichStore before, Order after) {
        Order order = before.text().order();
        MutableCausalContext names = new MutableCausalContext();
        int shift = 0;
        for (Splices.Splice splice : Splices.between(order, after)) {
            int from = splice.index() - shift;
            if (splice.removed() > 0) {
                addNames(order, from, from + splice.removed(), names);
            }
            shift += Content.length(splice.inserted()) - splice.removed();
        }
        CausalContext near = names.snapshot();
        Map<String, Mark> marks = new HashMap<>();
        if (!near.isEmpty()) {
            before.marks().forEach((key, writes) -> {
                Mark mark =
                        Objects.requireNonNull(writes.value(writes.size() - 1).value());
                if (mark.hasEndIn(near)) {
                    marks.put(key, atVisible(mark, order));
                }
            });
        }
        return new MarkEnds(marks);
    }

    /* Adds the names from the visible character before a range to the one after it, including removed ones. */
    private static void addNames(Order order, int from, int to, MutableCausalContext names) {
        Place last = to == order.length() ? null : order.at(to);
        Place place = from == 0 ? order.next(0, 0, 0) : order.at(from - 1);
        while (place != null) {
            Run run = order.run(place);
            if (last != null && last.leaf() == place.leaf() && last.run() == place.run()) {
                names.addInterval(run.origin(), run.first() + place.offset(), run.first() + last.offset());
                return;
            }
            names.addInterval(run.origin(), run.first() + place.offset(), run.last());
            place = order.nextRun(place);
        }
    }

    /** Returns whether {@link #atVisible} finds visible characters for the ends of a mark. */
    static boolean canPlace(Mark mark, Order order) {
        return order.length() > 0 && MarkRanges.startOf(mark, order) >= 0 && MarkRanges.endOf(mark, order) >= 0;
    }

    /**
     * Returns a mark of the same characters whose ends are at visible characters, if possible. Only such a mark may be written: other
     * replicas may have dropped removed characters by compaction.
     */
    static Mark atVisible(Mark mark, Order order) {
        if (!canPlace(mark, order)) {
            return mark;
        }
        int from = MarkRanges.startOf(mark, order);
        int to = MarkRanges.endOf(mark, order);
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
