// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that the events with one ID have said. An event is itself a summary, which is joined with the stored one.
 * Summaries are immutable, and equal if they say the same.
 */
interface Summary<S extends Summary<S>> {

    /** Returns what both say together. The result must not depend on order, grouping or repetition. */
    S join(S other);

    /** Returns the stored form, from {@link Layout#of}. */
    List<?> stored();

    /** Returns the one that comes first in an order, or the one that is not null. */
    static <T> @Nullable T first(@Nullable T one, @Nullable T other, Comparator<? super T> order) {
        return one == null || (other != null && order.compare(other, one) < 0) ? other : one;
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
