// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.LinkedHashSet;
import java.util.Set;
import org.crdt4j.causality.MutableCausalContext;
import org.jspecify.annotations.Nullable;

/** The latest few ranges of names that were added. */
final class LatestNames {

    private final int most;
    private final Set<Names.Range> ranges = new LinkedHashSet<>();
    private Names.@Nullable Range last;

    LatestNames(int most) {
        this.most = most;
    }

    /** Adds a range, or makes it the latest. One that touches the latest extends it, as the deletions of a held key do. */
    void add(Names.Range range) {
        Names.Range latest = range;
        if (last != null && touch(last, range)) {
            ranges.remove(last);
            latest = new Names.Range(
                    range.origin(), Math.min(range.first(), last.first()), range.length() + last.length());
        }
        ranges.remove(latest);
        ranges.add(latest);
        last = latest;
        if (ranges.size() > most) {
            ranges.remove(ranges.iterator().next());
        }
    }

    private static boolean touch(Names.Range one, Names.Range other) {
        return one.origin().equals(other.origin())
                && (one.last() + 1 == other.first() || other.last() + 1 == one.first())
                && one.length() < Integer.MAX_VALUE - other.length();
    }

    void addTo(MutableCausalContext names) {
        ranges.forEach(range -> names.addInterval(range.origin(), range.first(), range.last()));
    }
}
