// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.crdt4j.causality.Dot;
import org.jspecify.annotations.Nullable;

/** The parents of spans, by their indexes in a list that ascends by name. */
final class SpanTree {

    /** The parent of a child of the start, and of a span whose parent is absent. */
    static final int NONE = -1;

    private final List<Span> spans;
    private final int[] parents;

    SpanTree(List<Span> spans) {
        this.spans = spans;
        parents = new int[spans.size()];
        Arrays.setAll(parents, index -> indexOf(spans.get(index).parent()));
    }

    int size() {
        return spans.size();
    }

    Span span(int index) {
        return spans.get(index);
    }

    int parent(int index) {
        return parents[index];
    }

    /** Returns the span that contains an element, or {@link #NONE}. */
    int indexOf(@Nullable Dot name) {
        if (name == null) {
            return NONE;
        }
        int index = Span.countUpTo(spans, name.replica(), name.counter()) - 1;
        return index >= 0 && spans.get(index).covers(name) ? index : NONE;
    }

    /** Returns the spans whose topmost ancestor passes a test. One in a cycle, which only a faulty peer sends, has none. */
    BitSet below(Predicate<Span> isTop) {
        BitSet visited = new BitSet();
        BitSet below = new BitSet();
        List<Integer> path = new ArrayList<>();
        for (int index = 0; index < size(); index++) {
            int at = index;
            for (; at != NONE && !visited.get(at); at = parents[at]) {
                visited.set(at);
                path.add(at);
            }
            if (at == NONE ? isTop.test(span(path.get(path.size() - 1))) : below.get(at)) {
                path.forEach(below::set);
            }
            path.clear();
        }
        return below;
    }

    /** Keeps a span up to an element, with all its ancestors. The array has the number of kept elements of each span. */
    void keep(int span, long last, int[] kept) {
        int index = span;
        long number = last;
        while (index != NONE && kept[index] <= number - span(index).first()) {
            boolean isKnown = kept[index] > 0;
            kept[index] = (int) (number - span(index).first()) + 1;
            Dot parent = span(index).parent();
            if (isKnown || parent == null) {
                return;
            }
            number = parent.counter();
            index = parents[index];
        }
    }

    /** Returns the kept elements. */
    List<Span> kept(int[] kept, Content content) {
        List<Span> rest = new ArrayList<>();
        for (int index = 0; index < size(); index++) {
            Span span = span(index);
            if (kept[index] > 0) {
                rest.add(span.part(span.first(), span.first() + kept[index] - 1, content));
            }
        }
        return rest;
    }
}
