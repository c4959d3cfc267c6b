// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.wire.ByteInput;

/** Limits how much browsers add to a document. Thread-safe. */
final class Growth {

    /* Each client stays in the state vector, and the time to order their edits can grow with the square of their number. */
    private static final int MAX_WRITERS = 20_000;

    /* Measuring encodes the document, so it is repeated only when the limit may be exceeded by this fraction. */
    private static final int TOLERANCE = 16;

    private final ReplicatedYDocument document;
    private final int limit;
    private final BooleanSupplier hasMemory;

    /* the bytes that are accepted before the next measurement */
    private final AtomicLong allowance = new AtomicLong();

    Growth(ReplicatedYDocument document, int limit, BooleanSupplier hasMemory) {
        this.document = document;
        this.limit = limit;
        this.hasMemory = hasMemory;
    }

    static boolean onlyDeletes(byte[] update) {
        return new ByteInput(update).size() == 0;
    }

    /** Returns whether the document has room for an update. One that only deletes is always accepted, so that users can make room. */
    boolean admits(byte[] update) {
        int writers = new ByteInput(update).size();
        if (writers > MAX_WRITERS && document.read(present -> present.isNews(update))) {
            throw new LimitExceededException("an update has edits of more than " + MAX_WRITERS + " clients");
        }
        if (writers > 0 && !hasMemory.getAsBoolean()) {
            return !document.read(present -> present.isNews(update));
        }
        if (allowance.addAndGet(-update.length) >= 0
                || writers == 0
                || !document.read(present -> present.isNews(update))) {
            return true;
        }
        byte[] present = document.read(YDocument::encode);
        long after = (long) present.length + update.length;
        if (after > limit && update.length > limit / TOLERANCE) { // a page with a local copy sends all of it
            after = (long) present.length + document.read(same -> same.unknownBytes(update));
        }
        if (after > limit) {
            return false;
        }
        allowance.set(limit - after + limit / TOLERANCE);
        return true;
    }
}
