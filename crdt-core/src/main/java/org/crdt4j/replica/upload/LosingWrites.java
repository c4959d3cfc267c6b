// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.LastWriterWins;
import org.crdt4j.replica.types.NestedStores;
import org.crdt4j.sequence.Item;

/** Finds the places in which the writes of a delta have lost to newer, concurrent ones. */
final class LosingWrites {

    private LosingWrites() {}

    /** Returns the dots of the other writes in those places, given the content of an object that has joined the delta. */
    static CausalContext rivalsOf(DotStore<?> delta, DotStore<?> joined) {
        MutableCausalContext rivals = new MutableCausalContext();
        DotStore<?> unused = NestedStores.collect(delta, joined, (own, all) -> {
            collect(own, all, rivals);
            return own.bottom();
        });
        return rivals.snapshot();
    }

    @SuppressWarnings("unchecked") // all values in one place are of one class
    private static void collect(DotStore<?> own, DotStore<?> joined, MutableCausalContext rivals) {
        if (joined instanceof DotFun<?> all && all.size() > 1 && all.value(0) instanceof Stamped) {
            DotFun<Stamped<?>> writes = (DotFun<Stamped<?>>) all;
            CausalContext dots = CausalContext.of(own);
            if (!dots.covers(writes.dot(LastWriterWins.newest(writes)))
                    && isChosenByUser(writes.keepingDots(dots::covers))) {
                rivals.addAll(CausalContext.of(writes).minus(dots));
            }
        } else if (joined instanceof DotFun<?> all && all.size() > 1 && all.value(0) instanceof Item) {
            collectInItem(CausalContext.of(own), (DotFun<Item<?>>) all, rivals);
        }
    }

    /* Each write of an item has a value and a position, so a move repeats a value that its user has not chosen. A write is known to be no
     * move if a concurrent write has the same position. */
    private static void collectInItem(CausalContext own, DotFun<Item<?>> writes, MutableCausalContext rivals) {
        for (Item<?> written : writes.keepingDots(own::covers).values()) {
            for (int index = 0; index < writes.size(); index++) {
                Item<?> other = writes.value(index);
                if (!own.covers(writes.dot(index))
                        && written.value().time().millis() > 0
                        && other.value().time().compareTo(written.value().time()) >= 0
                        && other.place().equals(written.place())) {
                    rivals.add(writes.dot(index).replica(), writes.dot(index).counter());
                }
            }
        }
    }

    /* Initial content and the defaults of a record have the earliest times, because they are meant to lose. */
    private static boolean isChosenByUser(DotFun<Stamped<?>> writes) {
        return LastWriterWins.latest(writes).millis() > 0;
    }
}
