// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.Stamped;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.sequence.Boundary.Point;
import org.jspecify.annotations.Nullable;

/**
 * Brings a {@link MarkIndex} up to date, once. It adds and removes the boundaries of the changed marks, and then sweeps over their ranges
 * from left to right. So it visits a segment once, however many changed marks cover it.
 */
final class MarkIndexer {

    /** The segments from one rank to another, exclusive. */
    private record Ranks(int from, int to) {}

    private final MarkIndex known;
    private final Order order;
    private SortedTree<MarkWrite, MarkWrite> byTime;
    private SortedTree<Boundary, SortedTree<MarkWrite, MarkWrite>> attached;
    private SortedTree<Boundary, Boundary> absent;
    private SortedTree<Boundary, MarkStack> segments;

    private final List<Mark> changed = new ArrayList<>();

    /* the boundaries that may have to be added to the segments, or removed from them */
    private final List<Boundary> unsettled = new ArrayList<>();

    MarkIndexer(MarkIndex known, Order order) {
        this.known = known;
        this.order = order;
        byTime = known.byTime();
        attached = known.attached();
        absent = known.absent();
        segments = known.segments();
    }

    /**
     * Returns the index of another version of the marks.
     *
     * @param arrived the boundaries that were absent, and whose characters are in the text now
     */
    MarkIndex update(DotMap<String, DotFun<Stamped<Mark>>> marks, List<Boundary> arrived) {
        known.marks().forEachDifference(marks, (key, before, after) -> {
            if (!Objects.equals(before, after)) {
                MarkWrite.under(key, before).forEach(write -> change(write, false));
                MarkWrite.under(key, after).forEach(write -> change(write, true));
            }
        });
        for (Boundary boundary : arrived) {
            unsettled.add(boundary);
            known.forEachAt(boundary, write -> changed.add(write.mark()));
        }
        settleBoundaries();
        int swept = 0;
        for (Ranks range : changedRanges()) {
            for (swept = Math.max(swept, range.from); swept < range.to; swept++) {
                segments = segments.withValueAt(swept, stackAfter(segments.keyAt(swept), stackBefore(swept)));
            }
        }
        return new MarkIndex(marks, known.lineage(), byTime, attached, absent, segments);
    }

    private void change(MarkWrite write, boolean isAdded) {
        byTime = isAdded ? byTime.with(write, write) : byTime.without(write);
        changed.add(write.mark());
        change(Boundary.startOf(write.mark()), write, isAdded);
        change(Boundary.endOf(write.mark()), write, isAdded);
    }

    private void change(@Nullable Boundary boundary, MarkWrite write, boolean isAdded) {
        if (boundary == null) {
            return;
        }
        SortedTree<MarkWrite, MarkWrite> old = attached.get(boundary);
        SortedTree<MarkWrite, MarkWrite> writes = old == null ? SortedTree.empty() : old;
        writes = isAdded ? writes.with(write, write) : writes.without(write);
        attached = writes.isEmpty() ? attached.without(boundary) : attached.with(boundary, writes);
        if (old == null || writes.isEmpty()) {
            unsettled.add(boundary);
        }
    }

    /* A new boundary divides a segment, and both parts keep its marks. So all are added before a segment joins the one before it. */
    private void settleBoundaries() {
        List<Map.Entry<Point, Boundary>> used = new ArrayList<>();
        List<Point> unused = new ArrayList<>();
        for (Boundary boundary : unsettled) {
            Point point = boundary.in(order);
            boolean isUsed = attached.get(boundary) != null;
            absent = isUsed && point == null ? absent.with(boundary, boundary) : absent.without(boundary);
            if (point != null && isUsed) {
                used.add(Map.entry(point, boundary));
            } else if (point != null) {
                unused.add(point);
            }
        }
        used.sort(Map.Entry.comparingByKey());
        for (Map.Entry<Point, Boundary> entry : used) {
            int index = entry.getKey().search(segments, order);
            if (index < 0) {
                segments = segments.withEntryAt(-1 - index, entry.getValue(), stackBefore(-1 - index));
            }
        }
        for (Point point : unused) {
            int index = point.search(segments, order);
            if (index >= 0) {
                segments = segments.withoutEntryAt(index);
            }
        }
    }

    /** Returns the segments that changed marks cover or have covered, sorted by their starts. */
    private List<Ranks> changedRanges() {
        if (2 * changed.size() >= segments.size()) {
            return List.of(new Ranks(0, segments.size()));
        }
        List<Ranks> ranges = new ArrayList<>();
        for (Mark mark : changed) {
            Point start = Boundary.startOf(mark).in(order);
            Boundary end = Boundary.endOf(mark);
            Point last = end == null ? null : end.in(order);
            if (start != null && (end == null || last != null)) {
                int to = last == null ? segments.size() : last.countBefore(segments, order);
                ranges.add(new Ranks(start.countBefore(segments, order), to));
            }
        }
        ranges.sort(Comparator.comparingInt(Ranks::from));
        return ranges;
    }

    private MarkStack stackBefore(int rank) {
        return rank == 0 ? MarkStack.EMPTY : segments.valueAt(rank - 1);
    }

    private MarkStack stackAfter(Boundary boundary, MarkStack before) {
        SortedTree<MarkWrite, MarkWrite> writes = Objects.requireNonNull(attached.get(boundary));
        MarkStack stack = before;
        for (int rank = 0; rank < writes.size(); rank++) {
            MarkWrite write = writes.valueAt(rank);
            if (boundary.side() != Boundary.Side.START) {
                stack = stack.without(write);
            } else if (endsAfter(write.mark(), boundary)) {
                stack = stack.with(write);
            }
        }
        return stack;
    }

    /* a mark takes effect once the characters at both of its ends have arrived */
    private boolean endsAfter(Mark mark, Boundary start) {
        Boundary end = Boundary.endOf(mark);
        Point last = end == null ? null : end.in(order);
        return end == null || (last != null && start.placedIn(order).compareTo(last) < 0);
    }
}
