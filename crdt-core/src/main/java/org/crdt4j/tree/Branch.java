// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Anything that can have children: a node, the root of the tree, the trash. */
class Branch<N, V> {

    @Nullable
    Node<N, V> first;

    @Nullable
    Node<N, V> last;

    /** The number of nodes below; only valid while the forest counts them. */
    int below;

    void forEachChild(Consumer<? super Node<N, V>> action) {
        for (Node<N, V> child = first; child != null; child = child.next) {
            action.accept(child);
        }
    }

    int countChildren() {
        int count = 0;
        for (Node<N, V> child = first; child != null; child = child.next) {
            count++;
        }
        return count;
    }

    /* inserts a node before a child, or at the end */
    void insert(Node<N, V> node, @Nullable Node<N, V> before) {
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

    void remove(Node<N, V> node) {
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
            @Nullable SiblingOrder order) {}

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
        SiblingOrder order;

        int references;

        @Nullable
        Before<N, V> noted;

        Node(N id) {
            this.id = id;
        }
    }
}
