// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** Drops the removed elements that the order of the others does not depend on. */
final class TombstoneCollector {

    /* Two kinds can go. A leaf has no remaining descendants; each element of a span is the parent of the next, so that is the end of a
     * span. A link is a whole span with one child, and a chain of links can be shortened: a later link takes the place of the first.
     *
     * Replicas shorten chains at different times, so this must not change how any element is ordered, including those to come. Siblings
     * are ordered by author and then by number. So the later link has the same author as the first, and no sibling by that author has a
     * number between theirs; one that is still to come has a greater number than both. A child of the start is never replaced, since
     * that parent means "raised" in a join. What remains of a chain is about one link for each of its authors. */

    private static final int SEVERAL = -2;

    private final SpanTree tree;
    private final DotCover droppable;
    private final int[] onlyChild;

    /* the number of the next sibling by the same author */
    private final long[] limits;

    private record Family(@Nullable Dot parent, boolean left, ReplicaId author) {}

    private TombstoneCollector(List<Span> spans, DotCover droppable) {
        this.tree = new SpanTree(spans);
        this.droppable = droppable;
        onlyChild = new int[spans.size()];
        limits = new long[spans.size()];
        Arrays.fill(onlyChild, SpanTree.NONE);
        Arrays.fill(limits, Long.MAX_VALUE);
        Map<Family, Integer> latest = new HashMap<>();
        for (int index = 0; index < spans.size(); index++) {
            Span span = spans.get(index);
            int parent = tree.parent(index);
            if (parent != SpanTree.NONE) {
                onlyChild[parent] = onlyChild[parent] == SpanTree.NONE ? index : SEVERAL;
            }
            Integer earlier = latest.put(new Family(span.parent(), span.left(), span.origin()), index);
            if (earlier != null) {
                limits[earlier] = span.first();
            }
        }
    }

    /** Returns some spans without the droppable elements that have no remaining descendants. */
    static List<Span> withoutLeaves(List<Span> spans, DotCover droppable, Content content) {
        SpanTree tree = new SpanTree(spans);
        int[] kept = new int[spans.size()];
        for (int index = 0; index < spans.size(); index++) {
            tree.keep(index, lastNeeded(spans.get(index), droppable), kept);
        }
        return tree.kept(kept, content);
    }

    /* returns the last number that is kept regardless of descendants; one before the span if there is none */
    private static long lastNeeded(Span span, DotCover droppable) {
        if (!span.isRemoved()) {
            return span.last();
        }
        long needed = span.first() - 1;
        for (long low = span.first(); low <= span.last(); ) {
            long high = droppable.alikeUntil(span.origin(), low, span.last());
            if (!droppable.covers(span.origin(), low)) {
                needed = high;
            }
            low = high + 1;
        }
        return needed;
    }

    /** Returns some spans, which have no droppable leaves, with their chains shortened. */
    static List<Span> withShortChains(List<Span> spans, DotCover droppable) {
        TombstoneCollector collector = new TombstoneCollector(spans, droppable);
        @Nullable Span[] rest = spans.toArray(new Span[0]);
        for (int index = 0; index < rest.length; index++) {
            int parent = collector.tree.parent(index);
            if (collector.isLink(index) && !collector.isLink(parent)) {
                collector.shorten(index, rest);
            }
        }
        List<Span> kept = new ArrayList<>();
        for (Span span : rest) {
            if (span != null) {
                kept.add(span);
            }
        }
        return kept;
    }

    private boolean isLink(int index) {
        return index != SpanTree.NONE
                && onlyChild[index] >= 0
                && tree.parent(index) != SpanTree.NONE
                && lastNeeded(tree.span(index), droppable) < tree.span(index).first();
    }

    private void shorten(int top, @Nullable Span[] rest) {
        List<Integer> chain = new ArrayList<>();
        Map<ReplicaId, TreeMap<Long, Integer>> byAuthor = new HashMap<>();
        for (int link = top; isLink(link); link = onlyChild[link]) {
            Span span = tree.span(link);
            byAuthor.computeIfAbsent(span.origin(), none -> new TreeMap<>()).put(span.first(), chain.size());
            chain.add(link);
        }
        for (int from = 0; from < chain.size(); ) {
            Span first = tree.span(chain.get(from));
            TreeMap<Long, Integer> own = Objects.requireNonNull(byAuthor.get(first.origin()));
            int to = Math.max(from, own.lowerEntry(limits[chain.get(from)]).getValue());
            chain.subList(from, to).forEach(link -> rest[link] = null);
            rest[chain.get(to)] = tree.span(chain.get(to)).below(first.parent(), first.left());
            from = to + 1;
        }
    }
}
