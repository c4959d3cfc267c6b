// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.internal.BinarySearch;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

/**
 * The order of the entries of a log, and the entries that still wait. The next entry is always the smallest one, by time and dot, of those
 * whose parents precede. Immutable; versions share most of their memory.
 */
final class Timeline<E> {

    /* An entry may be earlier than one of its ancestors, so sorting by time alone is not enough. Instead, let the rank of an entry be the
     * greatest of itself and its ancestors. Entries are ordered by rank. Proof: suppose u came before v, and the rank of v were smaller.
     * When w, the entry that determines the rank of u, was chosen, v or an ancestor of v was also available. It is not greater than the
     * rank of v, which is smaller than w, so it would have been chosen instead. Entries of equal rank are adjacent: first the one that
     * determines the rank, then the others, whose parents of smaller rank all precede. Among themselves these follow the same rule. So the
     * order is the preorder of a tree with ascending siblings: below the entry that determines a rank are the other entries of that rank,
     * and so on. Entries get smaller towards the leaves.
     *
     * The place of an entry in the tree depends only on its ancestors. So it never changes unless one of them is removed, and it follows
     * from the parents: the entry is below the greatest of them, or below that one's nearest ancestor in the tree that is greater than the
     * entry. With hybrid times no entry is smaller than an ancestor, the tree is flat, and the order is that by time and dot.
     *
     * Two nodes are compared where their paths to the root separate. Jump pointers make that O(log depth) (Myers, "An applicative
     * random-access stack", 1983). Otherwise a chain of answers, each dated before the post that it answers, would take quadratic time. */

    private static final Timeline<?> EMPTY = new Timeline<>();

    private static final Derivation<Object, Timeline<Object>> DERIVATION = new Derivation<>() {
        @Override
        @SuppressWarnings("unchecked") // it has no items
        public Timeline<Object> empty() {
            return (Timeline<Object>) EMPTY;
        }

        @Override
        public Timeline<Object> plus(
                Timeline<Object> before, List<LogEntry<Object>> added, SortedTree<Dot, LogEntry<Object>> all) {
            return added.size() == 1 && before.isContinuedBy(added.get(0))
                    ? new Timeline<>(before, added.get(0), all)
                    : new Timeline<>(new Growth<>(before, added), all);
        }
    };

    private final Node<E> root;

    /* visible or waiting */
    private final SortedTree<Dot, LogEntry<E>> entries;

    private final SortedTree<Node<E>, LogEntry<E>> order;

    /* The visible entries that are not directly below the root. The node of any other one is found in `order`. */
    private final SortedTree<Dot, Node<E>> deep;

    /* the visible entries that are not the parent of another visible one */
    private final SortedTree<Dot, Node<E>> frontier;

    private final SortedTree<Dot, Waiting<E>> waiting;

    /* the waiting entries, under each of their parents that is not visible */
    private final SortedTree<Dot, Children> awaited;

    /* the awaited entries that have not arrived */
    private final SortedTree<Dot, Dot> missing;

    /** An entry with the number of its parents that are not visible. */
    private record Waiting<E>(LogEntry<E> entry, int parents) {}

    private record Children(Dot first, @Nullable Children rest) {}

    private Timeline() {
        root = new Node<>();
        entries = SortedTree.empty();
        order = SortedTree.empty();
        deep = SortedTree.empty();
        frontier = SortedTree.empty();
        waiting = SortedTree.empty();
        awaited = SortedTree.empty();
        missing = SortedTree.empty();
    }

    private Timeline(Timeline<E> before, LogEntry<E> next, SortedTree<Dot, LogEntry<E>> all) {
        root = before.root;
        Node<E> node = new Node<>(next, root);
        entries = all;
        order = before.order.withEntryAt(before.order.size(), node, next);
        deep = before.deep;
        frontier = SortedTree.<Dot, Node<E>>empty().withEntryAt(0, next.dot(), node);
        waiting = before.waiting;
        awaited = before.awaited;
        missing = before.missing;
    }

    /* The usual case: an entry answers the only newest one, and is later than all. That one is last, since it descends from all others. */
    private boolean isContinuedBy(LogEntry<E> next) {
        return awaited.isEmpty()
                && frontier.size() == 1
                && next.parents().equals(frontier())
                && !frontier.valueAt(0).top().isGreaterThan(next);
    }

    private Timeline(Growth<E> growth, SortedTree<Dot, LogEntry<E>> all) {
        root = growth.before.root;
        entries = all;
        order = growth.order();
        deep = growth.deep;
        frontier = growth.frontier;
        waiting = growth.waiting;
        awaited = growth.awaited;
        missing = growth.missing(all);
    }

    @SuppressWarnings("unchecked") // it does not look at the items
    static <E> Derivation<E, Timeline<E>> derivation() {
        return (Derivation<E, Timeline<E>>) (Derivation<?, ?>) DERIVATION;
    }

    /** The parts of a timeline while entries are added to it. */
    private static final class Growth<E> {

        private final Timeline<E> before;
        private final List<LogEntry<E>> added;
        private final Map<Dot, Node<E>> shown = new HashMap<>(2);
        private final List<Node<E>> nodes = new ArrayList<>(1);
        private SortedTree<Dot, Node<E>> deep;
        private SortedTree<Dot, Node<E>> frontier;
        private SortedTree<Dot, Waiting<E>> waiting;
        private SortedTree<Dot, Children> awaited;

        Growth(Timeline<E> before, List<LogEntry<E>> entries) {
            this.before = before;
            deep = before.deep;
            frontier = before.frontier;
            waiting = before.waiting;
            awaited = before.awaited;
            added = new ArrayList<>(entries);
            added.sort(null); // so that few entries have to wait
            added.forEach(this::add);
        }

        private void add(LogEntry<E> entry) {
            int open = 0;
            for (Dot parent : entry.parents().dots()) {
                if (!shown.containsKey(parent) && !before.isVisible(parent)) {
                    awaited = awaited.with(parent, new Children(entry.dot(), awaited.get(parent)));
                    open++;
                }
            }
            if (open > 0) {
                waiting = waiting.with(entry.dot(), new Waiting<>(entry, open));
                return;
            }
            int next = nodes.size();
            place(entry);
            while (next < nodes.size()) {
                release(nodes.get(next++).entry().dot());
            }
        }

        /* places the entries that waited only for this one */
        private void release(Dot parent) {
            Children children = awaited.get(parent);
            awaited = awaited.without(parent);
            for (; children != null; children = children.rest) {
                Waiting<E> child = Objects.requireNonNull(waiting.get(children.first));
                if (child.parents > 1) {
                    waiting = waiting.with(children.first, new Waiting<>(child.entry, child.parents - 1));
                } else {
                    waiting = waiting.without(children.first);
                    place(child.entry);
                }
            }
        }

        private void place(LogEntry<E> entry) {
            Node<E> above = before.root;
            for (Dot parent : entry.parents().dots()) {
                Node<E> fresh = shown.get(parent);
                Node<E> candidate = fresh != null ? fresh : before.nodeOf(parent);
                above = candidate.compareTo(above) > 0 ? candidate : above;
                frontier = frontier.without(parent);
            }
            Node<E> node = new Node<>(entry, above.nearestGreater(entry));
            shown.put(entry.dot(), node);
            nodes.add(node);
            frontier = frontier.with(entry.dot(), node);
            deep = node.top() == node ? deep : deep.with(entry.dot(), node);
        }

        SortedTree<Node<E>, LogEntry<E>> order() {
            nodes.sort(null);
            if (before.order.isEmpty()) {
                return SortedTree.ofSorted(Comparator.<Node<E>>naturalOrder(), nodes, node -> node, Node::entry);
            }
            SortedTree<Node<E>, LogEntry<E>> order = before.order;
            for (Node<E> node : nodes) {
                order = order.with(node, node.entry());
            }
            return order;
        }

        SortedTree<Dot, Dot> missing(SortedTree<Dot, LogEntry<E>> all) {
            SortedTree<Dot, Dot> missing = before.missing;
            for (LogEntry<E> entry : added) {
                missing = missing.without(entry.dot());
                if (!shown.containsKey(entry.dot())) {
                    for (Dot parent : entry.parents().dots()) {
                        missing = all.get(parent) == null ? missing.with(parent, parent) : missing;
                    }
                }
            }
            return missing;
        }
    }

    /* returns the node of a visible entry */
    private Node<E> nodeOf(Dot dot) {
        Node<E> newest = frontier.get(dot);
        Node<E> node = newest != null ? newest : deep.get(dot);
        return node != null
                ? node
                : order.keyAt(order.indexOf(new Node<>(Objects.requireNonNull(entries.get(dot)), root)));
    }

    boolean isVisible(Dot dot) {
        return frontier.get(dot) != null || (entries.get(dot) != null && waiting.get(dot) == null);
    }

    /** Returns the position of a visible entry. */
    int positionOf(Dot dot) {
        return order.indexOf(nodeOf(dot));
    }

    /** Returns the greatest time of a visible entry, which need not be the last one; {@link HybridTimestamp#ZERO} if there is none. */
    HybridTimestamp latest() {
        return order.isEmpty() ? HybridTimestamp.ZERO : rankTime(order.keyAt(order.size() - 1));
    }

    private HybridTimestamp rankTime(Node<E> node) {
        return node.top().entry().time();
    }

    /** Returns the visible entries that are not the parent of another one. */
    DotSet frontier() {
        Dot[] dots = new Dot[frontier.size()];
        Arrays.setAll(dots, frontier::keyAt);
        return DotSet.of(dots);
    }

    /** Returns the visible entries, as the values of a tree. */
    SortedTree<?, LogEntry<E>> order() {
        return order;
    }

    /** Returns the visible entries. */
    List<LogEntry<E>> entries() {
        return TreeValues.of(order);
    }

    /** Returns the number of leading entries that are earlier than a time, together with all their ancestors. */
    int countBefore(HybridTimestamp time) {
        return BinarySearch.countLeading(
                entries(), entry -> rankTime(nodeOf(entry.dot())).compareTo(time) < 0);
    }

    /** Returns the waiting entries, by time and dot. */
    List<LogEntry<E>> waiting() {
        return TreeValues.of(waiting).stream().map(Waiting::entry).sorted().toList();
    }

    /** Returns the missing parents of the waiting entries, ascending. */
    List<Dot> missing() {
        return TreeValues.of(missing);
    }

    /** Passes on the entries that are visible only here, and those that are visible only in a later version. */
    void forEachDifference(Timeline<E> later, Consumer<Dot> gone, Consumer<Dot> shown) {
        Consumer<Dot> compare = dot -> {
            boolean wasVisible = isVisible(dot);
            if (wasVisible != later.isVisible(dot)) {
                (wasVisible ? gone : shown).accept(dot);
            }
        };
        entries.forEachDifference(later.entries, (dot, before, after) -> {
            if (before == null || after == null) {
                compare.accept(dot);
            }
        });
        waiting.forEachDifference(later.waiting, (dot, before, after) -> {
            if (entries.get(dot) != null && later.entries.get(dot) != null) {
                compare.accept(dot);
            }
        });
    }

    /** The place of a visible entry in the tree. */
    private static final class Node<E> implements Comparable<Node<E>> {

        private final @Nullable LogEntry<E> entry;
        private final Node<E> up;
        private final Node<E> jump;
        private final Node<E> top;
        private final int depth;

        /* the root, which is greater than all entries and precedes them */
        Node() {
            entry = null;
            up = this;
            jump = this;
            top = this;
            depth = 0;
        }

        Node(LogEntry<E> entry, Node<E> up) {
            this.entry = entry;
            this.up = up;
            this.depth = up.depth + 1;
            this.top = up.depth == 0 ? this : up.top;
            boolean sameLength = up.depth - up.jump.depth == up.jump.depth - up.jump.jump.depth;
            this.jump = sameLength ? up.jump.jump : up;
        }

        LogEntry<E> entry() {
            if (entry == null) {
                throw new IllegalStateException("the root has no entry");
            }
            return entry;
        }

        Node<E> top() {
            return top;
        }

        private boolean isGreaterThan(LogEntry<E> other) {
            return entry == null || entry.compareTo(other) > 0;
        }

        /* returns this node or its nearest ancestor that is greater than an entry */
        Node<E> nearestGreater(LogEntry<E> other) {
            Node<E> node = this;
            while (!node.isGreaterThan(other)) {
                node = node.jump.isGreaterThan(other) ? node.up : node.jump;
            }
            return node;
        }

        private Node<E> atDepth(int wanted) {
            Node<E> node = this;
            while (node.depth > wanted) {
                node = node.jump.depth < wanted ? node.up : node.jump;
            }
            return node;
        }

        @Override
        public int compareTo(Node<E> other) {
            if (depth == 1 && other.depth == 1) {
                return entry().compareTo(other.entry());
            }
            int common = Math.min(depth, other.depth);
            Node<E> mine = atDepth(common);
            Node<E> theirs = other.atDepth(common);
            if (mine.entry == theirs.entry) { // not the nodes: nodeOf searches with a copy of one
                return Integer.compare(depth, other.depth);
            }
            while (mine.up != theirs.up) {
                boolean far = mine.jump != theirs.jump;
                mine = far ? mine.jump : mine.up;
                theirs = far ? theirs.jump : theirs.up;
            }
            return mine.entry().compareTo(theirs.entry());
        }
    }
}
