// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.internal.AvlNode;
import org.jspecify.annotations.Nullable;

/**
 * An immutable AVL tree of movements in the order of their times; null is the empty tree. Each subtree knows for which
 * initial stocks all of its decisions are right. So a late event costs only the decisions that it changes.
 */
final class MovementTree extends AvlNode<MovementTree> {

    /* This is beyond every stock, and sums with it do not overflow. */
    private static final long UNBOUNDED = Long.MAX_VALUE / 2;

    private final Movement movement;
    private final long sum;
    /* With less initial stock a served order lacks units, and with more an unserved one could have them. */
    private final long least;
    private final long most;
    private final boolean hasUnserved;

    private MovementTree(@Nullable MovementTree left, Movement movement, @Nullable MovementTree right) {
        super(left, right);
        this.movement = movement;
        long after = sum(left) + movement.effect();
        sum = after + sum(right);
        long low = left == null ? -UNBOUNDED : left.least;
        long high = left == null ? UNBOUNDED : left.most;
        long needed = -movement.booking().units() - sum(left);
        if (isUnserved(movement)) {
            high = Math.min(high, needed - 1);
        } else if (movement.kind() == Movement.Kind.ORDER) {
            low = Math.max(low, needed);
        }
        least = right == null ? low : Math.max(low, right.least - after);
        most = right == null ? high : Math.min(high, right.most - after);
        hasUnserved =
                isUnserved(movement) || (left != null && left.hasUnserved) || (right != null && right.hasUnserved);
    }

    private static boolean isUnserved(Movement movement) {
        return movement.kind() == Movement.Kind.ORDER && !movement.isApplied();
    }

    static long sum(@Nullable MovementTree tree) {
        return tree == null ? 0 : tree.sum;
    }

    /** Returns the earliest order whose decision does not fit an initial stock, or null. */
    static @Nullable Movement firstWrong(@Nullable MovementTree tree, long stock) {
        if (tree == null || (tree.least <= stock && stock <= tree.most)) {
            return null;
        }
        Movement earlier = firstWrong(tree.left, stock);
        if (earlier != null) {
            return earlier;
        }
        Movement own = tree.movement;
        long before = stock + sum(tree.left);
        boolean isWrong = own.kind() == Movement.Kind.ORDER
                && own.isApplied() != (before + own.booking().units() >= 0);
        return isWrong ? own : firstWrong(tree.right, before + own.effect());
    }

    /** Visits the movements, or only the unserved orders, until the visitor returns false. Returns whether it never did. */
    static boolean visit(@Nullable MovementTree tree, boolean onlyUnserved, Predicate<Movement> visitor) {
        if (tree == null || (onlyUnserved && !tree.hasUnserved)) {
            return true;
        }
        return visit(tree.left, onlyUnserved, visitor)
                && ((onlyUnserved && !isUnserved(tree.movement)) || visitor.test(tree.movement))
                && visit(tree.right, onlyUnserved, visitor);
    }

    static @Nullable Movement find(@Nullable MovementTree tree, Movement place) {
        MovementTree found = subtreeAt(tree, place);
        return found == null ? null : found.movement;
    }

    private static @Nullable MovementTree subtreeAt(@Nullable MovementTree tree, Movement place) {
        if (tree == null) {
            return null;
        }
        int order = place.comparePlace(tree.movement);
        return order == 0 ? tree : subtreeAt(order < 0 ? tree.left : tree.right, place);
    }

    /** Passes on the movements that another version of a tree lacks or has decided otherwise. It skips the subtrees that they share. */
    @SuppressWarnings("ReferenceEquality") // shared subtrees are the same objects
    static void forEachNew(@Nullable MovementTree tree, @Nullable MovementTree other, Consumer<Movement> action) {
        MovementTree theirs = tree == null ? null : subtreeAt(other, tree.movement);
        if (tree == null || tree == theirs) {
            return;
        }
        forEachNew(tree.left, other, action);
        if (theirs == null || theirs.movement.isApplied() != tree.movement.isApplied()) {
            action.accept(tree.movement);
        }
        forEachNew(tree.right, other, action);
    }

    /** Returns the earliest movement, or the earliest unserved order; null if there is none. */
    static @Nullable Movement first(@Nullable MovementTree tree, boolean onlyUnserved) {
        if (tree == null || (onlyUnserved && !tree.hasUnserved)) {
            return null;
        }
        Movement earlier = first(tree.left, onlyUnserved);
        if (earlier != null) {
            return earlier;
        }
        return !onlyUnserved || isUnserved(tree.movement) ? tree.movement : first(tree.right, onlyUnserved);
    }

    Movement first() {
        return leftmost().movement;
    }

    private MovementTree leftmost() {
        return left == null ? this : left.leftmost();
    }

    /** Adds a movement, or replaces the one at its place. */
    static MovementTree with(@Nullable MovementTree tree, Movement added) {
        if (tree == null) {
            return new MovementTree(null, added, null);
        }
        int order = added.comparePlace(tree.movement);
        if (order == 0) {
            return new MovementTree(tree.left, added, tree.right);
        }
        return order < 0
                ? tree.balanced(with(tree.left, added), tree.right)
                : tree.balanced(tree.left, with(tree.right, added));
    }

    static @Nullable MovementTree without(@Nullable MovementTree tree, Movement place) {
        if (tree == null) {
            return null;
        }
        int order = place.comparePlace(tree.movement);
        if (order != 0) {
            return order < 0
                    ? tree.balanced(without(tree.left, place), tree.right)
                    : tree.balanced(tree.left, without(tree.right, place));
        }
        if (tree.right == null) {
            return tree.left;
        }
        MovementTree next = tree.right.leftmost();
        return next.balanced(tree.left, without(tree.right, next.movement));
    }

    @Override
    protected MovementTree between(@Nullable MovementTree before, @Nullable MovementTree after) {
        return new MovementTree(before, movement, after);
    }
}
