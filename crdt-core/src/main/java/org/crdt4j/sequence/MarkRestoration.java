// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;

/**
 * Moves the ends of marks after an undo, so that restored characters have the marks of their originals and all others keep theirs. The marks
 * keep their keys and times, so earlier steps still find them, and later marks still win.
 */
final class MarkRestoration {

    /* A copy may lie on either side of the tombstones around it, so ranges are determined as if it were in the place of its original. A mark
     * can only be written with ends at visible characters. The history remembers its original ends, for the undos that restore more of it. */

    private final RichStore store;
    private final Order order;
    private final Reversal reversal;
    private boolean lacksTombstones;

    MarkRestoration(RichStore store, Reversal reversal) {
        this.store = store;
        this.order = store.text().order();
        this.reversal = reversal;
    }

    /** Returns the writes by key. */
    Map<String, DotFun<Stamped<Mark>>> writes(ReplicaContext context) {
        Map<String, DotFun<Stamped<Mark>>> writes = new HashMap<>();
        for (MarkWrite write : MarkWrite.lastUnder(affectedKeys(), store)) {
            if (!MarkEnds.canPlace(write.mark(), order)) {
                continue;
            }
            List<Mark> parts = MarkInheritance.isCorrection(write.key()) ? partsOf(write) : List.of(placed(write));
            if (!parts.get(0).equals(MarkEnds.atVisible(write.mark(), order))) {
                reversal.moved(write.key(), write.mark(), parts.get(0));
                writes.put(write.key(), write.again(parts.get(0), context));
            }
            for (Mark part : parts.subList(1, parts.size())) {
                DotFun<Stamped<Mark>> further = write.again(part, context);
                writes.put(MarkInheritance.keyOf(further.dot(0)), further);
            }
        }
        return writes;
    }

    /* A correction reaches up to the next visible character, but restored ones get it only if they had it when they were removed. */
    private List<Mark> partsOf(MarkWrite correction) {
        Mark mark = correction.mark();
        BitSet restored = new BitSet();
        for (Names.Range range : reversal.own.of(reversal.own.old()).visibleIn(order)) {
            int index = order.indexOf(order.get(range.name()));
            restored.set(index, index + range.length());
        }
        BitSet covered = indexesOf(mark);
        covered.andNot(restored);
        if (reversal.ends.containsKey(correction.key()) || reversal.restoredMarks.contains(correction.key())) {
            restored.and(indexesOf(placed(correction)));
            covered.or(restored);
        }
        List<Mark> parts = new ArrayList<>(1);
        for (int from = covered.nextSetBit(0); from >= 0; ) {
            int to = covered.nextClearBit(from);
            parts.add(MarkEnds.between(mark, from, to, order));
            from = covered.nextSetBit(to);
        }
        int start = mark.startIn(order);
        return parts.isEmpty() ? List.of(MarkEnds.between(mark, start, start, order)) : parts;
    }

    private BitSet indexesOf(Mark mark) {
        BitSet indexes = new BitSet();
        int from = mark.startIn(order);
        indexes.set(from, Math.max(from, mark.endIn(order)));
        return indexes;
    }

    /** Returns the keys of the marks that may have to be moved. */
    Set<String> affectedKeys() {
        MarkRanges ranges = MarkRanges.of(store);
        Names originals = reversal.own.old();
        Set<String> keys = new HashSet<>(ranges.index().keysAt(originals));
        keys.addAll(reversal.since.movedMarks());
        keys.addAll(reversal.ends.keySet());
        Names.RunConsumer covering = (first, count) -> {
            if (first != null) {
                ranges.at(first).forEach(write -> keys.add(write.key()));
            }
        };
        originals.forEachRun(order, covering);
        originals.forEachRun(order, (first, count) -> lacksTombstones |= first == null);
        reversal.own.of(originals).forEachRun(order, covering);
        return keys;
    }

    private Mark placed(MarkWrite write) {
        Mark original = reversal.since.original(write.key(), write.mark());
        MarkEnds.Ends recorded = reversal.ends.get(write.key());
        /* The recorded ends are coarser, so they serve only where the tombstones are dropped or another replica has moved the mark. */
        boolean isMovedByOthers = recorded != null
                && !recorded.write().equals(write.dot())
                && !reversal.since.hasMoved(write.key(), write.mark());
        Mark renamed = original.renamed(reversal.since);
        Mark meant = recorded != null && (isMovedByOthers || lacksTombstones || !renamed.isPlacedIn(order))
                ? recorded.mark()
                : renamed;
        Boundary end = Boundary.endOf(meant);
        int oldFrom = write.mark().startIn(order);
        int oldTo = write.mark().endIn(order);
        int to = end == null ? order.length() : indexOf(end, oldTo);
        /* An empty mark at the end of the text is attached before the last character, so its place is no substitute for a dropped start. */
        int from = indexOf(Boundary.startOf(meant), oldFrom < oldTo ? oldFrom : to);
        /* After a compaction, a copy may have got on the wrong side of other characters. These keep the mark. */
        if (oldFrom < oldTo && !isRestored(oldFrom)) {
            from = Math.min(from, oldFrom);
            to = Math.max(to, isRestored(oldTo - 1) ? oldFrom + 1 : oldTo);
        }
        return MarkEnds.between(meant, from, to, order);
    }

    private boolean isRestored(int index) {
        return reversal.own.isCopy(Cursors.nameAt(order, index));
    }

    private int indexOf(Boundary boundary, int ifDropped) {
        Boundary.Point point = boundary.in(order);
        if (point == null) {
            return ifDropped;
        }
        return order.isRemoved(point.place())
                ? reversal.indexOf(point.place(), order, 0, order.length())
                : point.index(order);
    }
}
