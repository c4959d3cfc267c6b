// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;

/**
 * Tells which traces are old enough to be forgotten, and collects those that have no recorded age yet. Not thread-safe.
 *
 * <p>A removed character, a reset count and a hidden mark do not say which event has made them traces. So a replica records their dots when it
 * first finds them, and drops them when that record is old enough.
 *
 * <p>The removals of a map and reset counts are not dropped in place, but {@linkplain #takeDiscarded removed by an event}. A replica that
 * still had one would give a late change another result than a replica that has dropped it.
 */
@InternalApi
public final class OldTraces {

    private record Range(ReplicaId origin, long low, long high) {}

    private final DotCover old;
    private final DotCover recorded;
    private final boolean isByAgeAlone;
    private final List<Range> found = new ArrayList<>();
    private final List<Range> stillThere = new ArrayList<>();
    private final List<Range> discarded = new ArrayList<>();
    private long fewestForAnEvent = 1;

    /**
     * Starts a pass over the objects.
     *
     * @param old the traces that may be dropped
     * @param recorded the traces whose age is recorded
     * @param isByAgeAlone false if the removals of maps also wait for every known replica
     */
    public OldTraces(DotCover old, DotCover recorded, boolean isByAgeAlone) {
        this.old = old;
        this.recorded = recorded;
        this.isByAgeAlone = isByAgeAlone;
    }

    boolean isByAgeAlone() {
        return isByAgeAlone;
    }

    /** Sets how many old traces the next object needs to have before it may remove them by an event of its own. */
    public void setFewestForAnEvent(long traces) {
        fewestForAnEvent = traces;
    }

    boolean isWorthAnEvent(int traces) {
        return traces >= fewestForAnEvent;
    }

    CausalContext among(CausalContext traces) {
        MutableCausalContext selected = new MutableCausalContext();
        traces.forEachInterval((origin, first, last) -> {
            for (long low = first; low <= last; ) {
                long high = recorded.alikeUntil(origin, low, old.alikeUntil(origin, low, last));
                if (isOld(origin, low, high)) {
                    selected.addInterval(origin, low, high);
                }
                low = high + 1;
            }
        });
        return selected.snapshot();
    }

    /* the range is alike in both covers */
    boolean isOld(ReplicaId origin, long low, long high) {
        boolean isOld = old.covers(origin, low);
        if (isOld) {
            stillThere.add(new Range(origin, low, high));
        } else if (!recorded.covers(origin, low)) {
            found.add(new Range(origin, low, high));
        }
        return isOld;
    }

    void discard(ReplicaId origin, long event) {
        discarded.add(new Range(origin, event, event));
    }

    /** Returns the dots that an event has to remove from the objects that were visited since the previous call. */
    public CausalContext takeDiscarded() {
        CausalContext dots = dotsOf(discarded);
        discarded.clear();
        return dots;
    }

    /** Returns the traces that the pass has met and whose age is not recorded. */
    public CausalContext found() {
        return dotsOf(found);
    }

    /** Returns the old traces that the pass has met. A text may need some as parents of its characters, and can drop them only later. */
    public CausalContext stillThere() {
        return dotsOf(stillThere);
    }

    private static CausalContext dotsOf(List<Range> ranges) {
        ranges.sort(Comparator.comparing(Range::origin).thenComparingLong(Range::low));
        MutableCausalContext all = new MutableCausalContext();
        ranges.forEach(range -> all.addInterval(range.origin, range.low, range.high));
        return all.snapshot();
    }
}
