// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** Builds the order of many elements at once. */
final class OrderBuilder {

    /* An in-order traversal of the tree: the left subtrees of an element, with the nearest sibling last; the element; its right
     * subtrees, with the nearest sibling first. Each further element of a span is a right child of the previous one. An explicit stack
     * allows any depth. */

    private static final int TOP = -1;
    private static final int FRAME = 4;
    private static final long UNSEEN = -1;

    private final List<Span> spans;
    private final int size;
    private final LeafPacker packer;
    private final Authors authors;

    /* for each span: its first name, ascending; its parent; the nearest element whose right subtree contains it, once known */
    private final long[] names;
    private final long[] parents;
    private final long[] unders;

    /* copied from the spans, which are visited in random order and would mostly not be in the cache: length, side, units */
    private final int[] lengths;
    private final boolean[] lefts;
    private final @Nullable Object[] contents;

    private final int[] parentSpans;
    private final int[] childrenOf;

    /* the spans that have a parent, ascending by its name, and the offset of that parent within its own span */
    private final int[] children;
    private final int[] offsets;

    private int[] stack = new int[16 * FRAME];
    private int depth;

    OrderBuilder(Elements elements, Content content) {
        spans = elements.spans();
        size = spans.size();
        packer = new LeafPacker(content);
        authors = new Authors(packer.key);
        names = new long[size];
        parents = new long[size];
        unders = new long[size];
        lengths = new int[size];
        lefts = new boolean[size];
        contents = new Object[size];
        parentSpans = new int[size];
        childrenOf = new int[size + 2];
        children = new int[size];
        offsets = new int[size];
        nameAll();
    }

    private void nameAll() {
        ReplicaId last = null;
        for (int index = 0; index < size; index++) {
            Span span = spans.get(index);
            ReplicaId origin = span.origin();
            if (!origin.equals(last)) {
                authors.add(origin);
                last = origin;
            }
            names[index] = authors.find(origin, span.first());
            unders[index] = UNSEEN;
            lengths[index] = span.length();
            lefts[index] = span.left();
            contents[index] = span.units();
        }
        for (int index = 0; index < size; index++) {
            Dot parent = spans.get(index).parent();
            parents[index] = parent == null ? Authors.START : authors.find(parent.replica(), parent.counter());
        }
    }

    /** Returns the order of all descendants of the start. */
    Order order() {
        findParents();
        int top = childrenOf[0];
        for (int index = childrenOf[1] - 1; index >= top; index--) {
            pushChild(index);
        }
        while (depth > 0) {
            depth -= FRAME;
            visit(stack[depth], stack[depth + 1], stack[depth + 2], stack[depth + 3] == 1);
        }
        return Order.of(packer, authors);
    }

    /** Returns the elements that have a missing ancestor. Call {@link #order} first. */
    Elements waiting(Elements empty) {
        for (int index = 0; index < size; index++) {
            if (unders[index] == UNSEEN) {
                empty.put(spans.get(index));
            }
        }
        return empty;
    }

    /* the children of span i lie from childrenOf[i + 1] up to childrenOf[i + 2], those of the start before */
    private void findParents() {
        int span = TOP;
        int count = 0;
        for (int child : NameSort.indexesOf(parents)) {
            long parent = parents[child];
            while (span + 1 < size && Long.compareUnsigned(names[span + 1], parent) <= 0) {
                span++;
            }
            if (span == TOP ? parent == Authors.START : has(span, parent)) {
                parentSpans[child] = span;
                offsets[count] = span == TOP ? 0 : (int) (parent - names[span]);
                children[count++] = child;
                childrenOf[span + 2]++;
            }
        }
        for (int index = 1; index < childrenOf.length; index++) {
            childrenOf[index] += childrenOf[index - 1];
        }
        for (int start = 0; start < count; ) {
            int end = start + 1;
            while (end < count && parents[children[end]] == parents[children[start]]) {
                end++;
            }
            sortSiblings(start, end);
            start = end;
        }
    }

    /* sorts the children of one element */
    private void sortSiblings(int from, int to) {
        if (to - from == 2 && compare(children[from], children[from + 1]) > 0) {
            int first = children[from];
            children[from] = children[from + 1];
            children[from + 1] = first;
        } else if (to - from > 2) {
            int[] sorted = Arrays.stream(children, from, to)
                    .boxed()
                    .sorted(this::compare)
                    .mapToInt(Integer::intValue)
                    .toArray();
            System.arraycopy(sorted, 0, children, from, sorted.length);
        }
    }

    private boolean has(int span, long name) {
        return Long.compareUnsigned(name - names[span], lengths[span]) < 0;
    }

    /* orders siblings: left children first, then from left to right */
    private int compare(int one, int other) {
        boolean isLeft = isLeft(one);
        if (isLeft != isLeft(other)) {
            return isLeft ? -1 : 1;
        }
        int nearest = Siblings.compare(names[one], names[other], parents[one], authors);
        return isLeft ? -nearest : nearest;
    }

    private boolean isLeft(int span) {
        return lefts[span] && parents[span] != Authors.START;
    }

    private void pushChild(int child) {
        int span = children[child];
        long parent = parents[span];
        int parentSpan = parentSpans[span];
        unders[span] = !isLeft(span) ? parent : parent == names[parentSpan] ? unders[parentSpan] : parent - 1;
        push(span, 0, childrenOf[span + 1], false);
    }

    private void push(int span, int offset, int child, boolean isLeftDone) {
        if (depth == stack.length) {
            stack = Arrays.copyOf(stack, 2 * depth);
        }
        stack[depth] = span;
        stack[depth + 1] = offset;
        stack[depth + 2] = child;
        stack[depth + 3] = isLeftDone ? 1 : 0;
        depth += FRAME;
    }

    /* Visits the elements of a span from an offset on, with their descendants, except those left of the first if they are done. */
    private void visit(int span, int offset, int child, boolean isLeftDone) {
        int end = childrenOf[span + 2];
        int length = lengths[span];
        if (child == end) {
            add(span, offset, length);
        } else if (isLeftDone) {
            add(span, offset, offset + 1);
            visitRight(span, offset, child);
        } else {
            int parent = offsets[child];
            add(span, offset, parent);
            int right = child;
            while (right < end && offsets[right] == parent && isLeft(children[right])) {
                right++;
            }
            push(span, parent, right, true);
            for (int index = right - 1; index >= child; index--) {
                pushChild(index);
            }
        }
    }

    private void visitRight(int span, int offset, int child) {
        boolean goesOn = offset + 1 < lengths[span];
        long parent = names[span] + offset;
        int end = child;
        int rest = child;
        while (end < childrenOf[span + 2] && offsets[end] == offset) {
            long right = names[children[end]];
            end++;
            if (goesOn && Siblings.compare(right, parent + 1, parent, authors) < 0) {
                rest = end;
            }
        }
        for (int index = end - 1; index >= rest; index--) {
            pushChild(index);
        }
        if (goesOn) {
            push(span, offset + 1, end, false);
        }
        for (int index = (goesOn ? rest : child) - 1; index >= child; index--) {
            pushChild(index);
        }
    }

    private void add(int span, int from, int to) {
        if (from < to) {
            @Nullable Object units = contents[span];
            packer.add(
                    names[span] + from,
                    units == null ? from - to : to - from,
                    from == 0 ? unders[span] : names[span] + from - 1,
                    from == 0 && isLeft(span) ? parents[span] : Authors.START,
                    units,
                    from);
        }
    }
}
