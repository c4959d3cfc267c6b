// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.Passage;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.sequence.Boundary.Point;
import org.crdt4j.sequence.Boundary.Side;

/**
 * The marks of one version of a rich text, by position. Valid until the next edit of the order.
 *
 * @param order the characters
 * @param index the marks
 */
record MarkRanges(Order order, MarkIndex index) {

    /** Receives a range of visible characters that the same marks cover. */
    interface PartConsumer {

        void accept(int from, int to, MarkStack marks);
    }

    static MarkRanges of(RichStore store) {
        return new MarkRanges(store.text().order(), MarkIndex.of(store));
    }

    /** Returns the number of boundaries before a visible character. */
    private int countBefore(int character) {
        return new Point(order.at(character), Side.START).countUpTo(index.segments(), order);
    }

    private MarkStack stackBefore(int rank) {
        return rank == 0 ? MarkStack.EMPTY : index.segments().valueAt(rank - 1);
    }

    /** Returns the marks of a character; none for an index just outside the text. */
    MarkStack at(int character) {
        return character < 0 || character >= order.length() ? MarkStack.EMPTY : stackBefore(countBefore(character));
    }

    /** Returns the marks of a character that may be removed. */
    MarkStack at(Place place) {
        return stackBefore(new Point(place, Side.START).countUpTo(index.segments(), order));
    }

    /** Divides a range at the boundaries of marks, and passes on the parts that are not empty. */
    void forEachPart(int start, int end, PartConsumer action) {
        SortedTree<Boundary, MarkStack> segments = index.segments();
        int done = start;
        for (int rank = start < end ? countBefore(start) : 0; done < end; rank++) {
            int next = rank == segments.size()
                    ? end
                    : Math.min(end, segments.keyAt(rank).placedIn(order).index(order));
            if (next > done) {
                action.accept(done, next, stackBefore(rank));
                done = next;
            } else if (order.isRemoved(segments.keyAt(rank).placedIn(order).place())) {
                rank = countBefore(done) - 1; // skips the marks of removed text
            }
        }
    }

    /** Returns the time of the latest write with a name on a range, or zero if there is none. */
    HybridTimestamp latestOn(int start, int end, String name) {
        HybridTimestamp[] time = {HybridTimestamp.ZERO};
        forEachPart(start, end, (from, to, stack) -> {
            MarkWrite latest = stack.latest(name);
            time[0] = latest == null ? time[0] : time[0].max(latest.time());
        });
        return time[0];
    }

    /** Returns the text as passages with uniform marks. */
    List<Passage> passages() {
        List<Integer> starts = new ArrayList<>();
        List<Map<String, Object>> values = new ArrayList<>();
        forEachPart(0, order.length(), (from, to, marks) -> {
            Map<String, Object> next = marks.values();
            if (values.isEmpty() || !values.get(values.size() - 1).equals(next)) {
                starts.add(from);
                values.add(next);
            }
        });
        starts.add(order.length());
        List<Passage> passages = new ArrayList<>();
        for (int part = 0; part < values.size(); part++) {
            char[] text = (char[]) order.units(starts.get(part), starts.get(part + 1));
            passages.add(new Passage(new String(text), values.get(part)));
        }
        return passages;
    }

    /**
     * The ends of marks between a visible character and the one before it.
     *
     * @param hasRemovedEnd whether a mark begins or ends among the removed characters there
     * @param hasStart whether a mark begins at the character
     */
    record Gap(boolean hasRemovedEnd, boolean hasStart) {}

    /** Returns what is before a visible character, or before the end of the text. */
    Gap gapBefore(int character) {
        SortedTree<Boundary, MarkStack> segments = index.segments();
        Place next = character == order.length() ? null : order.at(character);
        int rank = next == null ? segments.size() : new Point(next, Side.END_BEFORE).countBefore(segments, order);
        Place last = rank == 0 ? null : segments.keyAt(rank - 1).placedIn(order).place();
        return new Gap(
                last != null && order.isRemoved(last) && order.indexOf(last) == character,
                next != null && (isStartAt(rank, next) || isStartAt(rank + 1, next)));
    }

    private boolean isStartAt(int rank, Place place) {
        Boundary boundary = rank < index.segments().size() ? index.segments().keyAt(rank) : null;
        return boundary != null
                && boundary.side() == Side.START
                && boundary.placedIn(order).place().equals(place);
    }

    /** Returns the keys of the marks that a new one hides completely. Its ends must be in the text. */
    Set<String> keysCoveredBy(Mark newer) {
        SortedTree<Boundary, MarkStack> segments = index.segments();
        Boundary end = Boundary.endOf(newer);
        int from = Boundary.startOf(newer).placedIn(order).countBefore(segments, order);
        int to = end == null
                ? segments.size()
                : new Point(end.placedIn(order).place(), Side.START).countUpTo(segments, order);
        Set<String> keys = new HashSet<>();
        for (int rank = from; rank < to; rank++) {
            Boundary boundary = segments.keyAt(rank);
            if (boundary.side() == Side.START) {
                index.forEachAt(boundary, write -> {
                    if (isCovered(write.key(), newer)) {
                        keys.add(write.key());
                    }
                });
            }
        }
        return keys;
    }

    private boolean isCovered(String key, Mark newer) {
        return Objects.requireNonNull(index.marks().get(key)).values().stream()
                .allMatch(old -> newer.covers(Objects.requireNonNull(old.value()), order));
    }
}
