// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DotlessEntry;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.Unseen;
import org.jspecify.annotations.Nullable;

/** Divides a snapshot of an object whose row is too large for a message. Creating the pieces needs no lock. */
public final class LargeRow {

    /* dots that are left out are listed as runs */
    private static final int RUNS_PER_PIECE = 1 << 13;

    private LargeRow() {}

    /**
     * Returns the pieces of a snapshot of the row for a peer. The caller holds the replica's lock; the pieces are created without it.
     *
     * @param lost receives the failure for each entry that cannot be encoded, which is then left out; null to throw instead
     */
    public static Iterator<Message.Row> of(
            ObjectEntry<?, ?, ?> entry, VersionVector peerSaw, Codec codec, @Nullable Consumer<Exception> lost) {
        if (entry instanceof DottedEntry<?, ?, ?> dotted) {
            return ofDots(dotted, peerSaw, codec, lost);
        } else if (entry instanceof DotlessEntry<?, ?, ?> dotless) {
            return ofState(dotless, peerSaw, codec, lost);
        }
        throw entry.whyUnreadable().orElseThrow();
    }

    /** Returns the pieces of a local update, for peers that have all earlier events. */
    static <T extends Crdt<D, C>, D extends Delta<D>, C> Iterator<Message.Row> ofUpdate(
            ObjectEntry<T, D, C> entry, D delta, VersionVector before, Codec codec) {
        /* without left-out events it would replace the kept messages of an unreadable object */
        return entry instanceof DotlessEntry<T, D, C> dotless
                ? ofDelta(dotless, new Unseen<>(delta, dotless.seenOf(before)), codec, null)
                : of(entry, before, codec, null);
    }

    private static <S extends DotStore<S>> Iterator<Message.Row> ofDots(
            DottedEntry<?, S, ?> entry, VersionVector peerSaw, Codec codec, @Nullable Consumer<Exception> lost) {
        Supplier<Unseen<S>> snapshot = entry.unseenBy(peerSaw);
        VersionVector clock = entry.clock().vector();
        CausalType<?, S, ?> type = entry.causalType();
        return later(() -> {
            Unseen<S> unseen = snapshot.get();
            Slices<S> slices =
                    new Slices<>(type.storeFormat(), unseen.content(), clock, codec, entry.batchLimits(), lost);
            return pieces(entry.name(), type, clock, unseen.leftOut(), slices, codec);
        });
    }

    private static <D extends Delta<D>> Iterator<Message.Row> ofState(
            DotlessEntry<?, D, ?> entry, VersionVector peerSaw, Codec codec, @Nullable Consumer<Exception> lost) {
        return ofDelta(entry, entry.unseenBy(peerSaw), codec, lost);
    }

    private static <D extends Delta<D>> Iterator<Message.Row> ofDelta(
            DotlessEntry<?, D, ?> entry, Unseen<D> unseen, Codec codec, @Nullable Consumer<Exception> lost) {
        DeltaSplitter<D> halves = new DeltaSplitter<>(entry.type(), unseen.content(), codec, entry.batchLimits(), lost);
        return pieces(entry.name(), entry.type(), entry.clock().vector(), unseen.leftOut(), halves);
    }

    /** Returns an iterator that does no work until the first row is requested. */
    private static Iterator<Message.Row> later(Supplier<Iterator<Message.Row>> rows) {
        return new Iterator<>() {
            private @Nullable Iterator<Message.Row> begun;

            @Override
            public boolean hasNext() {
                return begun == null || begun.hasNext();
            }

            @Override
            public Message.Row next() {
                Iterator<Message.Row> present = begun;
                if (present == null) {
                    present = rows.get();
                    begun = present;
                }
                return present.next();
            }
        };
    }

    /** Concatenates two iterators of rows. */
    static Iterator<Message.Row> both(Iterator<Message.Row> first, Iterator<Message.Row> second) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return first.hasNext() || second.hasNext();
            }

            @Override
            public Message.Row next() {
                return first.hasNext() ? first.next() : second.next();
            }
        };
    }

    /** Returns the pieces of a row: first the dots that it leaves out, then its content. */
    static <S extends DotStore<S>> Iterator<Message.Row> pieces(
            String name,
            CausalType<?, S, ?> type,
            VersionVector clock,
            CausalContext leftOut,
            Slices<S> slices,
            Codec codec) {
        Deque<CausalContext> lists = new ArrayDeque<>(divided(leftOut));
        byte[] nothing = codec.plain().encode(type.storeFormat(), type.bottomStore());
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return slices.hasNext();
            }

            @Override
            public Message.Row next() {
                if (!lists.isEmpty()) {
                    return new Message.Row(name, type.name(), clock, lists.remove(), nothing);
                }
                Slices.Slice slice = slices.next();
                return new Message.Row(name, type.name(), slice.clock(), CausalContext.empty(), slice.content());
            }
        };
    }

    private static List<CausalContext> divided(CausalContext dots) {
        Deque<CausalContext.Builder> parts = new ArrayDeque<>();
        int[] runs = {0};
        dots.forEachInterval((origin, low, high) -> {
            if (runs[0]++ % RUNS_PER_PIECE == 0) {
                parts.add(new CausalContext.Builder());
            }
            parts.getLast().add(origin, low, high);
        });
        return parts.stream().map(CausalContext.Builder::build).toList();
    }

    /** Returns the pieces of a row without dots. */
    static <D extends Delta<D>> Iterator<Message.Row> pieces(
            String name, CrdtType<?, D, ?> type, VersionVector clock, CausalContext leftOut, DeltaSplitter<D> halves) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return halves.hasNext();
            }

            @Override
            public Message.Row next() {
                byte[] content = halves.next();
                return halves.hasNext()
                        ? new Message.Row(name, type.name(), VersionVector.empty(), CausalContext.empty(), content)
                        : new Message.Row(name, type.name(), clock, leftOut, content);
            }
        };
    }
}
