// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.crdt.Causal;

/**
 * Finds the dots that two edits of one object remove. That happens when a write goes ahead of a removal that is held back. The state before
 * the removal then lacks those dots, but it has to keep naming them, because the write may still be refused. Not thread-safe.
 */
final class RepeatedRemovals {

    private final MutableCausalContext removed = new MutableCausalContext();

    /** Takes the next edit, given the numbers of its transaction. Returns the dots that it removes after an earlier edit has done so. */
    CausalContext take(Causal<?> delta, CausalContext events) {
        CausalContext dots = delta.context().minus(events).minus(CausalContext.of(delta.store()));
        CausalContext repeated = common(dots, removed);
        removed.addAll(dots);
        return repeated;
    }

    /** Returns those of a few dots that a large set has too. It does not copy that set, since each edit of a long queue may ask. */
    static CausalContext common(CausalContext few, DotCover many) {
        MutableCausalContext common = new MutableCausalContext();
        few.forEachInterval((origin, first, last) -> {
            for (long from = first; from <= last; ) {
                long until = many.alikeUntil(origin, from, last);
                if (many.covers(origin, from)) {
                    common.addInterval(origin, from, until);
                }
                from = until + 1;
            }
        });
        return common.snapshot();
    }
}
