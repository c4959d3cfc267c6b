// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** Joins inserts and removals into an order in place, which is fast for small deltas. The result is that of {@link Elements#join}. */
final class DeltaIntegrator {

    /* Elements whose parent is missing are kept in `waiting`, and are placed as soon as the parent is. `hanging` maps each missing
     * parent to its waiting children, so that they need not be scanned for each arrival. */

    private final Content content;
    private final Order order;
    private final Elements waiting;
    private final Inserter inserter;
    private final TreeMap<Dot, List<Dot>> hanging = new TreeMap<>();

    DeltaIntegrator(Order order, Elements waiting) {
        this.content = order.content;
        this.order = order;
        this.waiting = waiting;
        this.inserter = new Inserter(order);
        for (Span span : waiting.spans()) {
            if (span.parent() != null) {
                hanging.computeIfAbsent(span.parent(), key -> new ArrayList<>(1))
                        .add(span.name());
            }
        }
    }

    /** Returns whether a delta has an element below the start that has another parent here. Such a delta cannot be joined in place. */
    boolean isRaisedBy(Elements delta) {
        for (Span span : delta.longestSpans()) {
            if (span.parent() == null) {
                Place place = order.find(span.origin(), span.first());
                if (place == null ? waiting.has(span.name()) : !order.isTop(place)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Joins a partial delta, and returns whether anything changed. */
    boolean join(Elements delta, JoinScope scope, Orphans orphans) {
        inserter.begin();
        boolean changed = false;
        List<Span> unplaced = new ArrayList<>(0);
        for (Span span : delta.longestSpans()) {
            if (inserter.isSlow()) {
                return true;
            }
            if (insert(span, scope.mine())) {
                changed = true;
                continue;
            }
            for (long low = span.first(); low <= span.last(); ) {
                long end = endOfPlaced(span.origin(), low, span.last());
                if (end < low) {
                    end = order.endOfGap(span.origin(), low, span.last());
                    unplaced.add(span.part(low, end, content));
                } else if (span.isRemoved()) {
                    changed |= remove(span.origin(), low, end);
                }
                low = end + 1;
            }
        }
        Removing removing = new Removing();
        delta.removedElsewhere().forEachInterval(removing);
        Elements others = new Elements(content, unplaced, removing.absent());
        if (!others.isEmpty()) {
            changed |= waiting.join(others, false, false, scope, orphans);
            placeAll(others, scope.mine(), orphans);
        }
        return changed || removing.changed;
    }

    /** Returns whether placing has taken so many steps that rebuilding the order is faster. */
    boolean isSlow() {
        return inserter.isSlow();
    }

    /** Inserts new elements if their parent is placed, and returns whether it did. */
    boolean insert(Span span, DotCover seen) {
        /* without a record of what was seen, the elements may already be here */
        if (seen == DotCover.NONE
                || !waiting.isEmpty()
                || !Elements.isUnknown(span.origin(), span.first(), span.last(), seen)) {
            return false;
        }
        long name = order.authors().find(span.origin(), span.first());
        if (span.units() != null && span.goesOn() && order.insertNext(name, span.units())) {
            return true;
        }
        if (!isPlaced(span.parent())) {
            return false;
        }
        place(span);
        return true;
    }

    /** Removes the elements of intervals that are present, and collects the others. */
    private final class Removing implements CausalContext.IntervalConsumer {

        private boolean changed;
        private @Nullable MutableCausalContext absent;

        @Override
        public void accept(ReplicaId origin, long first, long last) {
            for (long low = first; low <= last; ) {
                long end = endOfPlaced(origin, low, last);
                if (end < low) {
                    end = order.endOfGap(origin, low, last);
                    absent = absent == null ? new MutableCausalContext() : absent;
                    absent.addInterval(origin, low, end);
                } else {
                    changed |= remove(origin, low, end);
                }
                low = end + 1;
            }
        }

        CausalContext absent() {
            return absent == null ? CausalContext.empty() : absent.snapshot();
        }
    }

    /* Returns the last number up to `high` in the run that contains `low`, or low - 1 if that element is absent. */
    private long endOfPlaced(ReplicaId origin, long low, long high) {
        long name = order.authors().find(origin, low);
        Place place = name == Authors.UNKNOWN ? null : order.locate(name);
        return place == null
                ? low - 1
                : Math.min(high, low + order.leaf(place.leaf()).length(place.run()) - place.offset() - 1);
    }

    private boolean remove(ReplicaId origin, long low, long high) {
        Place place = order.get(order.authors().find(origin, low));
        if (order.isRemoved(place)) {
            return false;
        }
        order.remove(place, (int) (high - low) + 1);
        return true;
    }

    private void placeAll(Elements unplaced, DotCover seen, Orphans orphans) {
        Deque<Span> ready = new ArrayDeque<>();
        for (Span span : unplaced.spans()) {
            for (Span part : waiting.partsOf(span)) {
                Dot parent = part.parent();
                if (parent == null || isPlaced(parent)) {
                    ready.add(part);
                } else if (seen.covers(parent) && waiting.find(parent.replica(), parent.counter()) == null) {
                    ready.add(part.belowStart());
                    orphans.raisedHere().add(part.name());
                } else {
                    hanging.computeIfAbsent(parent, key -> new ArrayList<>(1)).add(part.name());
                }
            }
        }
        while (!ready.isEmpty() && !inserter.isSlow()) {
            Span span = ready.remove();
            if (waiting.take(span)) {
                place(span);
                wake(span, ready);
            }
        }
    }

    private boolean isPlaced(@Nullable Dot dot) {
        long name = order.authors().find(dot);
        return name == Authors.START || (name != Authors.UNKNOWN && order.locate(name) != null);
    }

    private void place(Span span) {
        int count = span.isRemoved() ? -span.length() : span.length();
        long name = order.nameOf(span.origin(), span.first());
        inserter.insert(name, count, order.authors().find(span.parent()), span.left(), span.units());
    }

    /* Queues the elements that wait for an element of a span. `hanging` lacks the parts that were split off a waiting span. */
    private void wake(Span span, Deque<Span> ready) {
        Span next = waiting.find(span.origin(), span.last() + 1);
        if (next != null && new Dot(span.origin(), span.last()).equals(next.parent())) {
            ready.add(next);
        }
        if (!hanging.isEmpty()) {
            Map<Dot, List<Dot>> below = hanging.subMap(span.name(), true, new Dot(span.origin(), span.last()), true);
            for (List<Dot> names : below.values()) {
                for (Dot name : names) {
                    Span child = waiting.find(name.replica(), name.counter());
                    if (child != null) {
                        ready.add(child);
                    }
                }
            }
            below.clear();
        }
    }
}
