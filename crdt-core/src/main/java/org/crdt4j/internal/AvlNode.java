// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import org.jspecify.annotations.Nullable;

/**
 * A node of a persistent AVL tree; null is the empty tree. A subclass adds the content of the node, and what it knows about its subtree.
 *
 * @param <N> the subclass
 */
public abstract class AvlNode<N extends AvlNode<N>> {

    protected final @Nullable N left;
    protected final @Nullable N right;
    private final byte height;

    protected AvlNode(@Nullable N left, @Nullable N right) {
        this.left = left;
        this.right = right;
        height = (byte) (1 + Math.max(height(left), height(right)));
    }

    private static int height(@Nullable AvlNode<?> tree) {
        return tree == null ? 0 : tree.height;
    }

    /** Returns a node with the content of this one and other subtrees. */
    protected abstract N between(@Nullable N before, @Nullable N after);

    /** Returns a balanced tree of the content of this node and two subtrees, whose heights differ by at most 2. */
    protected final N balanced(@Nullable N before, @Nullable N after) {
        if (before != null && height(before) > height(after) + 1) {
            N inner = before.right;
            return inner != null && height(inner) > height(before.left)
                    ? inner.between(before.between(before.left, inner.left), between(inner.right, after))
                    : before.between(before.left, between(inner, after));
        }
        if (after != null && height(after) > height(before) + 1) {
            N inner = after.left;
            return inner != null && height(inner) > height(after.right)
                    ? inner.between(between(before, inner.left), after.between(inner.right, after.right))
                    : after.between(between(before, inner), after.right);
        }
        return between(before, after);
    }
}
