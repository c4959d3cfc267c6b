// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.internal.SortedTree;

/** Finds the marks that make no difference to any visible character: those of deleted text, hidden ones, and removals that hide nothing. */
final class ObsoleteMarks {

    private ObsoleteMarks() {}

    /**
     * Returns the keys of marks that can be removed together without changing the value.
     *
     * @param isRemovable selects the writes that may be removed; the others stay
     */
    static Set<String> in(RichStore store, Predicate<MarkWrite> isRemovable) {
        Set<String> obsolete = new HashSet<>();
        store.marks().forEach((key, writes) -> {
            if (MarkWrite.under(key, writes).stream().allMatch(isRemovable)) {
                obsolete.add(key);
            }
        });
        List<SortedTree<MarkWrite, MarkWrite>> belowRemovals = new ArrayList<>();
        MarkRanges ranges = MarkRanges.of(store);
        ranges.forEachPart(
                0,
                ranges.order().length(),
                (from, to, stack) -> stack.byName().forEach((name, writes) -> {
                    if (latest(writes).mark().value() != null) {
                        obsolete.remove(latest(writes).key());
                    } else if (writes.size() > 1) {
                        belowRemovals.add(writes);
                    }
                }));
        for (SortedTree<MarkWrite, MarkWrite> writes : belowRemovals) {
            writes.forEach((same, write) -> {
                if (write.mark().value() != null && !obsolete.contains(write.key())) {
                    obsolete.remove(latest(writes).key());
                }
            });
        }
        return obsolete;
    }

    private static MarkWrite latest(SortedTree<MarkWrite, MarkWrite> writes) {
        return writes.valueAt(writes.size() - 1);
    }
}
