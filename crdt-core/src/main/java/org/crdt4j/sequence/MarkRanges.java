// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.RichTextChange.Marked;
import org.crdt4j.crdt.TextChange;
import org.jspecify.annotations.Nullable;

/** The marks of each range of a text: for each name, the latest mark that covers it. */
final class MarkRanges {

    private record Write(Dot dot, Stamped<Mark> mark) {}

    private static final Comparator<Write> LATEST_LAST =
            Comparator.comparing((Write write) -> write.mark.time()).thenComparing(Write::dot);

    /* the marks from each index up to the next; the last index is the length */
    private final TreeMap<Integer, Map<String, Mark>> parts = new TreeMap<>();

    private MarkRanges(int length) {
        parts.put(0, Map.of());
        parts.put(length, Map.of());
    }

    static MarkRanges of(RichStore store) {
        Order order = store.text().order();
        MarkRanges ranges = new MarkRanges(order.length());
        if (!store.marks().isEmpty()) {
            List<Write> writes = new ArrayList<>();
            store.marks().forEach((key, marks) -> {
                for (int index = 0; index < marks.size(); index++) {
                    writes.add(new Write(marks.dot(index), marks.value(index)));
                }
            });
            writes.sort(LATEST_LAST);
            writes.forEach(write -> ranges.add(write.mark.value(), order));
        }
        return ranges;
    }

    /* a mark takes effect once the characters at both of its ends have arrived */
    private void add(@Nullable Mark mark, Order order) {
        if (mark != null) {
            int from = startOf(mark, order);
            int to = endOf(mark, order);
            if (from >= 0 && from < to) {
                put(from, to, mark);
            }
        }
    }

    /** Returns the index at which a mark begins, or -1 if its first character is absent. */
    static int startOf(Mark mark, Order order) {
        Place first = order.find(mark.first().replica(), mark.first().counter());
        return first == null ? -1 : order.indexOf(first);
    }

    /** Returns the index at which a mark ends, or -1 if the character there is absent. */
    static int endOf(Mark mark, Order order) {
        Dot end = mark.end();
        if (end == null) {
            return order.length();
        }
        Place last = order.find(end.replica(), end.counter());
        if (last == null) {
            return -1;
        }
        return order.indexOf(last) + (mark.includesEnd() && !order.run(last).removed() ? 1 : 0);
    }

    /** Returns whether a new mark hides an older one completely, including text that is inserted later. */
    static boolean covers(Mark newer, Mark older, Order order) {
        Place first = order.find(older.first().replica(), older.first().counter());
        if (first == null || !newer.name().equals(older.name()) || first.isBefore(order.get(newer.first()))) {
            return false;
        }
        Dot end = newer.end();
        Dot oldEnd = older.end();
        if (end == null || oldEnd == null) {
            return end == null;
        }
        Place last = order.find(oldEnd.replica(), oldEnd.counter());
        return last != null
                && (end.equals(oldEnd) ? newer.includesEnd() || !older.includesEnd() : last.isBefore(order.get(end)));
    }

    /**
     * Returns a mark of the same characters after they were renamed.
     *
     * @param mark the mark
     * @param order the characters by their old names
     * @param names the new names of the visible characters
     * @return the mark, or null if it covers no character
     */
    static @Nullable Mark moved(Mark mark, Order order, Map<SequenceUnion.Element, Dot> names) {
        int from = startOf(mark, order);
        int to = endOf(mark, order);
        if (from < 0 || from >= to) {
            return null;
        }
        int end = mark.includesEnd() ? to - 1 : to;
        return new Mark(
                mark.name(),
                mark.value(),
                Objects.requireNonNull(names.get(SequenceUnion.elementAt(order, from))),
                end == order.length() ? null : names.get(SequenceUnion.elementAt(order, end)),
                mark.includesEnd());
    }

    private void put(int from, int to, Mark mark) {
        divide(from);
        divide(to);
        parts.subMap(from, to).replaceAll((index, marks) -> {
            Map<String, Mark> changed = new HashMap<>(marks);
            if (mark.value() == null) {
                changed.remove(mark.name());
            } else {
                changed.put(mark.name(), mark);
            }
            return changed;
        });
    }

    private void divide(int index) {
        if (!parts.containsKey(index)) {
            parts.put(index, parts.lowerEntry(index).getValue());
        }
    }

    private int length() {
        return parts.lastKey();
    }

    /** Returns the marks of a character by their names. */
    Map<String, Mark> marksAt(int index) {
        return parts.floorEntry(index).getValue();
    }

    /** Returns the values of these marks. */
    Map<String, Object> at(int index) {
        Map<String, Object> values = new HashMap<>();
        marksAt(index).forEach((name, mark) -> values.put(name, Objects.requireNonNull(mark.value())));
        return values;
    }

    /** Returns the text as passages with uniform marks. */
    List<Passage> passages(Order order) {
        List<Passage> passages = new ArrayList<>();
        int from = 0;
        while (from < length()) {
            int to = parts.higherKey(from);
            while (to < length() && at(to).equals(at(from))) {
                to = parts.higherKey(to);
            }
            passages.add(new Passage(new String((char[]) order.units(from, to)), at(from)));
            from = to;
        }
        return passages;
    }

    /** Shifts the ranges according to a change of the text. Inserted text has no marks. */
    void apply(TextChange change) {
        for (TextChange.Splice splice : change.splices()) {
            int end = splice.index() + splice.removed();
            int shift = splice.inserted().length() - splice.removed();
            divide(splice.index());
            divide(end);
            Map<Integer, Map<String, Mark>> after = new TreeMap<>();
            parts.tailMap(end).forEach((index, marks) -> after.put(index + shift, marks));
            parts.tailMap(splice.index()).clear();
            if (!splice.inserted().isEmpty()) {
                parts.put(splice.index(), Map.of());
            }
            parts.putAll(after);
        }
    }

    /** Returns the ranges whose marks differ in later ranges of the same text. */
    List<Marked> differencesTo(MarkRanges later) {
        List<Marked> marked = new ArrayList<>();
        int from = 0;
        while (from < length()) {
            int to = Math.min(parts.higherKey(from), later.parts.higherKey(from));
            if (!marksAt(from).equals(later.marksAt(from)) && !at(from).equals(later.at(from))) {
                Marked last = marked.isEmpty() ? null : marked.get(marked.size() - 1);
                if (last != null && last.end() == from && last.marks().equals(later.at(from))) {
                    marked.set(marked.size() - 1, new Marked(last.start(), to, last.marks()));
                } else {
                    marked.add(new Marked(from, to, later.at(from)));
                }
            }
            from = to;
        }
        return marked;
    }
}
