// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.Stamped;
import org.jspecify.annotations.Nullable;

/**
 * Attaches the marks of an edit that is issued again to the present characters. A mark shrinks to the characters that are left of its range,
 * and waits if one of its ends is held back.
 *
 * @param text the characters of the same edit, which have been issued
 * @param hasOnlyMarks whether the edit changes no character, so that it has no meaning without its marks
 */
record MarkReissue(SequenceReissue text, DeviceEdit edit, boolean hasOnlyMarks) {

    /** Returns the marks of a delta with their new ends. Their dots stay as they are. */
    DotMap<String, DotFun<Stamped<Mark>>> of(DotMap<String, DotFun<Stamped<Mark>>> marks) {
        if (marks.size() == 0) {
            return marks;
        }
        Map<String, DotFun<Stamped<Mark>>> placed = new HashMap<>();
        for (int row = 0; row < marks.size(); row++) {
            List<Dot> dots = new ArrayList<>();
            List<Stamped<Mark>> writes = new ArrayList<>();
            for (MarkWrite write : MarkWrite.under(marks.key(row), marks.store(row))) {
                Mark mark = edit.isNew(write.dot()) ? placed(write.mark()) : null;
                if (mark != null) {
                    dots.add(write.dot());
                    writes.add(new Stamped<>(write.time(), mark));
                }
            }
            if (marks.isPartial() || !dots.isEmpty()) {
                placed.put(marks.key(row), DotFun.of(dots, writes));
            }
        }
        return DotMap.of(placed, marks.isPartial());
    }

    private @Nullable Mark placed(Mark mark) {
        Dot end = mark.end();
        Dot first = endAt(mark.first(), true);
        Dot last = end == null ? null : endAt(end, !mark.includesEnd());
        if (first != null && (last != null || !mark.includesEnd())) {
            Mark placed = new Mark(mark.name(), mark.value(), first, last, mark.includesEnd());
            if (placed.equals(mark) || placed.startIn(text.order()) < placed.endIn(text.order())) {
                return placed;
            }
        }
        if (hasOnlyMarks) {
            edit.needs(mark.first());
        }
        return null;
    }

    private @Nullable Dot endAt(Dot old, boolean movesRight) {
        Dot name = edit.names().of(old);
        if (text.order().find(name.replica(), name.counter()) != null) {
            return name;
        } else if (edit.isHeldBack(old)) {
            edit.needs(old);
        }
        return text.beside(old, movesRight);
    }
}
