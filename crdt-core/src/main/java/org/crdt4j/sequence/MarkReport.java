// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.crdt.RichTextChange.Marked;
import org.crdt4j.crdt.TextChange;

/** Finds the ranges whose marks differ between two versions of a rich text. It looks only at inserted text and at changed marks. */
final class MarkReport {

    /** A range of the later text. */
    private record Range(int from, int to) {}

    private final MarkRanges before;
    private final MarkRanges after;

    /* where kept text may have other marks, from left to right; the ranges may overlap */
    private final Deque<Range> suspects;
    private final List<Marked> marked = new ArrayList<>();

    private MarkReport(MarkRanges before, MarkRanges after) {
        this.before = before;
        this.after = after;
        suspects = new ArrayDeque<>(suspects(before, after));
    }

    /** Returns the ranges of the later version whose marks are new. Inserted text counts as having had no marks. */
    static List<Marked> between(MarkRanges before, TextChange text, MarkRanges after) {
        MarkReport report = new MarkReport(before, after);
        int done = 0;
        int shift = 0;
        for (TextChange.Splice splice : text.splices()) {
            report.compareKept(done, splice.index(), shift);
            done = splice.index() + splice.inserted().length();
            after.forEachPart(
                    splice.index(), done, (from, to, marks) -> report.add(from, to, Map.of(), marks.values()));
            shift += splice.inserted().length() - splice.removed();
        }
        report.compareKept(done, after.order().length(), shift);
        return report.marked;
    }

    private static List<Range> suspects(MarkRanges before, MarkRanges after) {
        MarkIndex old = before.index();
        MarkIndex now = after.index();
        List<Range> everything = List.of(new Range(0, after.order().length()));
        if (old.lineage() != now.lineage()) {
            return everything;
        }
        List<MarkWrite> changed = new ArrayList<>();
        old.marks().forEachDifference(now.marks(), (key, gone, added) -> {
            if (!Objects.equals(gone, added)) {
                changed.addAll(MarkWrite.under(key, gone));
                changed.addAll(MarkWrite.under(key, added));
            }
        });
        old.absent().forEachDifference(now.absent(), (boundary, was, is) -> now.forEachAt(boundary, changed::add));
        List<Range> ranges = new ArrayList<>();
        for (MarkWrite write : changed) {
            Mark mark = write.mark();
            if (mark.isPlacedIn(after.order())) {
                ranges.add(new Range(mark.startIn(after.order()), mark.endIn(after.order())));
            } else if (mark.isPlacedIn(before.order())) {
                return everything;
            }
        }
        ranges.sort(Comparator.comparingInt(Range::from));
        return ranges;
    }

    /* compares text that both versions have, and whose indexes were smaller by the shift */
    private void compareKept(int start, int end, int shift) {
        int done = start;
        while (!suspects.isEmpty() && suspects.getFirst().from < end) {
            Range next = suspects.getFirst();
            if (next.to > done) {
                compare(Math.max(done, next.from), Math.min(end, next.to), shift);
                done = next.to;
            }
            if (next.to > end) {
                return;
            }
            suspects.removeFirst();
        }
    }

    private void compare(int start, int end, int shift) {
        Deque<Marked> old = new ArrayDeque<>();
        before.forEachPart(
                start - shift,
                end - shift,
                (from, to, marks) -> old.add(new Marked(from + shift, to + shift, marks.values())));
        after.forEachPart(start, end, (from, to, marks) -> {
            Map<String, Object> values = marks.values();
            for (int done = from; done < to; ) {
                Marked part = old.getFirst().end() <= to ? old.removeFirst() : old.getFirst();
                add(done, Math.min(to, part.end()), part.marks(), values);
                done = part.end();
            }
        });
    }

    private void add(int from, int to, Map<String, Object> old, Map<String, Object> now) {
        if (old.equals(now)) {
            return;
        }
        Marked last = marked.isEmpty() ? null : marked.get(marked.size() - 1);
        if (last != null && last.end() == from && last.marks().equals(now)) {
            marked.set(marked.size() - 1, new Marked(last.start(), to, last.marks()));
        } else {
            marked.add(new Marked(from, to, now));
        }
    }
}
