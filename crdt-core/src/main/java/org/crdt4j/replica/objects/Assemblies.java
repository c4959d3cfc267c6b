// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/** The rows that come in pieces and are not complete yet, beside the objects that they are about. Guarded by the replica's lock. */
public final class Assemblies {

    /* Pieces change nothing until all of them are there, so it does not matter in which order they come, and if a transfer is cut off there is
     * nothing to take back. If two peers send one large object at a time, only the one goes on that is ahead, so that memory is taken once. The
     * answer of the other then stays incomplete, and what else it has is asked for again.
     *
     * A piece is kept by the storage as it comes, and the last one when the row is joined. So who replays them knows from the last piece that
     * the row was complete. A snapshot has the pieces of what is open when it begins. */

    private static final int MOST_OPEN = 16;
    private static final int MOST_PIECES = 1 << 20;
    private static final int MOST_FINISHED = 64;

    /* after so many pieces of another row about the same object, without any of its own, a row counts as cut off */
    private static final int MOST_SILENT = 64;

    /* up to here, in bytes, it does not matter if an object comes twice */
    private static final long LITTLE = 16 << 20;

    /** Joins a row that is complete. */
    public interface Join {
        <T extends Crdt<D, C>, D extends Delta<D>, C> boolean join(
                ObjectEntry<T, D, C> entry,
                Message.Row row,
                Assembly<D> content,
                HybridTimestamp latest,
                VersionVector header);

        /** The same for a row that cannot be read here. */
        boolean keep(ObjectEntry<?, ?, ?> entry, WholeRow row, VersionVector header, IncompatibleTypeException reason);
    }

    /**
     * A row in the making. Its content has a lock of its own, since uniting takes long when a large table grows: that can be done
     * before the replica's lock is taken.
     */
    public static final class Open<T extends Crdt<D, C>, D extends Delta<D>, C> {

        private final ObjectEntry<T, D, C> entry;
        private final BatchLimits batchLimits;
        private final Assembly<D> content;
        private final BitSet joined = new BitSet();
        private final MutableCausalContext leftOut = new MutableCausalContext();
        private VersionVector clock = VersionVector.empty();
        private HybridTimestamp latest = HybridTimestamp.ZERO;
        private Message.@Nullable Piece last;
        private int silent;
        private long bytes;

        /* the numbers of pieces that were united ahead of their turn, with the latest time in each */
        private final Map<Integer, HybridTimestamp> ahead = new HashMap<>();

        /* the contents of pieces that cannot be read here, and why */
        private final List<byte[]> undecoded = new ArrayList<>();
        private @Nullable IncompatibleTypeException unreadable;
        private boolean hasDecoded;

        private boolean closed;

        private Open(ObjectEntry<T, D, C> entry, BatchLimits batchLimits, long secret) {
            this.entry = entry;
            this.batchLimits = batchLimits;
            this.content = Assembly.of(entry.name(), entry.type(), secret);
        }

        /** Unites a piece with those before it, if that is not done. Needs no other lock. */
        public synchronized void unite(Message.Piece piece, Codec codec, HybridTimestamp notAfter) {
            if (!closed && !joined.get(piece.index()) && !ahead.containsKey(piece.index())) {
                ahead.put(piece.index(), unite(piece.row(), row -> entry.decode(row, codec, notAfter)));
                clock = clock.join(piece.row().clock()); // a snapshot may take the content before the piece is added
            }
        }

        private HybridTimestamp unite(Message.Row piece, Function<Message.Row, Decoded<D>> decoder) {
            Decoded<D> decoded;
            try {
                decoded = decoder.apply(piece);
            } catch (IncompatibleTypeException reason) {
                unreadable = reason;
                undecoded.add(piece.content());
                return HybridTimestamp.ZERO;
            }
            content.add(decoded.value());
            hasDecoded = true;
            return decoded.latestTimestamp();
        }

        /* false if it was there already */
        private synchronized boolean add(Message.Piece piece, Codec codec, HybridTimestamp notAfter) {
            silent = 0;
            if (joined.get(piece.index())) {
                return false;
            }
            HybridTimestamp latestInIt = ahead.remove(piece.index());
            if (latestInIt == null) {
                latestInIt = unite(
                        piece.row(),
                        row -> LateTimes.decode(entry, notAfter, accepted -> entry.decode(row, codec, accepted)));
            }
            note(piece.row(), latestInIt);
            joined.set(piece.index());
            last = piece.isLast() ? piece : last;
            return true;
        }

        /* a snapshot has other pieces than there were, with the same content in all */
        private synchronized void restore(Message.Piece piece, Codec codec) {
            content.mayRepeat();
            note(piece.row(), unite(piece.row(), row -> entry.decode(row, codec, HybridTimestamp.MAX)));
        }

        private void note(Message.Row row, HybridTimestamp latestInIt) {
            bytes += row.content().length;
            leftOut.addAll(row.leftOut());
            clock = clock.join(row.clock());
            latest = latestInIt.compareTo(latest) > 0 ? latestInIt : latest;
        }

        private boolean isComplete() {
            return last != null && joined.cardinality() == last.total();
        }

        /* the object may have come, gone, or changed since the first piece */
        private synchronized boolean joinTo(
                ObjectEntry<?, ?, ?> present, Message.Row closing, VersionVector header, Codec codec, Join join) {
            closed = true;
            Message.Row row = closing.listing(leftOut.snapshot());
            IncompatibleTypeException reason = present instanceof UnreadableEntry kept ? kept.refusal() : unreadable;
            if (reason == null) {
                return join.join(present.as(entry.type()), row, content, latest, header);
            }
            List<byte[]> contents = new ArrayList<>(undecoded);
            decodedPieces(CausalContext.empty(), codec).forEachRemaining(piece -> contents.add(piece.content()));
            return join.keep(present, WholeRow.of(row, contents), header, reason);
        }

        private Iterator<Message.Row> decodedPieces(CausalContext listed, Codec codec) {
            return hasDecoded
                    ? content.pieces(entry.name(), entry.type(), clock, listed, codec, batchLimits)
                    : Collections.emptyIterator();
        }

        /* what is left out is listed by the decoded pieces, or else by the first of the others */
        private synchronized Iterator<Message.Row> pieces(Codec codec) {
            List<Message.Row> asTheyCame = new ArrayList<>();
            for (byte[] piece : undecoded) {
                CausalContext listed = hasDecoded || !asTheyCame.isEmpty() ? CausalContext.empty() : leftOut.snapshot();
                asTheyCame.add(new Message.Row(entry.name(), entry.type().name(), clock, listed, piece));
            }
            return LargeRow.both(asTheyCame.iterator(), decodedPieces(leftOut.snapshot(), codec));
        }
    }

    private final BatchLimits batchLimits;
    private final long secret;
    private final Map<Message.AnswerId, Open<?, ?, ?>> open = new LinkedHashMap<>();
    private final Set<Message.AnswerId> finished = new LinkedHashSet<>();

    Assemblies(BatchLimits batchLimits, long secret) {
        this.batchLimits = batchLimits;
        this.secret = secret;
    }

    /** The row to which a piece belongs, if others of it have come. */
    public Optional<Open<?, ?, ?>> begun(Message.Piece piece) {
        return Optional.ofNullable(open.get(piece.whole()));
    }

    /**
     * Adds a piece.
     *
     * @param piece the piece
     * @param entry the object that it is about
     * @param codec for the content
     * @param notAfter the latest time that is accepted
     * @return false if it was there before, or is not wanted now
     */
    public boolean add(Message.Piece piece, ObjectEntry<?, ?, ?> entry, Codec codec, HybridTimestamp notAfter) {
        if (piece.index() >= MOST_PIECES) {
            throw new LimitExceededException("a row of more than " + MOST_PIECES + " pieces");
        }
        if (finished.contains(piece.whole())) {
            return false;
        }
        Open<?, ?, ?> row = open.get(piece.whole());
        if (!isWelcome(piece, row == null ? 0 : row.bytes)) {
            open.remove(piece.whole());
            return false;
        }
        return (row == null ? begin(piece, entry) : row).add(piece, codec, notAfter);
    }

    private Open<?, ?, ?> begin(Message.Piece piece, ObjectEntry<?, ?, ?> entry) {
        Open<?, ?, ?> row = new Open<>(entry, batchLimits, secret);
        open.put(piece.whole(), row);
        return row;
    }

    /* whether no other row about the same object is ahead, and goes on */
    private boolean isWelcome(Message.Piece piece, long bytes) {
        for (Map.Entry<Message.AnswerId, Open<?, ?, ?>> each : List.copyOf(open.entrySet())) {
            Open<?, ?, ?> other = each.getValue();
            if (other.entry.name().equals(piece.row().name()) && !each.getKey().equals(piece.whole())) {
                if (++other.silent > MOST_SILENT) {
                    open.remove(each.getKey());
                } else if (other.bytes > Math.max(LITTLE, bytes)) {
                    return false;
                }
            }
        }
        if (open.size() >= MOST_OPEN && !open.containsKey(piece.whole())) {
            open.remove(open.keySet().iterator().next());
        }
        return true;
    }

    /** Adds a piece that was kept. */
    public void restore(Message.Piece piece, ObjectEntry<?, ?, ?> entry, Codec codec) {
        Open<?, ?, ?> row = open.get(piece.whole());
        (row == null ? begin(piece, entry) : row).restore(piece, codec);
    }

    /** Whether all pieces of a row are there. */
    public boolean isComplete(Message.AnswerId whole) {
        Open<?, ?, ?> row = open.get(whole);
        return row != null && row.isComplete();
    }

    /**
     * Joins a row, of which nothing is kept here any more.
     *
     * @param last its last piece
     * @param entry the object now
     * @param header what the sender had seen
     * @param codec for the content
     * @param join joins it
     * @return whether it was joined
     */
    public boolean close(Message.Piece last, ObjectEntry<?, ?, ?> entry, VersionVector header, Codec codec, Join join) {
        Open<?, ?, ?> row = open.remove(last.whole());
        finished.add(last.whole());
        if (finished.size() > MOST_FINISHED) {
            finished.remove(finished.iterator().next());
        }
        return row != null && row.joinTo(entry, last.row(), header, codec, join);
    }

    /** The last piece of a row that is complete. */
    public Message.Piece last(Message.AnswerId whole) {
        return Objects.requireNonNull(Objects.requireNonNull(open.get(whole)).last);
    }

    /** Forgets all rows that are not complete. */
    public void clear() {
        open.clear();
    }

    /** The pieces that are there, as a snapshot has to have them; they can be made later. */
    public List<Iterator<Message.Piece>> pieces(Codec codec) {
        List<Iterator<Message.Piece>> pieces = new ArrayList<>();
        open.forEach((whole, row) -> {
            Iterator<Message.Row> rows = row.pieces(codec);
            int[] made = {0};
            pieces.add(new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return rows.hasNext();
                }

                @Override
                public Message.Piece next() {
                    return new Message.Piece(whole, made[0]++, VersionVector.empty(), rows.next());
                }
            });
        });
        return pieces;
    }
}
