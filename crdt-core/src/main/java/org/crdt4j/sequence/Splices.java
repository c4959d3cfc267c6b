// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;

/** Computes the inserts and removals between two orders of one sequence. Shared leaves at both ends are skipped. */
final class Splices {

    /* Elements keep their relative order, so one pass is enough. Only an element whose parent was forgotten moves; then the rest counts
     * as replaced. */

    /** The replacement of a range by new elements. */
    record Splice(int index, int removed, Object inserted) {}

    private final Order before;
    private final Order after;
    private final Walk old;
    private final Walk now;
    private final List<Splice> splices = new ArrayList<>();
    private int index;
    private int removed;
    private int inserted;

    private Splices(Order before, Order after) {
        this.before = before;
        this.after = after;
        int first = 0;
        int least = Math.min(before.leaves(), after.leaves());
        while (first < least && before.leaf(first) == after.leaf(first)) {
            index += before.leaf(first).shown();
            first++;
        }
        int last = 0;
        while (last < least - first
                && before.leaf(before.leaves() - 1 - last) == after.leaf(after.leaves() - 1 - last)) {
            last++;
        }
        old = new Walk(before, first, before.leaves() - last);
        now = new Walk(after, first, after.leaves() - last);
    }

    static List<Splice> between(Order before, Order after) {
        return before == after ? List.of() : new Splices(before, after).find();
    }

    private List<Splice> find() {
        while (old.isThere() && now.isThere()) {
            if (old.isAt(now)) {
                end();
                int same = Math.min(old.left(), now.left());
                old.skip(same);
                now.skip(same);
                index += same;
            } else if (!old.isShownIn(after)) {
                remove(old.alike(after));
            } else if (!now.isShownIn(before)) {
                insert(now.alike(before));
            } else {
                break;
            }
        }
        while (old.isThere()) {
            remove(old.left());
        }
        while (now.isThere()) {
            insert(now.left());
        }
        end();
        return splices;
    }

    private void remove(int count) {
        old.skip(count);
        removed += count;
    }

    private void insert(int count) {
        now.skip(count);
        inserted += count;
    }

    private void end() {
        if (removed > 0 || inserted > 0) {
            splices.add(new Splice(index, removed, after.units(index, index + inserted)));
            index += inserted;
            removed = 0;
            inserted = 0;
        }
    }

    /** Iterates over the visible elements of a range of leaves. */
    private static final class Walk {

        private final Order order;
        private final int end;
        private int leaf;
        private int run;
        private int offset;

        Walk(Order order, int leaf, int end) {
            this.order = order;
            this.leaf = leaf;
            this.end = end;
            settle();
        }

        boolean isThere() {
            return leaf < end;
        }

        private Run run() {
            return order.run(leaf, run);
        }

        int left() {
            return run().length() - offset;
        }

        void skip(int count) {
            offset += count;
            settle();
        }

        private void settle() {
            while (leaf < end && !isAtElement(order.leaf(leaf))) {
                offset = 0;
                run++;
                if (run >= order.leaf(leaf).size()) {
                    leaf++;
                    run = 0;
                }
            }
        }

        private boolean isAtElement(Leaf in) {
            return run < in.size() && !in.isRemoved(run) && offset < in.length(run);
        }

        boolean isAt(Walk other) {
            return run().first() + offset == other.run().first() + other.offset
                    && run().origin().equals(other.run().origin());
        }

        boolean isShownIn(Order other) {
            Place place = other.find(run().origin(), run().first() + offset);
            return place != null && !other.run(place).removed();
        }

        /** Returns how many of the next elements are all removed, or all absent, in another order. */
        int alike(Order other) {
            long next = run().first() + offset;
            Place place = other.find(run().origin(), next);
            if (place != null) {
                return Math.min(left(), other.run(place).length() - place.offset());
            }
            return (int) (other.endOfGap(run().origin(), next, run().last()) - next) + 1;
        }
    }
}
