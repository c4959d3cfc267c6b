// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;

/** Computes the inserts and removals between two orders of one sequence, without visiting the leaves that they share. */
final class Splices {

    /* Elements keep their relative order, so one pass is enough. Only an element whose parent was forgotten moves; then the rest counts
     * as replaced. */

    /** The replacement of a range by new elements. */
    record Splice(int index, int removed, Object inserted) {}

    /**
     * A place where two orders differ. At least one common element lies between two such places.
     *
     * @param from its index in the earlier order
     * @param removed the number of its elements there
     * @param index its index in the later order
     * @param inserted the number of its elements there
     */
    record Range(int from, int removed, int index, int inserted) {}

    private final Order before;
    private final Order after;
    private final List<Range> ranges = new ArrayList<>();

    private Splices(Order before, Order after) {
        this.before = before;
        this.after = after;
    }

    static List<Splice> between(Order before, Order after) {
        List<Splice> splices = new ArrayList<>();
        for (Range range : ranges(before, after)) {
            splices.add(new Splice(range.index, range.removed, after.units(range.index, range.index + range.inserted)));
        }
        return splices;
    }

    static List<Range> ranges(Order before, Order after) {
        if (before == after) {
            return List.of();
        }
        Splices splices = new Splices(before, after);
        splices.compareLeaves(before.tree(), after.tree());
        return splices.ranges;
    }

    private void compareLeaves(Leaves old, Leaves now) {
        int oldAt = 0;
        int at = 0;
        while (oldAt < old.size() || at < now.size()) {
            int shared = oldAt < old.size() && at < now.size() ? old.sharedFrom(oldAt, now, at) : 0;
            int oldEnd = oldAt + shared;
            int end = at + shared;
            if (shared == 0) {
                while (oldEnd < old.size() && positionIn(now, old.get(oldEnd)) < 0) {
                    oldEnd++;
                }
                end = oldEnd == old.size() ? now.size() : positionIn(now, old.get(oldEnd));
                compare(old.shownBefore(oldAt), old.shownBefore(oldEnd), now.shownBefore(at), now.shownBefore(end));
            }
            oldAt = oldEnd;
            at = end;
        }
    }

    private static int positionIn(Leaves leaves, Leaf leaf) {
        int position = leaves.positionOf(leaf.id);
        return position >= 0 && leaves.get(position) == leaf ? position : -1;
    }

    private void compare(int oldFrom, int oldTo, int from, int to) {
        if (oldFrom == oldTo || from == to) {
            add(oldFrom, oldTo - oldFrom, from, to - from);
            return;
        }
        VisibleRuns old = new VisibleRuns(before, oldFrom, oldTo);
        VisibleRuns now = new VisibleRuns(after, from, to);
        while (old.isThere() && now.isThere()) {
            if (old.number() == now.number() && old.origin().equals(now.origin())) {
                int same = Math.min(old.left(), now.left());
                old.skip(same);
                now.skip(same);
                continue;
            }
            int removed = hiddenIn(after, old);
            int inserted = removed > 0 ? 0 : hiddenIn(before, now);
            if (removed == 0 && inserted == 0) {
                break;
            }
            add(old.index(), removed, now.index(), inserted);
            old.skip(removed);
            now.skip(inserted);
        }
        add(old.index(), oldTo - old.index(), now.index(), to - now.index());
    }

    /* returns how many of the next elements of a run are all removed, or all absent, in another order */
    private static int hiddenIn(Order other, VisibleRuns next) {
        long first = next.number();
        Place place = other.find(next.origin(), first);
        if (place == null) {
            return (int) (other.endOfGap(next.origin(), first, first + next.left() - 1) - first) + 1;
        }
        return other.isRemoved(place) ? Math.min(next.left(), other.run(place).length() - place.offset()) : 0;
    }

    private void add(int from, int removed, int index, int inserted) {
        Range last = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (last != null && last.from + last.removed == from) {
            ranges.set(
                    ranges.size() - 1,
                    new Range(last.from, last.removed + removed, last.index, last.inserted + inserted));
        } else if (removed > 0 || inserted > 0) {
            ranges.add(new Range(from, removed, index, inserted));
        }
    }
}
