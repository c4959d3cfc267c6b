// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Anything that can have children: a node, the root of the tree, the trash. */
class Branch<N, V> {

    @Nullable
    Node<N, V> first;

    @Nullable
    Node<N, V> last;

    /** The children by their positions; null until a node is put here with a position. */
    @Nullable
    ChildOrder<N, Node<N, V>> ordered;

    /** The number of nodes below; only valid while the forest counts them. */
    int below;

    void forEachChild(Consumer<? super Node<N, V>> action) {
        for (Node<N, V> child = first; child != null; child = child.next) {
            action.accept(child);
        }
    }

    int countChildren() {
        if (ordered != null) {
            return ordered.size();
        }
        int count = 0;
        for (Node<N, V> child = first; child != null; child = child.next) {
            count++;
        }
        return count;
    }

    /** Inserts a node at its key if the children are ordered, and otherwise before a child or at the end. */
    void insert(Node<N, V> node, @Nullable Node<N, V> next) {
        Node<N, V> before = ordered == null ? next : ordered.add(node);
        Node<N, V> after = before == null ? last : before.previous;
        node.parent = this;
        node.previous = after;
        node.next = before;
        if (after == null) {
            first = node;
        } else {
            after.next = node;
        }
        if (before == null) {
            last = node;
        } else {
            before.previous = node;
        }
    }

    /** Puts the children in their order, after their sorting was suspended. */
    void sort() {
        Objects.requireNonNull(ordered).resume();
        Node<N, V> child = first;
        first = null;
        last = null;
        while (child != null) {
            Node<N, V> next = child.next;
            insert(child, null);
            child = next;
        }
    }

    void remove(Node<N, V> node) {
        if (ordered != null) {
            ordered.remove(node);
        }
        if (node.previous == null) {
            first = node.next;
        } else {
            node.previous.next = node.next;
        }
        if (node.next == null) {
            last = node.previous;
        } else {
            node.next.previous = node.previous;
        }
        node.parent = null;
        node.previous = null;
        node.next = null;
    }

    /** The state of a node before a sequence of steps. */
    record Before<N, V>(
            @Nullable Branch<N, V> parent,
            @Nullable V name,
            @Nullable SiblingOrder<N> order,
            @Nullable SortKey<N> key) {

        static <N, V> Before<N, V> of(Node<N, V> node) {
            return new Before<>(node.parent, node.name, node.order, node.key());
        }

        /** Returns whether this node followed a sibling. */
        boolean isAfter(Before<N, V> sibling) {
            int byKey = (key == null || sibling.key == null) ? 0 : key.compareTo(sibling.key);
            return byKey != 0 ? byKey > 0 : SiblingOrder.isAfter(order, sibling.order);
        }
    }

    /** A node; without a parent, only the id of a node that is not in the tree. */
    static final class Node<N, V> extends Branch<N, V> {

        final N id;

        @Nullable
        V name;

        @Nullable
        Branch<N, V> parent;

        @Nullable
        Node<N, V> previous;

        @Nullable
        Node<N, V> next;

        @Nullable
        SiblingOrder<N> order;

        int references;

        @Nullable
        Before<N, V> noted;

        Node(N id) {
            this.id = id;
        }

        /** Returns its key; null unless it is one of ordered children. */
        @Nullable
        SortKey<N> key() {
            return order == null ? null : order.key;
        }

        /* Only operations with the same dot have equal keys. */
        static <N, V> int compareKeys(Node<N, V> one, Node<N, V> other) {
            if (one == other) {
                return 0;
            }
            int byKey = Objects.requireNonNull(one.key()).compareTo(Objects.requireNonNull(other.key()));
            return byKey != 0
                    ? byKey
                    : Objects.requireNonNull(one.order).compareTo(Objects.requireNonNull(other.order));
        }
    }
}
