// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.UpdateSize;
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

    private record Measurement(int encoded, long heap) {}

    private final ReplicatedYDocument document;
    private final YLimits limits;
    private final BooleanSupplier hasMemory;

    /* the bytes that are accepted before the next measurement */
    private final AtomicLong allowance = new AtomicLong();

    /* An upper bound: the last measurement, and what the updates since can have added. There is none at first. */
    private final AtomicLong heap = new AtomicLong(Long.MAX_VALUE / 2);

    private final AtomicLong heapWithoutMemory = new AtomicLong();

    Growth(ReplicatedYDocument document, YLimits limits, BooleanSupplier hasMemory) {
        this.document = document;
        this.limits = limits;
        this.hasMemory = hasMemory;
    }

    static boolean onlyDeletes(byte[] update) {
        return new ByteInput(update).size() == 0;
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
     * Returns what the document lacks for an update, or null if it has room. A full document still takes deletions, so that users can make
     * room. The caller has taken the {@link WorkingMemory}, since this may decode the update.
     */
    @Nullable
    Shortage judge(byte[] update, UpdateSize size) {
        int writers = new ByteInput(update).size();
        if (writers > MAX_WRITERS && isNews(update)) {
            throw new LimitExceededException("an update has edits of more than " + MAX_WRITERS + " clients");
        }
        if (size.growth() == 0) {
            return null;
        } else if (!hasMemory.getAsBoolean()) {
            boolean isAdmitted = writers > 0 ? !isNews(update) : admitsWithoutMemory(sizeInTheDocument(update));
            return isAdmitted ? null : Shortage.SHARED_MEMORY;
        }
        heapWithoutMemory.set(0);
        long fillable = limits.fillableHeapBytes();
        boolean fitsEncoded = allowance.addAndGet(-update.length) >= 0 || writers == 0;
        boolean fitsHeap = fits(heap.getAndAdd(size.growth()), size, fillable + fillable / TOLERANCE);
        return fitsEncoded && fitsHeap ? null : shortageWhenMeasured(update, writers > 0);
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

    private @Nullable Shortage shortageWhenMeasured(byte[] update, boolean inserts) {
        UpdateSize size = sizeInTheDocument(update);
        if (size.growth() == 0 || !isNews(update)) {
            return null;
        }
        Measurement before = document.read(present -> {
            byte[] encoded = present.encode();
            return new Measurement(encoded.length, UpdateSize.ofDocument(present, encoded));
        });
        Shortage shortage = null;
        if (!fits(before.heap, size, limits.fillableHeapBytes())) {
            shortage = Shortage.HEAP_BYTES;
        } else if (inserts && !fitsEncoded(before.encoded, update)) {
            shortage = Shortage.DOCUMENT_BYTES;
        }
        heap.set(before.heap + (shortage == null ? size.growth() : 0));
        return shortage;
    }

    private boolean fitsEncoded(int before, byte[] update) {
        int limit = limits.documentBytes();
        long after = (long) before + update.length;
        if (after > limit && update.length > limit / TOLERANCE) { // a page with a local copy sends all of it
            after = (long) before + document.read(present -> present.unknownBytes(update));
        }
        if (after > limit) {
            return false;
        }
        allowance.set(limit - after + limit / TOLERANCE);
        return true;
    }
}
