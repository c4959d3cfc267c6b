// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;

/** Drops removed elements that have no remaining descendants. */
final class TombstoneCollector {

    /* Each element of a span is the parent of the next, so only the end of a span can be dropped. */

    private final List<Span> spans;
    private final int[] needed;

    private TombstoneCollector(Elements elements) {
        spans = elements.spans();
        needed = new int[spans.size()];
    }

    /**
     * Drops the elements that are no longer needed.
     *
     * @param content the kind of elements
     * @param settled the removed elements that may be dropped
     * @return the remaining elements; the same object if none was dropped
     */
    static Elements in(Elements elements, Content content, DotCover settled) {
        TombstoneCollector collector = new TombstoneCollector(elements);
        for (int index = 0; index < collector.spans.size(); index++) {
            collector.keep(index, kept(collector.spans.get(index), settled));
        }
        return collector.rest(elements, content);
    }

    /* returns how many elements of a span are kept regardless of their descendants */
    private static int kept(Span span, DotCover settled) {
        if (!span.isRemoved()) {
            return span.length();
        }
        int kept = 0;
        for (long low = span.first(); low <= span.last(); ) {
            long high = settled.alikeUntil(span.origin(), low, span.last());
            if (!settled.covers(span.origin(), low)) {
                kept = (int) (high - span.first()) + 1;
            }
            low = high + 1;
        }
        return kept;
    }

    private void keep(int span, int length) {
        int index = span;
        int count = length;
        while (index >= 0 && needed[index] < count) {
            boolean isKnown = needed[index] > 0;
            needed[index] = count;
            Dot parent = spans.get(index).parent();
            index = isKnown || parent == null ? -1 : indexOf(parent);
            if (index >= 0 && parent != null) {
                count = (int) (parent.counter() - spans.get(index).first()) + 1;
            }
        }
    }

    /* returns the span that contains an element, or -1 if it is absent */
    private int indexOf(Dot name) {
        int index = Span.countUpTo(spans, name.replica(), name.counter()) - 1;
        return index >= 0 && spans.get(index).covers(name) ? index : -1;
    }

    private Elements rest(Elements elements, Content content) {
        List<Span> rest = new ArrayList<>();
        boolean isSame = true;
        for (int index = 0; index < spans.size(); index++) {
            Span span = spans.get(index);
            isSame &= needed[index] == span.length();
            if (needed[index] > 0) {
                rest.add(span.part(span.first(), span.first() + needed[index] - 1, content));
            }
        }
        return isSame ? elements : new Elements(content, rest, elements.removedElsewhere());
    }
}
