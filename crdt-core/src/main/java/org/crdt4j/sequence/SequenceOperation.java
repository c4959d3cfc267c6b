// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a text or a list, as created by {@code org.crdt4j.op.OpText} and {@code OpSequence}.
 *
 * <p>It does not contain the names of the elements that it inserts: the operations of one replica are applied in order, so all replicas
 * compute the same names.
 */
public sealed interface SequenceOperation {

    /* Elements are numbered separately from operations, so that a stable operation determines which elements are stable. Their author is
     * an incarnation of the replica that it never reaches, so authors have the same order as their replicas. */

    /** The offset that is added to the incarnation of a replica in the names of its elements. */
    int APART = 1 << 30;

    /** The neighbour to which an insert is attached. */
    enum Side {
        /** The element before it. */
        AFTER,
        /** The element after it. */
        BEFORE,
        /** The element after it, if that has the same author and the insert would be adjacent to it; otherwise the element before it. */
        BEFORE_OWN
    }

    /**
     * Returns the effect of this operation.
     *
     * @param inserted the number of elements that its replica inserted before
     * @return the delta to join
     */
    Causal<SequenceStore> delta(Dot dot, long inserted);

    /**
     * Returns the author of the elements that a replica inserts.
     *
     * @return the replica ID under which its elements are numbered
     */
    static ReplicaId author(ReplicaId replica) {
        return new ReplicaId(replica.id(), replica.incarnation() | APART);
    }

    /**
     * Returns the events of a context, without the separately numbered elements.
     *
     * @return the events of replicas
     */
    static CausalContext eventsIn(CausalContext context) {
        if (context.origins().stream().noneMatch(SequenceOperation::isApart)) {
            return context;
        }
        CausalContext.Builder events = new CausalContext.Builder();
        context.forEachInterval((origin, low, high) -> {
            if (!isApart(origin)) {
                events.add(origin, low, high);
            }
        });
        return events.build();
    }

    private static boolean isApart(ReplicaId origin) {
        return (origin.incarnation() & APART) != 0;
    }

    /**
     * Prepares to insert text.
     *
     * @param index the position, from 0 to the length
     * @param inserted the content to insert
     * @throws IndexOutOfBoundsException if the index is out of range
     * @throws IllegalArgumentException if the index is within a surrogate pair, or if the inserted text contains half of one
     */
    static SequenceOperation insert(Text text, int index, CharSequence inserted) {
        text.checkPlace(index);
        return Insert.at(text.order(), index, Text.wellFormed(inserted));
    }

    /**
     * Prepares to insert elements.
     *
     * @param index the position, from 0 to the size
     * @param inserted the content to insert
     * @throws IndexOutOfBoundsException if the index is out of range
     */
    static SequenceOperation insert(Sequence<?> list, int index, List<?> inserted) {
        list.checkPlace(index);
        return Insert.at(list.order(), index, List.copyOf(inserted));
    }

    /**
     * Prepares to remove a range of a text.
     *
     * @param end the end of the range, exclusive
     * @throws IndexOutOfBoundsException if the range is invalid
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    static SequenceOperation remove(Text text, int start, int end) {
        text.checkPart(start, end);
        return Remove.of(text.order(), start, end);
    }

    /**
     * Prepares to remove a range of a list.
     *
     * @param end the end of the range, exclusive
     * @throws IndexOutOfBoundsException if the range is invalid
     */
    static SequenceOperation remove(Sequence<?> list, int start, int end) {
        Objects.checkFromToIndex(start, end, list.size());
        return Remove.of(list.order(), start, end);
    }

    /** Returns the format of operations on texts. */
    static WireFormat<SequenceOperation> formatOfTexts() {
        return new OperationsFormat(Content.TEXT);
    }

    /** Returns the format of operations on lists. */
    static WireFormat<SequenceOperation> formatOfLists() {
        return new OperationsFormat(Content.VALUES);
    }

    /**
     * Inserts elements.
     *
     * @param inserted a string, or a list of elements
     * @param side the neighbour to which they are attached
     * @param before the element before them, null for the start
     * @param after the element after them, null if the side does not need it
     * @param nearest the nearest left child of {@code after} if it has the same author, otherwise null
     */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Insert(
            Object inserted,
            Side side,
            @Nullable Dot before,
            @Nullable Dot after,
            @Nullable Dot nearest) implements SequenceOperation, Serializable {

        /** Refuses null where a value is required. */
        public Insert {
            Objects.requireNonNull(inserted, "inserted");
            if (side != Side.AFTER) {
                Objects.requireNonNull(after, "after");
            }
        }

        private static Insert at(Order order, int index, Object inserted) {
            Dot before = index == 0 ? null : order.dot(order.at(index - 1));
            if (index == order.length()) {
                return new Insert(inserted, Side.AFTER, before, null, null);
            }
            Place place = order.at(index);
            Dot after = order.dot(place);
            if (new Inserter(order).isRightBelow(index)) {
                return new Insert(inserted, Side.BEFORE, null, after, null);
            }
            boolean isOfAnother =
                    before != null && before.replica().id() != after.replica().id();
            if (!isOfAnother) {
                return new Insert(inserted, Side.AFTER, before, null, null);
            }
            Dot nearest = order.authors().dotOrStart(new Inserter(order).nearestLeft(place));
            boolean isOwn =
                    nearest != null && nearest.replica().id() == after.replica().id();
            return new Insert(inserted, Side.BEFORE_OWN, before, after, isOwn ? nearest : null);
        }

        @Override
        public Causal<SequenceStore> delta(Dot dot, long insertedBefore) {
            Content content = inserted instanceof String ? Content.TEXT : Content.VALUES;
            Object units = content.unitsOf(inserted);
            int count = Content.length(units);
            if (count == 0) {
                return nothing(content, dot);
            }
            ReplicaId author = author(dot.replica());
            boolean isOwn = after != null
                    && after.replica().id() == author.id()
                    && (nearest == null || author.compareTo(nearest.replica()) >= 0);
            boolean isLeft = side == Side.BEFORE || (side == Side.BEFORE_OWN && isOwn);
            long first = insertedBefore + 1;
            Span span = new Span(author, first, count, isLeft ? after : before, isLeft, units);
            CausalContext names = CausalContext.ofInterval(author, first, first + count - 1);
            return new Causal<>(SequenceStore.of(content, span), names.join(CausalContext.of(dot)));
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }

    private static Causal<SequenceStore> nothing(Content content, Dot dot) {
        return new Causal<>(SequenceStore.of(new Elements(content), content, true), CausalContext.of(dot));
    }

    /** Removes elements. */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Remove(CausalContext names)
            implements SequenceOperation, Reissuable.Operation<SequenceOperation>, Serializable {

        /** Refuses null where a value is required. */
        public Remove {
            Objects.requireNonNull(names, "names");
        }

        @Override
        @InternalApi
        public SequenceOperation renamed(UnaryOperator<CausalContext> renaming) {
            return new Remove(renaming.apply(names));
        }

        private static Remove of(Order order, int start, int end) {
            MutableCausalContext names = new MutableCausalContext();
            for (Names.Range range : Names.in(order, start, end).ranges()) {
                names.addInterval(range.origin(), range.first(), range.last());
            }
            return new Remove(names.snapshot());
        }

        @Override
        public Causal<SequenceStore> delta(Dot dot, long inserted) {
            /* a removal has no content, so it is the same for texts and lists */
            Elements removed = Elements.ofRemoved(Content.TEXT, names);
            return new Causal<>(SequenceStore.of(removed, Content.TEXT, true), CausalContext.of(dot));
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }

    /**
     * Removes everything that the source had seen, including the entries of removed elements. Concurrent inserts are kept, at the
     * beginning.
     *
     * @param observed the context of the source, which causal delivery guarantees at each receiver
     */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Clear(CausalContext observed)
            implements SequenceOperation, Reissuable.Operation<SequenceOperation>, Serializable {

        /** Refuses null where a value is required. */
        public Clear {
            Objects.requireNonNull(observed, "observed");
        }

        @Override
        @InternalApi
        public SequenceOperation renamed(UnaryOperator<CausalContext> renaming) {
            return new Clear(renaming.apply(observed));
        }

        @Override
        public Causal<SequenceStore> delta(Dot dot, long inserted) {
            return new Causal<>(SequenceStore.empty(Content.TEXT), observed.join(CausalContext.of(dot)));
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }
}
