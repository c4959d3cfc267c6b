// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;
import java.util.Objects;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SmallCover;
import org.jspecify.annotations.Nullable;

/**
 * Elements with consecutive names, as they appear in a delta: with the parent of the first, but without a place. Each further element is
 * the right child of the previous one.
 *
 * @param origin the replica that inserted them
 * @param first the number of the first
 * @param length the number of elements
 * @param parent the parent of the first, null for the start
 * @param left whether it is a left child
 * @param units their units, null if they are removed
 */
record Span(
        ReplicaId origin,
        long first,
        int length,
        @Nullable Dot parent,
        boolean left,
        @Nullable Object units) implements Comparable<Span>, SmallCover {

    /** A placeholder for the most common parent: the element whose number precedes the first. */
    static final Dot PREVIOUS = new Dot(ReplicaId.of(0), Long.MAX_VALUE);

    /** Compares by name. */
    @Override
    public int compareTo(Span other) {
        int order = origin.compareTo(other.origin);
        return order == 0 ? Long.compare(first, other.first) : order;
    }

    @Override
    public @Nullable Dot parent() {
        return parent == PREVIOUS ? new Dot(origin, first - 1) : parent;
    }

    /** Returns whether the first element is the right child of the element with the preceding number. */
    boolean goesOn() {
        return parent == PREVIOUS
                || (!left
                        && parent != null
                        && parent.counter() == first - 1
                        && parent.replica().equals(origin));
    }

    long last() {
        return first + length - 1;
    }

    Dot name() {
        return new Dot(origin, first);
    }

    boolean isRemoved() {
        return units == null;
    }

    boolean isContinuedBy(Span next) {
        return next.first == first + length
                && next.goesOn()
                && next.origin.equals(origin)
                && next.isRemoved() == isRemoved();
    }

    /** Returns the elements in a range of numbers. */
    Span part(long low, long high, Content content) {
        if (low == first && high == last()) {
            return this;
        }
        int from = (int) (low - first);
        int to = (int) (high - first) + 1;
        return new Span(
                origin,
                low,
                to - from,
                from == 0 ? parent : new Dot(origin, low - 1),
                from == 0 && left,
                units == null ? null : content.slice(units, from, to));
    }

    @Override
    public boolean covers(ReplicaId replica, long number) {
        return number >= first && number - first < length && origin.equals(replica);
    }

    @Override
    public long alikeUntil(ReplicaId replica, long low, long high) {
        long end = low < first ? first - 1 : low <= last() ? last() : high;
        return origin.equals(replica) ? Math.min(end, high) : high;
    }

    @Override
    public CausalContext context() {
        return CausalContext.ofInterval(origin, first, last());
    }

    @Override
    public boolean addTo(MutableCausalContext seen) {
        return length == 1 ? seen.add(origin, first) : seen.addInterval(origin, first, last());
    }

    /** Adds these elements to a list; those of a replica from a number on, and such parents, get another replica ID. */
    void rename(Dot from, ReplicaId next, Content content, List<Span> renamed) {
        boolean isOfReplica = origin.equals(from.replica());
        if (isOfReplica && first < from.counter() && from.counter() <= last()) {
            renamed.add(part(first, from.counter() - 1, content));
            part(from.counter(), last(), content).rename(from, next, content, renamed);
            return;
        }
        Dot above = parent();
        if (above != null && above.replica().equals(from.replica()) && above.counter() >= from.counter()) {
            above = new Dot(next, above.counter());
        }
        renamed.add(
                new Span(isOfReplica && first >= from.counter() ? next : origin, first, length, above, left, units));
    }

    Span asRemoved() {
        return new Span(origin, first, length, parent, left, null);
    }

    Span belowStart() {
        return below(null, false);
    }

    Span below(@Nullable Dot other, boolean isLeft) {
        return new Span(origin, first, length, other, isLeft, units);
    }

    /** Joins spans that continue each other into one of a given length. */
    static Span merge(List<Span> parts, int length, Content content) {
        Span head = parts.get(0);
        Object units = head.isRemoved() ? null : unitsOf(parts, length, content);
        return new Span(head.origin, head.first, length, head.parent, head.left, units);
    }

    /** Concatenates the units of the visible spans, which have a given length in all. */
    static Object unitsOf(List<Span> spans, int length, Content content) {
        Object all = content.make(length);
        int at = 0;
        for (Span span : spans) {
            if (span.units != null) {
                System.arraycopy(span.units, 0, all, at, span.length);
                at += span.length;
            }
        }
        return all;
    }

    /** Returns how many of some ascending spans begin at or before a name. */
    static int countUpTo(List<Span> spans, ReplicaId origin, long number) {
        int low = 0;
        int high = spans.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            Span span = spans.get(middle);
            int order = span.origin.compareTo(origin);
            if (order < 0 || (order == 0 && span.first <= number)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Span other
                && compareTo(other) == 0
                && length == other.length
                && left == other.left
                && Objects.equals(parent(), other.parent())
                && Objects.deepEquals(units, other.units);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name(), length, parent(), left, isRemoved());
    }

    @Override
    public String toString() {
        return name()
                + (length == 1 ? "" : ".." + last())
                + (isRemoved() ? " removed" : "")
                + (left ? " left of " : " right of ")
                + parent();
    }
}
