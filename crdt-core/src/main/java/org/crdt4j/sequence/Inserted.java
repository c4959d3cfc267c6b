// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * A recorded insert into a text or a list.
 *
 * @param previous the element before it, null at the start
 * @param names the new elements
 * @param key the last key, if they were typed
 */
record Inserted(@Nullable Dot previous, Names names, Keystroke key) implements Step.Spliced {

    /** Records elements that were just inserted. */
    static Inserted at(Order order, int index, ReplicaId origin, long first, Object units) {
        Dot previous = index == 0 ? null : Cursors.nameAt(order, index - 1);
        return new Inserted(previous, Names.of(origin, first, Content.length(units)), Keystroke.of(units));
    }

    @Override
    public boolean isContinuedBy(Step.Spliced change) {
        return change instanceof Inserted next
                && key.isContinuedBy(next.key)
                && names.last().equals(next.previous);
    }

    @Override
    public Inserted and(Step.Spliced change) {
        Inserted next = (Inserted) change;
        return new Inserted(previous, names.and(next.names), next.key);
    }

    @Override
    public boolean canRevert(Order order) {
        return !names.visibleIn(order).isEmpty();
    }

    @Override
    public int weight() {
        return names.ranges().size();
    }

    @Override
    public @Nullable Renaming revert(OrderedCrdt<?> sequence, Reversal reversal) {
        TreeMap<Integer, Integer> parts = new TreeMap<>();
        Order order = sequence.order();
        names.forEachRun(order, (place, count) -> {
            if (place != null && !order.isRemoved(place)) {
                add(order.indexOf(place), count, parts);
            }
        });
        parts.descendingMap().forEach(sequence::removeUnits);
        reversal.replacement = names;
        return null;
    }

    /* keeps the ranges of indexes maximal */
    private static void add(int from, int count, TreeMap<Integer, Integer> parts) {
        Integer next = parts.remove(from + count);
        int end = next == null ? from + count : next;
        var before = parts.lowerEntry(from);
        parts.put(before != null && before.getValue() == from ? before.getKey() : from, end);
    }

    @Override
    public Step.Change renamed(Renaming renaming) {
        return new Inserted(renaming.of(previous), renaming.of(names), key);
    }
}
