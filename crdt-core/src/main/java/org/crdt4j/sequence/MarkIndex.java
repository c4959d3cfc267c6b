// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.crdt4j.internal.SortedTree;

/**
 * The marks of a {@link RichStore} by the characters that they are attached to. Immutable.
 *
 * <p>The index names characters and contains no positions, so typing does not change it. An {@link Order} keeps it and passes it on to its
 * copies. They only gain characters, so the index stays valid there, and has to catch up only with changed marks and with the characters
 * that marks were waiting for. An order that is built again, which may drop or move characters, gets a new index.
 *
 * @param marks the version of the marks that is indexed
 * @param lineage is the same object in all indexes that descend from one build
 * @param byTime all writes, the latest last
 * @param attached the writes that begin or end at each boundary
 * @param absent those boundaries whose characters are not in the text
 * @param segments the other boundaries in the order of the text, each with the marks from there to the next
 */
record MarkIndex(
        DotMap<String, DotFun<Stamped<Mark>>> marks,
        Object lineage,
        SortedTree<MarkWrite, MarkWrite> byTime,
        SortedTree<Boundary, SortedTree<MarkWrite, MarkWrite>> attached,
        SortedTree<Boundary, Boundary> absent,
        SortedTree<Boundary, MarkStack> segments) {

    private static final MarkIndex NONE = empty();

    private static MarkIndex empty() {
        return new MarkIndex(
                DotMap.empty(),
                new Object(),
                SortedTree.empty(),
                SortedTree.empty(),
                SortedTree.empty(),
                SortedTree.byRankOnly());
    }

    /** Returns the index of a store. Safe for any thread: an index that is lost in a race is computed again. */
    static MarkIndex of(RichStore store) {
        Order order = store.text().order();
        if (store.marks().isEmpty() || order.isEmpty()) { // all new texts share one empty order
            order.derived = null;
            return NONE;
        }
        MarkIndex known = order.derived instanceof MarkIndex inherited ? inherited : empty();
        List<Boundary> arrived = known.arrivedIn(order);
        if (known.marks == store.marks() && arrived.isEmpty()) {
            return known;
        }
        MarkIndex index = new MarkIndexer(known, order).update(store.marks(), arrived);
        order.derived = index;
        return index;
    }

    /* one search is enough for all boundaries in one range of missing names */
    private List<Boundary> arrivedIn(Order order) {
        if (absent.isEmpty()) {
            return List.of();
        }
        List<Boundary> arrived = new ArrayList<>();
        for (int rank = 0; rank < absent.size(); ) {
            Boundary next = absent.keyAt(rank);
            if (next.in(order) != null) {
                arrived.add(next);
                rank++;
            } else {
                long last = order.endOfGap(next.origin(), next.number(), Long.MAX_VALUE);
                rank = Math.max(rank + 1, absent.rank(new Boundary(next.origin(), last, Boundary.Side.END_AFTER)));
            }
        }
        return arrived;
    }

    /** Returns the time of the latest mark. */
    HybridTimestamp latest() {
        return byTime.isEmpty()
                ? HybridTimestamp.ZERO
                : byTime.keyAt(byTime.size() - 1).time();
    }

    /** Passes on the writes that begin or end at a boundary. */
    void forEachAt(Boundary boundary, Consumer<MarkWrite> action) {
        SortedTree<MarkWrite, MarkWrite> writes = attached.get(boundary);
        if (writes != null) {
            writes.forEach((same, write) -> action.accept(write));
        }
    }

    /** Returns the keys of the marks that begin or end at one of some characters. */
    Collection<String> keysAt(Names names) {
        List<String> keys = new ArrayList<>();
        for (Names.Range range : names.ranges()) {
            Boundary last = new Boundary(range.origin(), range.last(), Boundary.Side.END_AFTER);
            for (Map.Entry<Boundary, SortedTree<MarkWrite, MarkWrite>> entry :
                    attached.from(new Boundary(range.origin(), range.first(), Boundary.Side.END_BEFORE))) {
                if (entry.getKey().compareTo(last) > 0) {
                    break;
                }
                entry.getValue().forEach((same, write) -> keys.add(write.key()));
            }
        }
        return keys;
    }
}
