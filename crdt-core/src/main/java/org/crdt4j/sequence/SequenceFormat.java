// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/**
 * The format of the store of texts and lists: maximal spans ascending by name, then their units. Deltas and states have the same form,
 * equal ones have equal bytes, and there is no order to validate.
 */
final class SequenceFormat implements WireFormat<SequenceStore> {

    /* The spans are written in columns, which compress better than rows: for each replica, the gap before each span with its kind
     * of parent; the lengths; the explicit parents, those of the same replica as a distance. */

    /* The kinds of parent of the first element of a span. 1 is added if it is removed. */
    private static final int PREVIOUS = 0;
    private static final int START = 2;
    private static final int RIGHT = 4;
    private static final int LEFT = 6;
    private static final int RIGHT_OF_OTHER = 8;
    private static final int LEFT_OF_OTHER = 10;
    private static final int KINDS = 12;

    private final Content content;

    SequenceFormat(Content content) {
        this.content = content;
    }

    @Override
    public void write(SequenceStore store, WireOutput out) {
        Elements elements = store.all();
        List<Span> spans = elements.merged();
        out.writeCount(store.isPartial() ? 1 : 0);
        writeHeads(spans, out);
        long visible = 0;
        for (Span span : spans) {
            out.writeCount(span.length());
            visible += span.isRemoved() ? 0 : span.length();
        }
        for (Span span : spans) {
            Dot parent = span.parent();
            int kind = kindOf(span);
            if (parent != null && kind >= RIGHT_OF_OTHER) {
                out.writeDot(parent.replica(), parent.counter());
            } else if (parent != null && kind >= RIGHT) {
                out.writeCount(span.first() - parent.counter());
            }
        }
        WireFormat.context().write(elements.removedElsewhere(), out);
        if (visible > 0) {
            content.write(Span.unitsOf(spans, Math.toIntExact(visible), content), out);
        }
    }

    private static void writeHeads(List<Span> spans, WireOutput out) {
        List<Integer> ends = new ArrayList<>();
        for (int index = 1; index <= spans.size(); index++) {
            if (index == spans.size() || !isOfOneReplica(spans.get(index - 1), spans.get(index))) {
                ends.add(index);
            }
        }
        out.writeSize(ends.size());
        int start = 0;
        for (int end : ends) {
            out.writeReplica(spans.get(start).origin());
            out.writeSize(end - start);
            long last = 0;
            for (Span span : spans.subList(start, end)) {
                long gap = span.first() - last - 1;
                out.writeCount(gap * KINDS + kindOf(span) + (span.isRemoved() ? 1 : 0));
                last = span.last();
            }
            start = end;
        }
    }

    private static boolean isOfOneReplica(Span one, Span other) {
        return one.origin().equals(other.origin());
    }

    private static int kindOf(Span span) {
        Dot parent = span.parent();
        if (parent == null) {
            return START;
        }
        if (!parent.replica().equals(span.origin()) || parent.counter() >= span.first()) {
            return span.left() ? LEFT_OF_OTHER : RIGHT_OF_OTHER;
        }
        return span.left() ? LEFT : parent.counter() == span.first() - 1 ? PREVIOUS : RIGHT;
    }

    /** The fields of a span that have been read so far. */
    private static final class Head {
        private final ReplicaId origin;
        private final long gap;
        private final int kind;
        private final boolean isRemoved;
        private long first;
        private int length;
        private @Nullable Dot parent;

        Head(ReplicaId origin, long count) {
            this.origin = origin;
            gap = count / KINDS;
            kind = (int) (count % KINDS) & ~1;
            isRemoved = count % 2 == 1;
        }
    }

    @Override
    public SequenceStore read(WireInput in) {
        boolean partial = in.readFlag();
        List<Head> heads = readHeads(in);
        long visible = readLengths(heads, in);
        for (Head head : heads) {
            head.parent = readParent(head.kind, head.origin, head.first, in);
        }
        CausalContext removedElsewhere = WireFormat.context().read(in);
        checkBounds(removedElsewhere);
        removedElsewhere.origins().forEach(origin -> in.noteRemoval(origin, removedElsewhere.max(origin)));
        List<Span> spans = new ArrayList<>(heads.size());
        Object units = visible == 0 ? content.make(0) : content.read(visible, in);
        int at = 0;
        for (Head head : heads) {
            boolean isLeft = head.kind == LEFT || head.kind == LEFT_OF_OTHER;
            Object own = head.isRemoved ? null : content.slice(units, at, at + head.length);
            spans.add(new Span(head.origin, head.first, head.length, head.parent, isLeft, own));
            at += head.isRemoved ? 0 : head.length;
        }
        return SequenceStore.of(new Elements(content, spans, removedElsewhere), content, partial);
    }

    private static List<Head> readHeads(WireInput in) {
        List<Head> heads = new ArrayList<>();
        ReplicaId last = null;
        for (int left = in.readSize(); left > 0; left--) {
            ReplicaId origin = in.readReplica();
            int size = in.readSize();
            if (size == 0 || (last != null && last.compareTo(origin) >= 0)) {
                throw WireInput.corrupt("replicas of elements that are not ascending, or have none");
            }
            for (int count = 0; count < size; count++) {
                heads.add(new Head(origin, in.readCount()));
            }
            last = origin;
        }
        return heads;
    }

    /* Reads the lengths, computes the first number of each span, and returns the number of visible elements. */
    private static long readLengths(List<Head> heads, WireInput in) {
        long visible = 0;
        Head previous = null;
        for (Head head : heads) {
            long length = in.readCount();
            if (length == 0 || length > Integer.MAX_VALUE) {
                throw WireInput.corrupt(length + " elements in a row");
            }
            head.length = (int) length;
            head.first = head.gap
                    + (previous != null && previous.origin.equals(head.origin) ? previous.first + previous.length : 1);
            if (head.first + length - 1 > Authors.MAX_NUMBER) {
                throw beyondBounds();
            }
            visible += head.isRemoved ? 0 : length;
            previous = head;
        }
        return visible;
    }

    /** Refuses names that no element can have. */
    static void checkBounds(CausalContext names) {
        names.forEachInterval((origin, low, high) -> {
            if (high > Authors.MAX_NUMBER) {
                throw beyondBounds();
            }
        });
    }

    static CorruptDataException beyondBounds() {
        return WireInput.corrupt("elements with numbers out of range");
    }

    private static @Nullable Dot readParent(int kind, ReplicaId origin, long first, WireInput in) {
        if (kind == START) {
            return null;
        }
        if (kind >= RIGHT_OF_OTHER) {
            return in.readDot(Dot::new);
        }
        long distance = kind == PREVIOUS ? 1 : in.readPositive();
        if (distance >= first) {
            throw WireInput.corrupt("a parent with a number below 1");
        }
        return new Dot(origin, first - distance);
    }
}
