// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.jspecify.annotations.Nullable;

/** Decides in one join what becomes of the elements whose parent is forgotten, and records those that it raises below the start. */
final class Orphans {

    /* An orphan is raised, as it is at a replica that gets it after its parent was dropped. There is one exception: the other side has
     * it under another parent, because it has shortened a chain (see TombstoneCollector). Then this side keeps its own ancestors, which
     * give the same order, until it compacts. */

    private final Content content;
    private final Supplier<CausalContext> wanted;
    private final boolean isMended;

    /* ascending by name */
    private final List<Span> forgotten = new ArrayList<>();
    private final List<Dot> raisedHere = new ArrayList<>();
    private final List<Dot> raisedThere = new ArrayList<>();
    private boolean hasLostWanted;

    /**
     * Begins a join.
     *
     * @param wanted removed elements that this side keeps although the other has forgotten them, if they still have a place
     * @param isMended whether this side belongs to a replica, which learns of raised elements by their announcement
     */
    Orphans(Content content, Supplier<CausalContext> wanted, boolean isMended) {
        this.content = content;
        this.wanted = wanted;
        this.isMended = isMended;
    }

    /** Begins a join in which nothing is wanted. */
    Orphans(Content content) {
        this(content, CausalContext::empty, false);
    }

    /** Returns the elements that this join has raised by itself. Other replicas may not know of that. */
    List<Dot> raisedHere() {
        return raisedHere;
    }

    /** Returns the elements that were raised because the other side had done so. */
    List<Dot> raisedThere() {
        return raisedThere;
    }

    /** Returns whether elements have moved, or wanted ones have lost their place. */
    boolean hasDisplaced() {
        return hasLostWanted || !raisedHere.isEmpty() || !raisedThere.isEmpty();
    }

    void forget(Span span) {
        forgotten.add(span);
    }

    /** Gives each orphan a parent. Returns whether that, or the forgetting, has changed anything. */
    boolean settle(Elements mine, Elements theirs, DotCover seen) {
        SpanTree gone = new SpanTree(forgotten.stream().map(Span::asRemoved).toList());
        BitSet placed = gone.below(top -> mine.has(top.parent()));
        int[] kept = new int[gone.size()];
        List<Span> moved = new ArrayList<>();
        for (Span span : mine.spans()) {
            Dot parent = span.parent();
            if (parent == null || !seen.covers(parent) || mine.has(parent)) {
                continue;
            }
            Span there = theirs.find(span.origin(), span.first());
            Span head = there == null ? null : there.part(span.first(), span.first(), content);
            int above = gone.indexOf(parent);
            if (above != SpanTree.NONE && placed.get(above) && isShortened(span, head)) {
                gone.keep(above, parent.counter(), kept);
            } else if (head != null && mine.has(head.parent())) {
                moved.add(span.below(head.parent(), head.left()));
            } else {
                moved.add(span.belowStart());
                raisedHere.add(span.name());
            }
        }
        if (!forgotten.isEmpty()) {
            keepWanted(gone, placed, kept);
        }
        List<Span> restored = gone.kept(kept, content);
        restored.forEach(mine::put);
        moved.forEach(mine::put);
        return !moved.isEmpty() || !restored.equals(forgotten);
    }

    /* A row may leave out a removed element that its sender has dropped too, and an older version names it without its parent. */
    private boolean isShortened(Span orphan, @Nullable Span there) {
        return there == null ? isMended && orphan.isRemoved() : !Objects.equals(there.parent(), orphan.parent());
    }

    private void keepWanted(SpanTree gone, BitSet placed, int[] kept) {
        CausalContext names = wanted.get();
        for (int index = 0; index < gone.size(); index++) {
            Span span = gone.span(index);
            for (long low = span.first(); low <= span.last(); ) {
                long high = names.alikeUntil(span.origin(), low, span.last());
                if (names.covers(span.origin(), low) && placed.get(index)) {
                    gone.keep(index, high, kept);
                } else if (names.covers(span.origin(), low)) {
                    hasLostWanted = true;
                }
                low = high + 1;
            }
        }
    }
}
