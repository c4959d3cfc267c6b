// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.internal.AvlNode;
import org.jspecify.annotations.Nullable;

/**
 * A node of a persistent AVL tree of decided events; null is the empty tree. Each subtree can say what it does to the stock, so the stock at
 * any time and the first wrong decision are found in O(log n).
 */
final class DecisionTree extends AvlNode<DecisionTree> {

    private final LogEntry<Long> event;
    private final boolean accepted;

    /* Computed on demand, since events in order need none. Threads that race compute equal immutable values. */
    private @Nullable Effect effect;

    /**
     * What consecutive events do to the stock that they start with.
     *
     * @param total the change of the stock
     * @param lowest the least change after any of them
     * @param closest the greatest change that accepting one rejected event would have led to; null if none is rejected
     */
    private record Effect(
            BigInteger total, BigInteger lowest, @Nullable BigInteger closest) {

        Effect followedBy(Effect next) {
            BigInteger later = next.closest == null ? null : total.add(next.closest);
            return new Effect(
                    total.add(next.total),
                    lowest.min(total.add(next.lowest)),
                    closest == null ? later : later == null ? closest : closest.max(later));
        }

        boolean hasWrongDecision(BigInteger stock) {
            return stock.add(lowest).signum() < 0
                    || (closest != null && stock.add(closest).signum() >= 0);
        }
    }

    private DecisionTree(
            @Nullable DecisionTree left, LogEntry<Long> event, boolean accepted, @Nullable DecisionTree right) {
        super(left, right);
        this.event = event;
        this.accepted = accepted;
    }

    LogEntry<Long> event() {
        return event;
    }

    boolean isAccepted() {
        return accepted;
    }

    /** Returns a tree in which an event, new or not, has a given decision. */
    static DecisionTree with(@Nullable DecisionTree tree, LogEntry<Long> event, boolean accepted) {
        if (tree == null) {
            return new DecisionTree(null, event, accepted, null);
        }
        int order = event.compareTo(tree.event);
        if (order == 0) {
            return new DecisionTree(tree.left, event, accepted, tree.right);
        }
        return order < 0
                ? tree.balanced(with(tree.left, event, accepted), tree.right)
                : tree.balanced(tree.left, with(tree.right, event, accepted));
    }

    /** Returns a tree with further events, which are in order and later than its own. */
    static @Nullable DecisionTree followedBy(
            @Nullable DecisionTree tree, List<LogEntry<Long>> events, boolean[] accepted) {
        if (tree == null) {
            return of(events, accepted, 0, accepted.length);
        }
        DecisionTree longer = tree;
        for (int index = 0; index < accepted.length; index++) {
            longer = with(longer, events.get(index), accepted[index]);
        }
        return longer;
    }

    private static @Nullable DecisionTree of(List<LogEntry<Long>> events, boolean[] accepted, int from, int to) {
        int middle = (from + to) >>> 1;
        return from == to
                ? null
                : new DecisionTree(
                        of(events, accepted, from, middle),
                        events.get(middle),
                        accepted[middle],
                        of(events, accepted, middle + 1, to));
    }

    @Override
    protected DecisionTree between(@Nullable DecisionTree before, @Nullable DecisionTree after) {
        return new DecisionTree(before, event, accepted, after);
    }

    private Effect ownEffect() {
        BigInteger units = BigInteger.valueOf(event.item());
        return accepted ? new Effect(units, units, null) : new Effect(BigInteger.ZERO, BigInteger.ZERO, units);
    }

    private Effect effect() {
        Effect known = effect;
        if (known == null) {
            known = left == null ? ownEffect() : left.effect().followedBy(ownEffect());
            known = right == null ? known : known.followedBy(right.effect());
            effect = known;
        }
        return known;
    }

    /** Returns the stock that the events of a tree leave. */
    static BigInteger total(@Nullable DecisionTree tree) {
        return tree == null ? BigInteger.ZERO : tree.effect().total;
    }

    /** Returns the first event that is accepted without enough stock or rejected despite it, null if there is none. */
    static @Nullable DecisionTree firstWrong(@Nullable DecisionTree tree) {
        BigInteger stock = BigInteger.ZERO;
        DecisionTree node = tree;
        while (node != null && node.effect().hasWrongDecision(stock)) {
            if (node.left != null && node.left.effect().hasWrongDecision(stock)) {
                node = node.left;
            } else {
                Effect own = node.ownEffect();
                stock = stock.add(total(node.left));
                if (own.hasWrongDecision(stock)) {
                    return node;
                }
                stock = stock.add(own.total);
                node = node.right;
            }
        }
        return null;
    }

    /** Returns the least stock before, between and after the events that have a given time. */
    static BigInteger leastStockAt(@Nullable DecisionTree tree, HybridTimestamp time) {
        BigInteger stock = BigInteger.ZERO;
        DecisionTree node = tree;
        while (node != null) {
            if (node.event.time().compareTo(time) < 0) {
                stock = stock.add(total(node.left)).add(node.ownEffect().total);
                node = node.right;
            } else {
                node = node.left;
            }
        }
        Effect none = new Effect(BigInteger.ZERO, BigInteger.ZERO, null);
        return stock.add(followedByEventsAt(none, tree, time, false, false).lowest);
    }

    /* The flags say whether the subtree is known to have no earlier and no later event. */
    private static Effect followedByEventsAt(
            Effect start, @Nullable DecisionTree tree, HybridTimestamp time, boolean noneEarlier, boolean noneLater) {
        if (tree == null) {
            return start;
        }
        if (noneEarlier && noneLater) {
            return start.followedBy(tree.effect());
        }
        int order = tree.event.time().compareTo(time);
        if (order != 0) {
            return followedByEventsAt(start, order < 0 ? tree.right : tree.left, time, noneEarlier, noneLater);
        }
        Effect before = followedByEventsAt(start, tree.left, time, noneEarlier, true);
        return followedByEventsAt(before.followedBy(tree.ownEffect()), tree.right, time, true, noneLater);
    }

    /** Returns the node of an event that is in the tree. */
    static DecisionTree find(@Nullable DecisionTree tree, LogEntry<Long> event) {
        DecisionTree node = Objects.requireNonNull(tree);
        int order = event.compareTo(node.event);
        return order == 0 ? node : find(order < 0 ? node.left : node.right, event);
    }

    /** Passes on, in order, the events before a time or the other ones; all of them or only the rejected ones. */
    static void forEach(
            @Nullable DecisionTree tree,
            HybridTimestamp time,
            boolean before,
            boolean onlyRejected,
            Consumer<DecisionTree> action) {
        if (tree == null || (onlyRejected && tree.effect().closest == null)) {
            return;
        }
        boolean isBefore = tree.event.time().compareTo(time) < 0;
        if (before || !isBefore) {
            forEach(tree.left, time, before, onlyRejected, action);
        }
        if (before == isBefore && !(onlyRejected && tree.accepted)) {
            action.accept(tree);
        }
        if (!before || isBefore) {
            forEach(tree.right, time, before, onlyRejected, action);
        }
    }
}
