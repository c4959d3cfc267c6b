// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.util.List;
import org.crdt4j.causality.DotFun;

/** An immutable index of an {@link EventTable}. It depends only on the summaries, and not on the order of their changes. */
interface Index<I extends Index<I>> {

    /** A key with its concurrent values in two versions of a table. */
    record Change(String key, DotFun<List<?>> before, DotFun<List<?>> after) {}

    /** Returns the index of the other version. The changes that remove a key come last. */
    I with(List<Change> changes);

    /** Returns false if the index has to be built again after these changes, or if that is faster. */
    default boolean canApply(List<Change> changes) {
        return true;
    }
}
