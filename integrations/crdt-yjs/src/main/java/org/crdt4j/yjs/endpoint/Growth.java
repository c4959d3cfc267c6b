// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import org.crdt4j.error.LimitExceededException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.wire.ByteInput;

/** Limits how much browsers add to a document. Thread-safe. */
final class Growth {

    /* Each client stays in the state vector, which every browser receives when it connects. */
    private static final int MAX_WRITERS = 1_000;

    /* Measuring encodes the document, so it is repeated only when the limit may be exceeded by this fraction. */
    private static final int TOLERANCE = 16;

    private final ReplicatedYDocument document;
    private final int limit;

    /* guarded by this: the bytes that are accepted before the next measurement */
    private long allowance;

    Growth(ReplicatedYDocument document, int limit) {
        this.document = document;
        this.limit = limit;
    }

    /** Refuses an update that adds to a full document. One that only deletes is always accepted, so that users can make room. */
    void check(byte[] update) {
        int writers = new ByteInput(update).size();
        if (writers > MAX_WRITERS) {
            throw new LimitExceededException("an update has edits of more than " + MAX_WRITERS + " clients");
        }
        if (take(update.length) || writers == 0) {
            return;
        }
        long room = limit - (long) document.read(present -> present.encode().length) - update.length;
        if (room < 0) {
            throw new LimitExceededException("the document would have more than " + limit + " bytes");
        }
        synchronized (this) {
            allowance = room + limit / TOLERANCE;
        }
    }

    private synchronized boolean take(int bytes) {
        allowance -= bytes;
        return allowance >= 0;
    }
}
