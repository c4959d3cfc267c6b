// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.jspecify.annotations.Nullable;

/** Assembles the content of a row from its pieces, in any order. Not thread-safe. */
public abstract class Assembly<D extends Delta<D>> {

    /** Adds a piece; duplicates have no effect. */
    public abstract void add(D piece);

    /**
     * Returns the whole content. No piece can be added afterwards.
     *
     * @param clock covers all its dots
     */
    public abstract D whole(VersionVector clock);

    /** Makes an object adopt the whole content, if it can; see {@link org.crdt4j.crdt.CausalCrdt#begin}. */
    public boolean begin(ObjectEntry<?, D, ?> entry) {
        return false;
    }

    /** Returns the fingerprint of all added dots, or null if they were not counted or some may have been added twice. */
    @Nullable
    public Fingerprint dots() {
        return null;
    }

    /** Records that pieces may be repeated, so that dots cannot be counted one by one. */
    void mayRepeat() {}

    /**
     * Returns the content so far, as lazily created pieces.
     *
     * @param name the object
     * @param clock covers all dots that were added
     * @param leftOut the dots that the pieces leave out
     */
    abstract Iterator<Message.Row> pieces(
            String name,
            CrdtType<?, D, ?> type,
            VersionVector clock,
            CausalContext leftOut,
            Codec codec,
            BatchLimits batchLimits);

    /* the deltas of a causal type are causal, which the compiler cannot see here */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public static <D extends Delta<D>> Assembly<D> of(String name, CrdtType<?, D, ?> type, long secret) {
        return type instanceof CausalType<?, ?, ?> causal
                ? new OfDots(causal, Fingerprint.hashName(name), secret)
                : new OfDeltas<>(type);
    }

    /** The pieces have disjoint dots, so none removes anything and each is added in place. */
    private static final class OfDots<S extends DotStore<S>> extends Assembly<Causal<S>> {

        private final CausalType<?, S, ?> type;
        private DotStore.Owner owner = new DotStore.Owner();
        private final long object;
        private final long secret;
        private @Nullable Fingerprint dots = Fingerprint.ZERO;
        private S store;

        /* Each slice of an object has a greater clock than the previous one. Pieces with equal clocks were forwarded undecoded, and may overlap. */
        private final Set<Long> clockSizes = new HashSet<>();

        OfDots(CausalType<?, S, ?> type, long object, long secret) {
            this.type = type;
            this.object = object;
            this.secret = secret;
            this.store = type.bottomStore();
        }

        @Override
        public void add(Causal<S> piece) {
            if (!piece.store().isEmpty() && !clockSizes.add(piece.context().size())) {
                mayRepeat();
            }
            store = store.join(piece.store().addition(), new JoinScope(DotCover.NONE, DotCover.NONE, owner));
            if (dots != null) {
                piece.store().forEachDot((DotConsumer.OfRuns) this::count);
            }
        }

        /* Only a set adopts the content with its fingerprint, so the runs of a text are not hashed. */
        private void count(ReplicaId origin, long low, long high) {
            dots = dots == null || low < high ? null : dots.plus(Fingerprint.of(secret, object, origin, low));
        }

        @Override
        void mayRepeat() {
            dots = null;
        }

        /* the object has the type of this assembly */
        @SuppressWarnings("unchecked")
        @Override
        public boolean begin(ObjectEntry<?, Causal<S>, ?> entry) {
            return entry.crdt() instanceof CausalCrdt<?, ?> crdt && ((CausalCrdt<S, ?>) crdt).begin(store, owner);
        }

        @Override
        @Nullable
        public Fingerprint dots() {
            return dots;
        }

        @Override
        public Causal<S> whole(VersionVector clock) {
            return new Causal<>(store, CausalContext.of(clock));
        }

        @Override
        Iterator<Message.Row> pieces(
                String name,
                CrdtType<?, Causal<S>, ?> sameType,
                VersionVector clock,
                CausalContext leftOut,
                Codec codec,
                BatchLimits batchLimits) {
            owner = new DotStore.Owner(); // the store that is handed out must not change any more
            Slices<S> slices = new Slices<>(type.storeFormat(), store, clock, codec, batchLimits, null);
            return LargeRow.pieces(name, type, clock, leftOut, slices, codec);
        }
    }

    /** A join copies, so only parts made of about equally many pieces are joined. */
    private static final class OfDeltas<D extends Delta<D>> extends Assembly<D> {

        private record Joined<D>(int pieces, D content) {}

        private final D bottom;
        private final Deque<Joined<D>> joined = new ArrayDeque<>();

        OfDeltas(CrdtType<?, D, ?> type) {
            bottom = type.bottom();
        }

        @Override
        public void add(D piece) {
            Joined<D> last = new Joined<>(1, piece);
            while (!joined.isEmpty() && joined.getLast().pieces <= last.pieces) {
                Joined<D> before = joined.removeLast();
                last = new Joined<>(before.pieces + last.pieces, before.content.join(last.content));
            }
            joined.addLast(last);
        }

        @Override
        public D whole(VersionVector clock) {
            D whole = bottom;
            while (!joined.isEmpty()) {
                whole = joined.removeLast().content.join(whole);
            }
            return whole;
        }

        @Override
        Iterator<Message.Row> pieces(
                String name,
                CrdtType<?, D, ?> type,
                VersionVector clock,
                CausalContext leftOut,
                Codec codec,
                BatchLimits batchLimits) {
            D present = whole(clock);
            add(present);
            return LargeRow.pieces(
                    name, type, clock, leftOut, new DeltaSplitter<>(type, present, codec, batchLimits, null));
        }
    }
}
