// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.jspecify.annotations.Nullable;

/**
 * Finds the indexes at which an undo inserts removed elements again, so that what others have inserted among them is between its
 * neighbours again.
 */
final class Restoration {

    /* The elements belong between the two neighbours of the removal. Usually nothing else is there. Otherwise their tombstones show on which
     * side of each visible element they were. */

    /** Some consecutive elements, and their index before any of them is inserted. */
    record Piece(int index, int count) {}

    /** Elements with adjacent tombstones, or ones that a compaction has dropped. */
    private record Part(@Nullable Place first, Dot name, int count) {}

    /** The least and the greatest index at which the elements may be inserted. */
    private record Gap(int low, int high) {}

    private final Order order;
    private final Removed removed;
    private final Reversal reversal;
    private final List<Piece> pieces = new ArrayList<>(1);
    private boolean isAtTombstones = true;

    Restoration(Order order, Removed removed, Reversal reversal) {
        this.order = order;
        this.removed = removed;
        this.reversal = reversal;
    }

    /** Returns all elements in their order, with ascending indexes. */
    List<Piece> pieces() {
        Cursor around = removed.place();
        Place previous = find(around.previous());
        Place next = find(around.next());
        boolean hasStart = previous == null ? around.previous() == null : !order.isRemoved(previous);
        boolean hasEnd = next == null ? around.next() == null : !order.isRemoved(next);
        int low = hasStart && previous != null ? order.indexOf(previous) + 1 : 0;
        int high = hasEnd && next != null ? order.indexOf(next) : order.length();
        if (low < high && !(hasStart && hasEnd)) {
            Gap gap = amongDisplaced(new Gap(low, high));
            low = gap.low;
            high = gap.high;
        }
        if (low >= high) {
            return List.of(new Piece(low, removed.weight()));
        }
        int start = hasStart ? low : previous == null ? Cursors.GONE : reversal.indexOf(previous, order, low, high);
        int end = hasEnd ? high : next == null ? Cursors.GONE : reversal.indexOf(next, order, low, high);
        if (start == Cursors.GONE) {
            start = end == Cursors.GONE ? Math.min(around.index(), high) : end;
        }
        place(previous, start, end == Cursors.GONE ? start : end, low, high);
        if (pieces.size() == 1) {
            int index = inPlaceOfReplacement(pieces.get(0).index());
            isAtTombstones =
                    index < low || index > high || index == pieces.get(0).index();
            return isAtTombstones ? pieces : List.of(new Piece(index, removed.weight()));
        }
        return pieces;
    }

    /** Returns whether the pieces take the places of their tombstones, and not that of a replacement. */
    boolean isAtTombstones() {
        return isAtTombstones;
    }

    /* A copy that took the place of a replacement may lie on the wrong side of the tombstones, so the place of its original counts. */
    private Gap amongDisplaced(Gap gap) {
        int low = gap.low;
        int high = gap.high;
        for (Names.Range copies : reversal.since.displaced().visibleIn(order)) {
            int index = order.indexOf(order.get(copies.name()));
            int before = countBefore(copies);
            if (before > 0) {
                low = Math.max(low, index + before);
            }
            if (before >= 0 && before < copies.length()) {
                high = Math.min(high, index + before);
            }
        }
        return low <= high ? new Gap(low, high) : gap;
    }

    /* returns how many of some copies were before the removed elements; -1 if a compaction has dropped what shows that */
    private int countBefore(Names.Range copies) {
        Place first = find(reversal.since.earliest(removed.names().first()));
        int low = 0;
        int high = copies.length();
        while (low < high) {
            int middle = (low + high) >>> 1;
            Place original = find(reversal.since.earliest(new Dot(copies.origin(), copies.first() + middle)));
            if (first == null || original == null) {
                return -1;
            } else if (original.isBefore(first)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void place(@Nullable Place previous, int start, int end, int low, int high) {
        List<Part> parts = parts();
        int index = low;
        int kept = 0;
        Place last = previous;
        for (int at = 0; at < parts.size(); at++) {
            Part part = parts.get(at);
            Place first = part.first;
            if (first != null) {
                index = reversal.indexOf(first, order, index, high);
                last = new Place(first.leaf(), first.run(), first.offset() + part.count - 1);
            } else {
                while (kept < parts.size() && (kept <= at || parts.get(kept).first == null)) {
                    kept++;
                }
                Place following = kept == parts.size() ? null : parts.get(kept).first;
                int limit = following == null ? end : reversal.indexOf(following, order, index, high);
                int from = Math.max(index, Math.min(start, limit));
                index = indexOfDropped(part.name, last, from, Math.max(from, limit));
            }
            add(index, part.count);
        }
    }

    private List<Part> parts() {
        List<Part> parts = new ArrayList<>();
        for (Names.Range range : removed.names().ranges()) {
            long[] number = {range.first()};
            new Names(List.of(range)).forEachRun(order, (first, count) -> {
                parts.add(new Part(first, new Dot(range.origin(), number[0]), count));
                number[0] += count;
            });
        }
        return parts;
    }

    /* A dropped element had no children. So it came after the children of the element before it, and most likely after what its author had
     * typed before. */
    private int indexOfDropped(Dot name, @Nullable Place before, int from, int to) {
        if (from == to) {
            return from;
        }
        int index = from;
        if (before != null && hasVisibleRightChild(before)) {
            Place end = new Inserter(order).endOf(before);
            index = end == null ? to : Math.max(from, Math.min(to, order.indexOf(end)));
        }
        Place earlier = lastPresentBefore(name);
        if (earlier != null && order.isRemoved(earlier) && order.indexOf(earlier) <= to) {
            index = reversal.indexOf(earlier, order, index, to);
        }
        return index;
    }

    private @Nullable Place lastPresentBefore(Dot absent) {
        long low = 1;
        long high = absent.counter();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (order.find(absent.replica(), middle) == null
                    && order.endOfGap(absent.replica(), middle, high) == high) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == 1 ? null : order.find(absent.replica(), low - 1);
    }

    private void add(int index, int count) {
        int last = pieces.size() - 1;
        if (last >= 0 && pieces.get(last).index == index) {
            pieces.set(last, new Piece(index, pieces.get(last).count + count));
        } else if (count > 0) {
            pieces.add(new Piece(index, count));
        }
    }

    /* What others have attached to a replacement stays on that side of the elements that it has replaced. */
    private int inPlaceOfReplacement(int index) {
        Names replacement = reversal.replacement;
        Place first = replacement == null ? null : find(replacement.first());
        Place last = replacement == null ? null : find(replacement.last());
        if (first == null || last == null) {
            return index;
        }
        Inserter tree = new Inserter(order);
        if (order.indexOf(last) < index) {
            Place end = tree.endOf(last);
            boolean isAttached = (end == null || order.indexOf(end) >= index) && !isCopy(index - 1);
            return isAttached ? order.indexOf(last) : index;
        }
        boolean isAttached = order.indexOf(first) > index
                && order.indexOf(tree.startOf(first, order.under(first))) <= index
                && !isCopy(index);
        return isAttached ? order.indexOf(first) : index;
    }

    private boolean isCopy(int index) {
        return reversal.since.isCopy(Cursors.nameAt(order, index));
    }

    private boolean hasVisibleRightChild(Place place) {
        Place next = order.next(place);
        return next != null
                && !order.isRemoved(next)
                && order.under(next) == order.name(place)
                && order.leftOf(next) == Authors.START;
    }

    private @Nullable Place find(@Nullable Dot name) {
        return name == null ? null : order.find(name.replica(), name.counter());
    }
}
