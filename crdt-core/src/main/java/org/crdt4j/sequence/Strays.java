// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.MutableCausalContext;
import org.jspecify.annotations.Nullable;

/**
 * What a join has raised below the start, until the replica has made the event that this calls for: see the overview of this package.
 *
 * @param former the order before the join, or that of the sender; null if the elements were raised on arrival, so that their place is unknown here
 * @param moved the raised elements and their descendants
 * @param unannounced the raised elements of which other replicas may not know
 * @param removedCopies elements that were put back and have to go, see {@link Moves#obsoleteCopies}
 */
record Strays(@Nullable Order former, CausalContext moved, List<Dot> unannounced, List<Names.Range> removedCopies) {

    /**
     * Moved elements that were adjacent.
     *
     * @param previous the nearest element before them that has stayed and is visible, null if there is none
     * @param next the same after them
     */
    record Group(
            @Nullable Dot previous, Names names, @Nullable Dot next) {

        /** Returns the index at which the elements belong. */
        int indexIn(Order order) {
            if (previous != null) {
                return indexOf(previous, order) + 1;
            }
            return next == null ? 0 : indexOf(next, order);
        }

        /** Returns whether the elements are in their order, and between their neighbours. */
        boolean isInPlace(Order order) {
            int last = previous == null ? -1 : indexOf(previous, order);
            for (Names.Range range : names.visibleIn(order)) {
                int index = indexOf(range.name(), order);
                if (index <= last) {
                    return false;
                }
                last = index + range.length() - 1;
            }
            return next == null || last < indexOf(next, order);
        }
    }

    private static int indexOf(Dot name, Order order) {
        return order.indexOf(order.get(name));
    }

    static Strays onArrival(Orphans orphans) {
        return new Strays(null, CausalContext.empty(), orphans.raisedHere(), List.of());
    }

    static Strays ofCopies(CausalContext obsolete) {
        List<Names.Range> copies = new ArrayList<>();
        obsolete.forEachInterval((origin, first, last) -> {
            for (long low = first; low <= last; low += Integer.MAX_VALUE) {
                copies.add(new Names.Range(origin, low, (int) Math.min(Integer.MAX_VALUE, last - low + 1)));
            }
        });
        return new Strays(null, CausalContext.empty(), List.of(), copies);
    }

    static Strays of(Order former, Elements joined, Orphans orphans) {
        Set<Dot> raised = new HashSet<>(orphans.raisedHere());
        raised.addAll(orphans.raisedThere());
        return new Strays(
                former, descendants(joined, top -> raised.contains(top.name())), orphans.raisedHere(), List.of());
    }

    /**
     * Returns the new elements of a whole state that lie elsewhere after the join, null if nothing of it is raised.
     *
     * @param seen what this side had seen before
     */
    static @Nullable Strays ofSender(SequenceStore sender, Elements joined, DotCover seen) {
        Elements theirs = sender.all();
        Predicate<Span> isRaised = top -> {
            Span there = top.parent() == null ? theirs.find(top.origin(), top.first()) : null;
            return there != null && (there.first() < top.first() || there.parent() != null);
        };
        if (joined.spans().stream().noneMatch(isRaised)) {
            return null;
        }
        return new Strays(sender.order(), Elements.without(descendants(joined, isRaised), seen), List.of(), List.of());
    }

    /** Returns the order of a whole state, in which the marks that it has brought have their places. */
    static Strays ofMarks(SequenceStore sender) {
        return new Strays(sender.order(), CausalContext.empty(), List.of(), List.of());
    }

    private static CausalContext descendants(Elements joined, Predicate<Span> isTop) {
        SpanTree tree = new SpanTree(joined.spans());
        MutableCausalContext names = new MutableCausalContext();
        tree.below(isTop).stream()
                .mapToObj(tree::span)
                .forEach(span -> names.addInterval(span.origin(), span.first(), span.last()));
        return names.snapshot();
    }

    /** Returns the moved elements that are still visible, from left to right. */
    List<Group> groupsIn(SequenceStore now) {
        List<Group> groups = new ArrayList<>();
        List<Names.Range> strayed = new ArrayList<>();
        Dot previous = null;
        for (Names.Range range : survivors(now)) {
            if (moved.covers(range.name())) {
                Names.append(strayed, range);
                continue;
            }
            if (!strayed.isEmpty()) {
                groups.add(new Group(previous, new Names(strayed), range.name()));
                strayed = new ArrayList<>();
            }
            previous = new Dot(range.origin(), range.last());
        }
        if (!strayed.isEmpty()) {
            groups.add(new Group(previous, new Names(strayed), null));
        }
        return groups;
    }

    /* each of the ranges has moved completely or not at all */
    private List<Names.Range> survivors(SequenceStore now) {
        if (former == null) {
            return List.of();
        }
        List<Names.Range> parts = new ArrayList<>();
        for (Names.Range range : now.moves().visibleIn(now.order(), Names.in(former, 0, former.length()))) {
            for (long low = range.first(); low <= range.last(); ) {
                long high = moved.alikeUntil(range.origin(), low, range.last());
                parts.add(new Names.Range(range.origin(), low, (int) (high - low) + 1));
                low = high + 1;
            }
        }
        return parts;
    }

    /**
     * Passes on the marks that need other ends to cover the same characters as before the join, unless another replica is responsible.
     *
     * @param putBack the new names of the elements that this replica has put back
     */
    void follow(RichStore store, Renaming putBack, Predicate<Dot> isOwn, BiConsumer<MarkWrite, Mark> action) {
        Order now = store.text().order();
        if (former == null || now.length() == 0 || store.marks().isEmpty()) {
            return;
        }
        List<Names.Range> own = new ArrayList<>(putBack.of(putBack.old()).visibleIn(now));
        survivors(store.text()).stream()
                .filter(range -> moved.covers(range.name()) && isOwn.test(range.name()))
                .forEach(own::add);
        Moves moves = store.text().moves();
        CausalContext originals = moves.originals();
        for (MarkWrite write : MarkWrite.lastUnder(store.marks().keys(), store)) {
            Mark mark = write.mark();
            if (mark.isPlacedIn(former)) {
                Names covered = putBack.of(Names.in(former, mark.startIn(former), mark.endIn(former)));
                Mark meant = covering(new Names(moves.visibleIn(now, covered)), mark, now);
                boolean isWrong = mark.isPlacedIn(now)
                        ? isLeftBehind(mark.first(), now, isOwn)
                                || isLeftBehind(mark.end(), now, isOwn)
                                || (isOwn.test(write.dot()) && hasEndIn(originals, mark))
                                || differAt(own, mark, meant, now)
                        : meant.startIn(now) < meant.endIn(now) && (isOwn.test(write.dot()) || !own.isEmpty());
                if (isWrong) {
                    action.accept(write, meant);
                }
            }
        }
    }

    private static Mark covering(Names names, Mark mark, Order now) {
        if (names.ranges().isEmpty()) {
            return MarkEnds.between(mark, 0, 0, now);
        }
        int to = mark.end() == null ? now.length() : indexOf(names.last(), now) + 1;
        return MarkEnds.between(mark, indexOf(names.first(), now), to, now);
    }

    private static boolean hasEndIn(CausalContext names, Mark mark) {
        return names.covers(mark.first()) || (mark.end() != null && names.covers(mark.end()));
    }

    private boolean isLeftBehind(@Nullable Dot end, Order now, Predicate<Dot> isOwn) {
        return end != null && moved.covers(end) && isOwn.test(end) && !now.shows(end);
    }

    /* returns whether two marks cover different ones of some visible elements */
    private static boolean differAt(List<Names.Range> ranges, Mark one, Mark other, Order now) {
        return ranges.stream().anyMatch(range -> overlap(range, one, now) != overlap(range, other, now));
    }

    private static int overlap(Names.Range range, Mark mark, Order now) {
        int low = indexOf(range.name(), now);
        return Math.max(0, Math.min(low + range.length(), mark.endIn(now)) - Math.max(low, mark.startIn(now)));
    }

    /**
     * Returns the elements to announce, below the start and ascending by name. A peer may have dropped a removed one from a chain, so its
     * descendants are raised with it, down to the nearest visible ones.
     */
    List<Span> announcement(SequenceStore store) {
        if (unannounced.isEmpty()) {
            return List.of();
        }
        Set<Dot> raised = new HashSet<>(unannounced);
        List<Span> spans = store.all().merged();
        SpanTree removed = new SpanTree(spans.stream().filter(Span::isRemoved).toList());
        BitSet belowRaised = removed.below(top -> raised.contains(top.name()));
        CausalContext notes = store.moves().notes();
        List<Span> heads = new ArrayList<>();
        for (Span span : spans) {
            int parent = removed.indexOf(span.parent());
            boolean isBelow = parent != SpanTree.NONE && belowRaised.get(parent) && !notes.covers(span.name());
            if (raised.contains(span.name()) || isBelow) {
                heads.add(span.part(span.first(), span.first(), store.content()).belowStart());
            }
        }
        return heads;
    }
}
