// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
import org.crdt4j.replica.protocol.LargePart;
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

    /* so many changes of the application leave a large object to threads that bring messages of peers */
    private static final int PATIENCE = 200;

    private final ReplicaState state;
    private final Codec codec;
    private final ByteArrayOutputStream portion = new ByteArrayOutputStream();
    private final Deque<Iterator<? extends Message>> pieces;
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
        this.pieces = new ArrayDeque<>(state.assemblies().pieces(codec));
        put(HEAD, codec.encode(Recovery.HEAD, new Recovery.Head(state.id(), state.mark())));
    }

    private void put(byte kind, byte[] part) {
        put(kind, part, portion);
    }

    private static void put(byte kind, byte[] part, ByteArrayOutputStream out) {
        out.write(kind);
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        out.writeBytes(part);
    }

    private void put(UnreadableEntry entry) {
        for (Message message : entry.messages().all()) {
            byte[] bytes = codec.plain().encode(MessageFormat.INSTANCE, message);
            UnreadableObjects.Kept kept = new UnreadableObjects.Kept(
                    entry.name(), entry.type().name(), entry.clock().vector(), bytes);
            put(KEPT, codec.encode(Recovery.KEPT, kept));
        }
    }

    /** Takes a record that was kept meanwhile. */
    void add(byte[] record) {
        put(RECORD, record);
    }

    /** The next portion: what was put aside, and some objects; at least twice as much of them, or what comes meanwhile could be more than is done. */
    byte[] next() {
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

    private void beginPieces(Iterator<? extends Message> row, long wantedBytes) {
        if (!row.hasNext()) {
            pieces.remove();
            return;
        }
        large = new LargePart(
                PATIENCE,
                () -> {
                    ByteArrayOutputStream made = new ByteArrayOutputStream();
                    while (row.hasNext() && made.size() < wantedBytes) {
                        put(MESSAGE, codec.encode(MessageFormat.INSTANCE, row.next()), made);
                    }
                    return made.toByteArray();
                },
                made -> portion.writeBytes(made.get()));
    }

    private void put(ObjectEntry<?, ?, ?> entry) {
        if (entry.isTooLarge(VersionVector.empty()) && entry.floor().isEmpty()) {
            Supplier<Message.Row> row = entry.frozenRow(codec);
            large = new LargePart(
                    PATIENCE, () -> codec.encode(Recovery.ROW, row.get()), made -> putWholeOrInPieces(entry, made));
            return;
        }
        try {
            Message.Row row = entry.row(VersionVector.empty(), codec);
            if (entry.floor().isEmpty()) {
                put(OBJECT, codec.encode(Recovery.ROW, row));
                objects++;
            } else {
                Message message =
                        KeptMessages.rows(KeptMessages.NO_ANSWER, row.above(entry.floor()), VersionVector.empty());
                put(MESSAGE, codec.encode(MessageFormat.INSTANCE, message));
            }
        } catch (RuntimeException tooLargeOrWorse) {
            putInPieces(entry);
        }
    }

    private void putWholeOrInPieces(ObjectEntry<?, ?, ?> entry, Supplier<byte[]> made) {
        byte[] row;
        try {
            row = made.get();
        } catch (RuntimeException tooLargeOrWorse) {
            putInPieces(entry);
            return;
        }
        put(OBJECT, row);
        objects++;
    }

    /** Does what needs no lock of the replica; {@link #next} goes on when it is done. */
    void work(boolean isPatient) {
        LargePart awaited = large;
        if (awaited != null) {
            awaited.make(isPatient);
        }
    }

    /** The same; returns when {@link #next} can go on. */
    void workAll() {
        LargePart awaited = large;
        if (awaited != null) {
            awaited.await();
        }
    }

    /* all that can be encoded is kept */
    private void putInPieces(ObjectEntry<?, ?, ?> entry) {
        Iterator<Message.Row> rows = entry.pieces(
                VersionVector.empty(),
                codec,
                failure -> failures.add(() -> state.withheld().add(entry, failure)));
        pieces.add(new PieceStream(entry, state.nextAnswer(), VersionVector.empty(), entry.floor(), rows, () -> null));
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
        put(
                END,
                codec.encode(
                        Recovery.END,
                        new Recovery.End(
                                objects, state.floor(), state.received().emptiedBy(), events)));
        complete = true;
    }

    private byte[] taken() {
        byte[] taken = portion.toByteArray();
        portion.reset();
        bytes += taken.length;
        return taken;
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
