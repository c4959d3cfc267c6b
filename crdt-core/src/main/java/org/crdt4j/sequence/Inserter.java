// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.internal.Thresholds;
import org.jspecify.annotations.Nullable;

/**
 * Inserts individual elements into an {@link Order}, at the places that {@link OrderBuilder} would give them.
 *
 * <p>The tree is that of Weidner and Kleppmann, "The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing", 2023, with
 * two changes. Only visible elements become parents, so each replica can drop removed ones independently. And the order of siblings depends
 * on their authors: see {@link Siblings}.
 */
final class Inserter {

    /* The right subtrees of an element follow it directly. `under` is the nearest element whose right subtree contains a given one, so a
     * subtree ends at the first element whose `under` is before its root. */

    /* Beyond this many steps in one join, rebuilding the order is faster. The limit keeps a million siblings from taking quadratic time. */
    private static final int MAX_STEPS = 1_000_000;

    /* the number of removed runs between two visible elements that are scanned one by one */
    private static final int NEAR = 64;

    /* the number of siblings that are passed one by one before whole leaves are skipped */
    private static final int FEW = Thresholds.of(8);

    private final Order order;
    private int steps;

    Inserter(Order order) {
        this.order = order;
    }

    /** Starts counting the steps of a join. */
    void begin() {
        steps = 0;
    }

    boolean isSlow() {
        return steps > MAX_STEPS;
    }

    /**
     * Inserts new elements before the visible element at an index, or at the end, and returns the parent and side of the first.
     *
     * @param name the name of the first element
     */
    Anchor insert(int index, long name, Object units) {
        int count = Content.length(units);
        Place left = index == 0 ? null : order.before(index);
        long leftName = left == null ? Authors.START : order.name(left);
        Place next = left == null ? order.next(0, 0, 0) : order.next(left);
        Place below = next != null && order.under(next) == leftName ? next : null;
        boolean isForeign = leftName != Authors.START && !isBySame(leftName, name);
        /* with one author, all other elements are older, so no sibling is nearer to the parent */
        boolean isOnlyAuthor = order.authors().size() == 1;
        if ((below != null || isForeign) && index < order.length()) {
            Place right = next != null && !order.isRemoved(next) ? next : order.at(index);
            long rightName = order.name(right);
            if ((below != null && isRightBelow(right, leftName, below))
                    || (isForeign && isOwn(rightName, name, right))) {
                long under = order.under(right);
                Place at = isOnlyAuthor ? right : leftOf(right, rightName, under, name);
                order.insert(at, name, count, under, rightName, units);
                return new Anchor(rightName, true);
            }
        }
        Place at = below == null || isOnlyAuthor ? next : rightOf(below, leftName, name);
        order.insert(at, name, count, leftName, Authors.START, units);
        return new Anchor(leftName, false);
    }

    /* returns whether the next element has the same author and the new one would be adjacent to it; a later incarnation could lie
     * between */
    private boolean isOwn(long right, long name, Place place) {
        return isBySame(right, name)
                && leftOf(place, right, order.under(place), name).equals(place);
    }

    /** Returns the nearest left child of an element, or the start if it has none. Safe for any thread. */
    long nearestLeft(Place place) {
        long under = order.under(place);
        Place sibling = siblingBefore(place, under);
        return sibling != null && order.leftOf(sibling) == order.name(place) ? order.name(sibling) : Authors.START;
    }

    private boolean isBySame(long name, long other) {
        return order.authors().origin(name).id()
                == order.authors().origin(other).id();
    }

    /** Returns whether the visible element at an index is in a right subtree of the previous visible element, or of the start. */
    boolean isRightBelow(int index) {
        Place left = index == 0 ? null : order.at(index - 1);
        long leftName = left == null ? Authors.START : order.name(left);
        Place next = left == null ? order.next(0, 0, 0) : order.next(left);
        return next != null && order.under(next) == leftName && isRightBelow(order.at(index), leftName, next);
    }

    /* The right subtrees of an element are contiguous, so it is enough to check that all runs up to `right` belong to them. */
    private boolean isRightBelow(Place right, long leftName, Place next) {
        Place at = next;
        for (int passed = 0; passed < NEAR; passed++) {
            long under = order.under(at);
            if (under != leftName && !isWithin(next, passed, under)) {
                return false;
            }
            Place after = order.nextRun(at);
            if ((at.leaf() == right.leaf() && at.run() == right.run()) || after == null) {
                return true;
            }
            at = after;
        }
        long under = order.under(right);
        while (under != Authors.START && under != leftName) {
            Place above = order.locate(under);
            if (above == null || !order.isRemoved(above)) {
                return false;
            }
            under = order.leaf(above.leaf()).under(above.run());
        }
        return under == leftName;
    }

    /* returns whether an element is in one of some adjacent runs */
    private boolean isWithin(Place first, int runs, long name) {
        Place at = first;
        for (int left = runs; left > 0 && at != null; left--) {
            if (order.leaf(at.leaf()).has(at.run(), name)) {
                return true;
            }
            at = order.nextRun(at);
        }
        return false;
    }

    /**
     * Inserts elements whose parent is placed.
     *
     * @param name the name of the first element
     * @param count their number, negative if they are removed
     * @param parent the parent of the first
     * @param isLeft whether it is a left child
     * @param units their units, null if they are removed
     */
    void insert(long name, int count, long parent, boolean isLeft, @Nullable Object units) {
        if (isLeft && parent != Authors.START) {
            Place place = order.get(parent);
            long under = order.under(place);
            order.insert(leftOf(place, parent, under, name), name, count, under, parent, units);
        } else {
            Place next = parent == Authors.START ? order.next(0, 0, 0) : order.next(order.get(parent));
            order.insert(rightOf(next, parent, name), name, count, parent, Authors.START, units);
        }
    }

    private @Nullable Place rightOf(@Nullable Place next, long parent, long name) {
        Place at = next;
        for (int passed = 0; at != null && order.under(at) == parent; passed++) {
            long sibling = order.name(at);
            Place root = at;
            for (long leftOf = order.leftOf(root); leftOf != Authors.START; leftOf = order.leftOf(root)) {
                sibling = leftOf;
                root = order.get(leftOf);
            }
            if (isNearer(name, sibling, parent)) {
                return at;
            }
            Place far = passed == FEW ? farSibling(root, name, parent, parent, Authors.START) : null;
            at = endOf(far == null ? root : far);
            steps++;
        }
        return at;
    }

    /**
     * Returns a sibling in another leaf that a new element has to pass, or null. Siblings are sorted, so an exponential search among the first
     * elements of the leaves finds one that is less than a leaf away from the last.
     *
     * @param from a sibling that it has to pass
     * @param under the {@code under} of the siblings
     * @param leftOf the parent if they are left children, otherwise the start
     */
    private @Nullable Place farSibling(Place from, long name, long parent, long under, long leftOf) {
        Place far = null;
        int leaf = from.leaf();
        boolean isGrowing = true;
        for (int stride = 1; stride > 0; stride = isGrowing ? 2 * stride : stride / 2) {
            int next = leftOf == Authors.START ? leaf + stride : leaf - stride;
            Place sibling = next < 0 || next >= order.leaves() ? null : ancestorOfFirst(next, under, leftOf);
            if (sibling == null || isNearer(name, order.name(sibling), parent)) {
                isGrowing = false;
            } else {
                far = sibling;
                leaf = next;
            }
        }
        return far;
    }

    /* Returns the first element of a leaf, or its ancestor, that has a given `under` and `leftOf`. Returns null if there is none, or if it
     * is in the run of `under`. */
    private @Nullable Place ancestorOfFirst(int leaf, long under, long leftOf) {
        Place top = under == Authors.START ? null : order.get(under);
        Place at = new Place(leaf, 0, 0);
        for (; order.under(at) != under; steps++) {
            if (order.under(at) == Authors.START || (top != null && !top.isBefore(at))) {
                return null;
            }
            Place above = order.get(order.under(at));
            at = new Place(above.leaf(), above.run(), 0);
        }
        for (; order.leftOf(at) != leftOf; steps++) {
            if (order.leftOf(at) == Authors.START) {
                return null;
            }
            at = order.get(order.leftOf(at));
        }
        return at;
    }

    private boolean isNearer(long name, long sibling, long parent) {
        return Siblings.compare(name, sibling, parent, order.authors()) < 0;
    }

    /** Returns the first place after the right subtrees of an element, or null at the end. */
    @Nullable
    Place endOf(Place root) {
        Place before = root;
        Place at = order.nextRun(root);
        while (at != null) {
            long under = order.under(at);
            if (under == Authors.START) {
                return at;
            }
            boolean isBelow = before != root && order.leaf(before.leaf()).has(before.run(), under);
            if (!isBelow && order.get(under).isBefore(root)) {
                return at;
            }
            before = at;
            at = order.nextRun(at);
            steps++;
        }
        return null;
    }

    private Place leftOf(Place parentPlace, long parent, long under, long name) {
        Place at = parentPlace;
        Place sibling = siblingBefore(at, under);
        int passed = 0;
        while (sibling != null && order.leftOf(sibling) == parent && !isNearer(name, order.name(sibling), parent)) {
            Place far = passed++ == FEW ? farSibling(sibling, name, parent, under, parent) : null;
            at = startOf(far == null ? sibling : far, under);
            steps++;
            sibling = siblingBefore(at, under);
        }
        return at;
    }

    /** Returns the first place of the subtree of an element with a given {@code under}. */
    Place startOf(Place root, long under) {
        Place at = root;
        for (Place next = siblingBefore(at, under); next != null; next = siblingBefore(at, under)) {
            long leftOf = order.leftOf(next);
            if (leftOf == Authors.START || root.isBefore(order.get(leftOf))) {
                return at;
            }
            at = next;
            steps++;
        }
        return at;
    }

    /* Returns the ancestor with a given `under` of the element before a place; null if that element is `under` itself, or if there is
     * none. */
    private @Nullable Place siblingBefore(Place at, long under) {
        Place place = order.previous(at);
        if (place == null || order.name(place) == under) {
            return null;
        }
        while (true) {
            Leaf leaf = order.leaf(place.leaf());
            long first = leaf.name(place.run());
            if (leaf.has(place.run(), under) && under < first + place.offset()) {
                return new Place(place.leaf(), place.run(), (int) (under + 1 - first));
            }
            long above = leaf.under(place.run());
            if (above == under) {
                return new Place(place.leaf(), place.run(), 0);
            }
            place = order.get(above);
        }
    }
}
