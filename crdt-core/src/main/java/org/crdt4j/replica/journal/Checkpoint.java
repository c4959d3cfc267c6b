// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.message.AtomicEvents;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.objects.KeptMessages;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.UnreadableEntry;
import org.crdt4j.replica.protocol.PieceStream;
import org.crdt4j.replica.protocol.UnreadableObjects;
import org.jspecify.annotations.Nullable;

/** A snapshot in the making: a portion of the objects at a time, while the replica goes on. {@link Recovery} reads it. */
public final class Checkpoint {

    /* What lies in a snapshot: the head, which says how things were when it began; each object as it was when its turn came; between
     * them the records that were kept meanwhile; and the end. Whoever reads it takes the objects first and then the records. Some of these are
     * in the objects already. That does no harm: a record is a message, and messages may come late and twice.
     *
     * An object that is too large for one part is in several pieces. A row that was coming in pieces when the
     * snapshot was begun is there as far as it had come, so that the pieces in the records can complete it.
     *
     * Two things are taken at the end. The floor: an object that was dropped before its turn came is in no part, so its events must count as
     * those that have left the index. And what objects were emptied by: they are empty already when the record of it is read. */

    static final byte HEAD = 1;
    static final byte OBJECT = 2;
    static final byte RECORD = 3;
    static final byte END = 4;

    /* a message that is read like a record, but before the objects: a piece of one, or one that a row alone does not describe */
    static final byte MESSAGE = 6;

    /* one message about an object that cannot be read */
    static final byte KEPT = 7;

    /* a kind and a length before each part */
    static final int PART_HEADER_BYTES = 1 + Integer.BYTES;

    /* messages of a large object, and how each is written */
    private record Pieces(Iterator<? extends Message> messages, BiConsumer<Message, PendingParts> writer) {}

    private final ReplicaState state;
    private final Codec codec;
    private final Codec partCodec;
    private final PendingParts portion = new PendingParts();
    private final Deque<Pieces> pieces = new ArrayDeque<>();
    private final Queue<Runnable> failures = new ConcurrentLinkedQueue<>();
    private volatile @Nullable LargePart large;
    private String next = "";
    private int objects;
    private boolean complete;
    private boolean lacksValues;
    private long bytes;

    Checkpoint(ReplicaState state) {
        this.state = state;
        this.codec = state.codec();
        this.partCodec = state.batchLimits().partCodec(codec);
        state.assemblies().pieces(codec).forEach(this::addPieces);
        portion.put(HEAD, codec.encode(Recovery.HEAD, new Recovery.Head(state.id(), state.mark())));
    }

    private void put(UnreadableEntry entry) {
        List<Message> messages = entry.messages().stored();
        VersionVector clock = entry.clock().vector();
        BiConsumer<Message, PendingParts> writer = (message, out) -> {
            byte[] bytes = codec.plain().encode(MessageFormat.INSTANCE, message);
            out.put(
                    KEPT,
                    codec.encode(
                            Recovery.KEPT,
                            new UnreadableObjects.Kept(
                                    entry.name(), entry.type().name(), clock, bytes)));
        };
        if (entry.messages().hasPieces()) {
            pieces.add(new Pieces(messages.iterator(), writer));
        } else {
            messages.forEach(message -> writer.accept(message, portion));
        }
    }

    private void addPieces(Iterator<? extends Message> row) {
        pieces.add(new Pieces(row, (piece, out) -> out.put(MESSAGE, codec.encode(MessageFormat.INSTANCE, piece))));
    }

    /** Takes a record that was kept meanwhile. */
    void add(byte[] record) {
        portion.putCopy(RECORD, record);
    }

    /** The next portion: what was put aside, and some objects; at least twice as much of them, or what comes meanwhile could be more than is done. */
    List<byte[]> next() {
        long full = portion.size() + Math.max(state.batchLimits().rowBytes(), 2L * portion.size());
        Iterator<ObjectEntry<?, ?, ?>> entries =
                state.objects().between(next, "").iterator();
        while (large != null || !pieces.isEmpty() || entries.hasNext()) {
            LargePart awaited = large;
            if (portion.size() >= full || (awaited != null && !awaited.isDone())) {
                return taken();
            }
            if (awaited != null) {
                large = null;
                awaited.take();
                noteFailures();
            } else if (!pieces.isEmpty()) {
                beginPieces(pieces.getFirst(), full - portion.size());
            } else {
                ObjectEntry<?, ?, ?> entry = entries.next();
                next = entry.name() + '\u0000';
                if (entry instanceof UnreadableEntry unreadable) {
                    put(unreadable);
                } else {
                    put(entry);
                }
            }
        }
        putEnd();
        return taken();
    }

    private void beginPieces(Pieces row, long wantedBytes) {
        if (!row.messages.hasNext()) {
            pieces.remove();
            return;
        }
        Supplier<PendingParts> encoder = () -> {
            PendingParts made = new PendingParts();
            while (row.messages.hasNext() && made.size() < wantedBytes) {
                row.writer.accept(row.messages.next(), made);
            }
            return made;
        };
        large = new LargePart(encoder, made -> portion.putAll(made.get()));
    }

    /* What fits into a message is kept as one row, which the first release reads. Only a short row is encoded under the lock. */
    private void put(ObjectEntry<?, ?, ?> entry) {
        VersionVector floor = entry.floor();
        if (entry.isTooLarge(VersionVector.empty()) || !putShort(entry)) {
            Supplier<Message.Row> row = entry.frozenRow(codec);
            large = new LargePart(
                    () -> putRow(row.get(), floor, new PendingParts()), made -> putWholeOrInPieces(entry, floor, made));
        }
    }

    private boolean putShort(ObjectEntry<?, ?, ?> entry) {
        try {
            putRow(entry.row(VersionVector.empty(), partCodec), entry.floor(), portion);
        } catch (RuntimeException tooLargeOrWorse) {
            return false;
        }
        count(entry.floor());
        return true;
    }

    private PendingParts putRow(Message.Row row, VersionVector floor, PendingParts out) {
        if (floor.isEmpty()) {
            out.put(OBJECT, codec.encode(Recovery.ROW, row));
        } else {
            Message message = KeptMessages.rows(KeptMessages.NO_ANSWER, row.above(floor), VersionVector.empty());
            out.put(MESSAGE, codec.encode(MessageFormat.INSTANCE, message));
        }
        return out;
    }

    /* the end declares the parts of the kind OBJECT */
    private void count(VersionVector floor) {
        if (floor.isEmpty()) {
            objects++;
        }
    }

    private void putWholeOrInPieces(ObjectEntry<?, ?, ?> entry, VersionVector floor, Supplier<PendingParts> made) {
        try {
            portion.putAll(made.get());
            count(floor);
        } catch (RuntimeException tooLargeOrWorse) {
            putInPieces(entry);
        }
    }

    /** What {@link #next} waits for, and needs no lock of the replica; null if there is nothing. Thread-safe. */
    @Nullable
    LargePart awaited() {
        return large;
    }

    /* all that can be encoded is kept */
    private void putInPieces(ObjectEntry<?, ?, ?> entry) {
        Iterator<Message.Row> rows = entry.pieces(
                VersionVector.empty(),
                codec,
                failure -> failures.add(() -> state.withheld().add(entry, failure)));
        addPieces(new PieceStream(entry, state.nextAnswer(), VersionVector.empty(), entry.floor(), rows, () -> null));
    }

    /* of values that were left out, by a thread without the lock */
    private void noteFailures() {
        for (Runnable failure = failures.poll(); failure != null; failure = failures.poll()) {
            failure.run();
            lacksValues = true;
        }
    }

    private void putEnd() {
        List<AtomicEvents.Event> events = List.copyOf(state.atomicEvents().all());
        portion.put(
                END,
                codec.encode(
                        Recovery.END,
                        new Recovery.End(
                                objects, state.floor(), state.received().emptiedBy(), events)));
        complete = true;
    }

    private List<byte[]> taken() {
        bytes += portion.size();
        return portion.take();
    }

    ReplicaState state() {
        return state;
    }

    /** Whether something could not be encoded. The records have it, and without them it would count as removed. */
    boolean lacksValues() {
        return lacksValues;
    }

    /** Whether the last portion was taken. */
    boolean isComplete() {
        return complete;
    }

    long bytes() {
        return bytes;
    }
}
