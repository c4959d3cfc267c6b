// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/** The format of deltas and states of texts and lists: a short form for a single insert or removal, otherwise a context and a store. */
final class DeltaFormat implements WireFormat<Causal<SequenceStore>> {

    /* The first number: 0 for a context and a store, 1 for a removal, otherwise an insert: 2 + the kind of parent + KINDS * (length -
     * 1). */

    private static final int WHOLE = 0;
    private static final int REMOVAL = 1;
    private static final int INSERT = 2;

    private static final int PREVIOUS = 0;
    private static final int START = 1;
    private static final int RIGHT = 2;
    private static final int LEFT = 3;
    private static final int KINDS = 4;

    private final Content content;
    private final WireFormat<Causal<SequenceStore>> whole;

    DeltaFormat(Content content) {
        this.content = content;
        this.whole = WireFormat.causal(new SequenceFormat(content));
    }

    @Override
    public void write(Causal<SequenceStore> delta, WireOutput out) {
        if (delta instanceof KeystrokeDelta typed) {
            out.writeCount(INSERT + PREVIOUS + KINDS * (Content.length(typed.units) - 1L));
            out.writeDot(typed.origin, typed.first);
            content.write(typed.units, out);
        } else if (delta instanceof RemovalDelta removal) {
            writeRemoval(removal.replica, removal.event, removal.origin, removal.first, removal.count - 1L, out);
        } else {
            writeOther(delta, out);
        }
    }

    private static void writeRemoval(
            ReplicaId replica, long event, ReplicaId origin, long first, long further, WireOutput out) {
        out.writeCount(REMOVAL);
        out.writeDot(replica, event);
        out.writeDot(origin, first);
        out.writeCount(further);
    }

    private void writeOther(Causal<SequenceStore> delta, WireOutput out) {
        SequenceStore store = delta.store();
        Span insert = store.inserted();
        Removal removal = removalIn(delta);
        if (insert != null && insert.units() != null && delta.isAboutItsStore()) {
            writeInsert(insert, insert.units(), out);
        } else if (removal != null) {
            long further = removal.last() - removal.first();
            writeRemoval(removal.replica(), removal.event(), removal.origin(), removal.first(), further, out);
        } else {
            out.writeCount(WHOLE);
            whole.write(delta, out);
        }
    }

    private void writeInsert(Span span, Object units, WireOutput out) {
        int kind = kindOf(span);
        out.writeCount(INSERT + kind + KINDS * (span.length() - 1L));
        out.writeDot(span.origin(), span.first());
        Dot parent = kind >= RIGHT ? span.parent() : null;
        if (parent != null) {
            out.writeDot(parent.replica(), parent.counter());
        }
        content.write(units, out);
    }

    private static int kindOf(Span span) {
        if (span.goesOn()) {
            return PREVIOUS;
        }
        return span.parent() == null ? START : span.left() ? LEFT : RIGHT;
    }

    private static @Nullable Removal removalIn(Causal<SequenceStore> delta) {
        SequenceStore store = delta.store();
        if (store.smallCover() instanceof Removal removal) {
            return delta.isAboutItsStore() ? removal : null;
        }
        Elements elements = store.isPartial() && store.smallCover() == null ? store.all() : null;
        if (elements == null || !elements.spans().isEmpty()) {
            return null;
        }
        Interval removed = Interval.of(elements.removedElsewhere());
        Interval event = Interval.of(delta.context());
        return removed.isOnly
                        && event.isOnly
                        && removed.origin != null
                        && event.origin != null
                        && event.low == event.high
                ? new Removal(event.origin, event.low, removed.origin, removed.low, removed.high)
                : null;
    }

    @Override
    public Causal<SequenceStore> read(WireInput in) {
        long head = in.readCount();
        if (head == WHOLE) {
            return whole.read(in);
        }
        return head == REMOVAL ? readRemoval(in) : readInsert(head - INSERT, in);
    }

    private Causal<SequenceStore> readRemoval(WireInput in) {
        Dot event = in.readDot(Dot::new);
        Dot first = in.readDot(Dot::new);
        long further = in.readCount();
        if (first.counter() > Authors.MAX_NUMBER || further > Authors.MAX_NUMBER - first.counter()) {
            throw SequenceFormat.beyondBounds();
        }
        in.noteRemoval(first.replica(), first.counter() + further);
        if (further < Integer.MAX_VALUE) {
            return new RemovalDelta(
                    content, event.replica(), event.counter(), first.replica(), first.counter(), (int) further + 1);
        }
        Removal removal = new Removal(
                event.replica(), event.counter(), first.replica(), first.counter(), first.counter() + further);
        return new Causal<>(SequenceStore.of(content, removal));
    }

    private Causal<SequenceStore> readInsert(long head, WireInput in) {
        int kind = (int) (head % KINDS);
        long length = head / KINDS + 1;
        Dot first = in.readDot(Dot::new);
        if (length > Integer.MAX_VALUE || first.counter() > Authors.MAX_NUMBER - length) {
            throw SequenceFormat.beyondBounds();
        }
        if (kind == PREVIOUS && first.counter() == 1) {
            throw WireInput.corrupt("a parent with a number below 1");
        }
        Dot parent = kind >= RIGHT ? in.readDot(Dot::new) : null;
        Object units = content.read(length, in);
        if (kind == PREVIOUS) {
            return new KeystrokeDelta(content, first.replica(), first.counter(), units);
        }
        Span span = new Span(first.replica(), first.counter(), (int) length, parent, kind == LEFT, units);
        if (kind == RIGHT && kindOf(span) == PREVIOUS) {
            throw WireInput.corrupt("an explicit parent that has a shorter form");
        }
        return new Causal<>(SequenceStore.of(content, span));
    }

    /** The only interval of a context. */
    private static final class Interval implements CausalContext.IntervalConsumer {

        private @Nullable ReplicaId origin;
        private long low;
        private long high;
        private boolean isOnly;

        static Interval of(CausalContext context) {
            Interval interval = new Interval();
            context.forEachInterval(interval);
            return interval;
        }

        @Override
        public void accept(ReplicaId replica, long first, long last) {
            isOnly = origin == null;
            origin = replica;
            low = first;
            high = last;
        }
    }
}
