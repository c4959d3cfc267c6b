// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/** Limits how much browsers add to a document: to its encoded size, and to its heap. Thread-safe. */
final class Growth {

    /* Each client stays in the state vector, and the time to order their edits can grow with the square of their number. */
    private static final int MAX_WRITERS = 20_000;

    /* Measuring encodes the document, so it is repeated only when a limit may be exceeded by this fraction. */
    private static final int TOLERANCE = 16;

    /* While the memory of all documents is used up, deletions may add this much by splitting items. That is enough for 1,500 keystrokes. */
    private static final int HEAP_FOR_MAKING_ROOM = 256 << 10;

    private record Measurement(int encoded, long heap) {

        static final Measurement EMPTY = new Measurement(0, 0);

        static Measurement of(YDocument document) {
            byte[] encoded = document.encode();
            return new Measurement(encoded.length, UpdateSize.ofDocument(document, encoded));
        }
    }

    /**
     * Whether there is room for an update.
     *
     * @param shortage what the document lacks; null if the update is taken
     * @param deletionsFirst the deletions of the update, if only they make room for the rest of it
     */
    @SuppressWarnings("ArrayRecordComponent") // verdicts are not compared
    record Verdict(@Nullable Shortage shortage, byte @Nullable [] deletionsFirst) {

        static final Verdict FITS = new Verdict(null, null);

        static Verdict refused(Shortage shortage) {
            return new Verdict(shortage, null);
        }
    }

    private final ReplicatedYDocument document;
    private final YLimits limits;
    private final WorkingMemory memory;
    private final BooleanSupplier hasMemory;

    /* the bytes that are accepted before the next measurement */
    private final AtomicLong allowance = new AtomicLong();

    /* An upper bound: the last measurement, and what the updates since can have added. There is none at first. */
    private final AtomicLong heap = new AtomicLong(Long.MAX_VALUE / 2);

    private final AtomicLong heapWithoutMemory = new AtomicLong();

    Growth(ReplicatedYDocument document, YLimits limits, WorkingMemory memory, BooleanSupplier hasMemory) {
        this.document = document;
        this.limits = limits;
        this.memory = memory;
        this.hasMemory = hasMemory;
    }

    /** Returns the size of an update. Only a large one is compared with the document, which takes its lock. */
    UpdateSize sizeOf(byte[] update) {
        UpdateSize size = UpdateSize.of(update);
        return size.whileApplied() <= WorkingMemory.FREE_BYTES ? size : sizeInTheDocument(update);
    }

    private UpdateSize sizeInTheDocument(byte[] update) {
        return document.read(present -> UpdateSize.of(update, present));
    }

    /**
     * Decides whether the document takes an update, which it does whole or not at all. A full document still takes one that only deletes, or
     * whose deletions make room for its insertions. The caller has taken the {@link WorkingMemory}, since this may decode the update.
     */
    Verdict judge(byte[] update, UpdateSize size) {
        int writers = new ByteInput(update).size();
        if (writers > MAX_WRITERS && isNews(update)) {
            throw new LimitExceededException("an update has edits of more than " + MAX_WRITERS + " clients");
        }
        if (size.growth() == 0) {
            return Verdict.FITS;
        } else if (!hasMemory.getAsBoolean()) {
            boolean isAdmitted = writers > 0 ? !isNews(update) : admitsWithoutMemory(sizeInTheDocument(update));
            return isAdmitted ? Verdict.FITS : Verdict.refused(Shortage.SHARED_MEMORY);
        }
        heapWithoutMemory.set(0);
        long fillable = limits.fillableHeapBytes();
        boolean fitsEncoded = allowance.addAndGet(-update.length) >= 0 || writers == 0;
        boolean fitsHeap = fits(heap.getAndAdd(size.growth()), size, fillable + fillable / TOLERANCE);
        return fitsEncoded && fitsHeap ? Verdict.FITS : judgeWhenMeasured(update, size, writers > 0);
    }

    private boolean isNews(byte[] update) {
        return document.read(present -> present.isNews(update));
    }

    private boolean admitsWithoutMemory(UpdateSize size) {
        long more = size.growth();
        long before = heapWithoutMemory.getAndUpdate(sum -> sum + more <= HEAP_FOR_MAKING_ROOM ? sum + more : sum);
        heap.addAndGet(more);
        return before + more <= HEAP_FOR_MAKING_ROOM;
    }

    /* A quarter of the limit stays free, because a snapshot needs a second copy of the document. */
    private boolean fits(long before, UpdateSize size, long fillable) {
        long limit = limits.heapBytes();
        return before + size.whileApplied() <= limit
                && before + size.growth() <= limit - limit / 4
                && (size.inserted() == 0 || before <= fillable);
    }

    private Verdict judgeWhenMeasured(byte[] update, UpdateSize taken, boolean inserts) {
        UpdateSize size = sizeInTheDocument(update);
        if (size.growth() == 0 || !isNews(update)) {
            return Verdict.FITS;
        }
        Measurement before = document.read(Measurement::of);
        long added = inserts ? encodedGrowth(before, update) : 0;
        Shortage inAnyDocument = shortage(Measurement.EMPTY, size, added);
        Shortage shortage = shortage(before, size, added);
        if (shortage == null) {
            accept(before, size, added);
            return Verdict.FITS;
        }
        heap.set(before.heap);
        if (inAnyDocument != null) {
            return Verdict.refused(
                    inAnyDocument == Shortage.HEAP_BYTES
                            ? Shortage.EDIT_ABOVE_HEAP_BYTES
                            : Shortage.EDIT_ABOVE_DOCUMENT_BYTES);
        }
        byte[] deletions = UpdateSize.deletionsOf(update);
        UpdateSize ofDeletions = sizeInTheDocument(deletions);
        if (!inserts || shortage(before, ofDeletions, 0) != null || !isNews(deletions)) {
            return Verdict.refused(shortage);
        }
        Optional<Measurement> after =
                memory.withCopy(taken, before.heap + ofDeletions.whileApplied(), () -> measureAfter(deletions));
        if (after.isEmpty() || shortage(after.get(), size, added) != null) {
            return Verdict.refused(after.isEmpty() ? Shortage.SHARED_MEMORY : shortage);
        }
        accept(after.get(), size, added);
        return new Verdict(null, deletions);
    }

    /* What a deletion frees depends on how items merge, and on whether the document keeps deleted content. So it is tried on a copy. */
    private Measurement measureAfter(byte[] deletions) {
        YDocument copy = new YDocument();
        copy.apply(document.read(YDocument::encode));
        copy.apply(deletions);
        return Measurement.of(copy);
    }

    /* A page with a local copy sends all of it, so only the unknown part of a large update counts. */
    private long encodedGrowth(Measurement before, byte[] update) {
        int limit = limits.documentBytes();
        boolean mayRepeat = (long) before.encoded + update.length > limit && update.length > limit / TOLERANCE;
        return mayRepeat ? document.read(present -> present.unknownBytes(update)) : update.length;
    }

    private @Nullable Shortage shortage(Measurement before, UpdateSize size, long added) {
        if (!fits(before.heap, size, limits.fillableHeapBytes())) {
            return Shortage.HEAP_BYTES;
        }
        return added > 0 && before.encoded + added > limits.documentBytes() ? Shortage.DOCUMENT_BYTES : null;
    }

    private void accept(Measurement before, UpdateSize size, long added) {
        int limit = limits.documentBytes();
        heap.set(before.heap + size.growth());
        if (added > 0) {
            allowance.set(limit - before.encoded - added + limit / TOLERANCE);
        }
    }
}
