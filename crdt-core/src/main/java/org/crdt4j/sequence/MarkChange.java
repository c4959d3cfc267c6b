// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;
import org.jspecify.annotations.Nullable;

/**
 * A recorded change of the marks of a {@link RichText}.
 *
 * @param replaced the marks that it has removed, in the order in which they rank
 * @param written the keys of the marks that it has written
 */
record MarkChange(List<Replaced> replaced, Set<String> written) implements Step.Change {

    /**
     * A removed mark. A compaction may drop the characters at its ends, so cursors are kept for them, unless they had not arrived.
     */
    record Replaced(
            MarkWrite write,
            @Nullable Cursor start,
            @Nullable Cursor end) {

        static Replaced of(MarkWrite write, Order order) {
            Mark mark = write.mark();
            if (!MarkEnds.canPlace(mark, order)) {
                return new Replaced(write, null, null);
            }
            int from = mark.startIn(order);
            int to = Math.max(from, mark.endIn(order));
            return new Replaced(
                    write, Cursors.around(order, from, from, true), Cursors.around(order, to, to, !mark.includesEnd()));
        }

        /** Returns the mark with its ends at visible characters, or null if they are unknown. */
        @Nullable
        Mark placedIn(Order order) {
            if (start == null || end == null || order.length() == 0) {
                return MarkEnds.canPlace(write.mark(), order) ? MarkEnds.atVisible(write.mark(), order) : null;
            }
            return Cursors.hasNeighbour(order, start) && Cursors.hasNeighbour(order, end)
                    ? MarkEnds.between(write.mark(), Cursors.indexOf(order, start), Cursors.indexOf(order, end), order)
                    : null;
        }

        Replaced renamed(Renaming renaming) {
            return start == null || end == null ? this : new Replaced(write, renaming.of(start), renaming.of(end));
        }
    }

    /** Records the writes by key that are about to be made; an empty one removes a mark. */
    static MarkChange of(Map<String, DotFun<Stamped<Mark>>> touched, RichStore store) {
        List<Replaced> replaced = MarkWrite.lastUnder(touched.keySet(), store).stream()
                .map(old -> Replaced.of(old, store.text().order()))
                .toList();
        return new MarkChange(
                replaced,
                touched.entrySet().stream()
                        .filter(write -> !write.getValue().isEmpty())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    /**
     * Returns the writes by key that revert this change; none if it no longer has an effect. Replaced marks are restored with their original
     * times, so later marks of other users still win.
     */
    Map<String, DotFun<Stamped<Mark>>> reverted(RichStore store, ReplicaContext context, Reversal reversal) {
        Order order = store.text().order();
        Map<String, DotFun<Stamped<Mark>>> reverted = new HashMap<>();
        written.stream().filter(store.marks()::containsKey).forEach(key -> reverted.put(key, DotFun.empty()));
        if (!written.isEmpty() && reverted.isEmpty()) {
            return reverted;
        }
        for (Replaced old : replaced) {
            MarkWrite write = old.write;
            Mark mark = store.marks().containsKey(write.key()) ? null : old.placedIn(order);
            if (mark != null) {
                reversal.restoredMarks.add(write.key());
                reversal.moved(write.key(), write.mark(), mark);
                reverted.put(write.key(), write.again(mark, context));
            }
        }
        return reverted;
    }

    /** Returns whether reverting this change would have an effect. */
    boolean canRevert(RichStore store) {
        if (!written.isEmpty()) {
            Map<String, MarkWrite> collected = store.collector().collected();
            return written.stream().anyMatch(key -> store.marks().containsKey(key) || collected.containsKey(key));
        }
        return replaced.stream()
                .anyMatch(old -> !store.marks().containsKey(old.write.key())
                        && old.placedIn(store.text().order()) != null);
    }

    @Override
    public boolean isSideEffect() {
        return !written.isEmpty() && written.stream().allMatch(MarkInheritance::isCorrection);
    }

    @Override
    public Step.Change renamed(Renaming renaming) {
        return new MarkChange(
                replaced.stream().map(old -> old.renamed(renaming)).toList(), written);
    }
}
