// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.memory.UploadShares;
import org.jspecify.annotations.Nullable;

/** The heap of one upload, from before it is decoded until it is stored. The queue of its {@link Request} owns it. */
final class UploadTurn {

    /* the frame, its rows, the message for the log with its buffer, and the entry */
    private static final int ENCODED_COPIES = 5;

    /* the delta, the space, and the copy for a rule or a snapshot */
    private static final int DECODED_COPIES = 3;

    private final SpaceHost spaces;
    private final int bytes;
    private final long mostHeap;
    private long heap;
    private long taken;

    UploadTurn(SpaceHost spaces, int bytes) {
        this.spaces = spaces;
        this.bytes = bytes;
        mostHeap = spaces.settings().budget().largestUpload();
    }

    /** Returns the size above which an upload can never be taken, whatever it has. */
    static long mostBytes(SpaceHost spaces) {
        return spaces.settings().budget().largestUpload() / ENCODED_COPIES;
    }

    boolean isNeeded() {
        return !UploadShares.isSmall(bytes);
    }

    /** Runs a step in the queue of the request when the turn has come. */
    void await(Executor queue, Runnable step) {
        long part = spaces.uploads().partOf(bytes);
        spaces.uploads()
                .shareOf(bytes)
                .takeLater(
                        part,
                        () -> queue.execute(() -> {
                            taken = part;
                            step.run();
                        }));
    }

    /**
     * Makes room for a large upload, and returns the meter for its decoding. The encoded size does not tell whether it fits, since a byte
     * takes between 1 and 40 bytes when it is decoded.
     */
    @Nullable
    LongConsumer beginDecoding() {
        if (!UploadShares.isLarge(bytes)) {
            return null;
        }
        spaces.makeRoomForUpload(UploadShares.heapOf(bytes));
        add((long) ENCODED_COPIES * bytes);
        return decoded -> add(DECODED_COPIES * decoded);
    }

    private void add(long more) {
        heap += more;
        if (isTooLarge()) {
            throw new LimitExceededException(lackOfHeap(bytes));
        }
    }

    /** Says that an upload of some size can never fit. */
    String lackOfHeap(int uploadBytes) {
        return "a change of " + uploadBytes + " bytes needs more than the " + mostHeap
                + " bytes of heap that the server has for an upload: make smaller transactions, or give the server a larger heap";
    }

    /** Whether the upload was refused because it can never fit. */
    boolean isTooLarge() {
        return heap > mostHeap;
    }

    /** Lets the next upload begin, if this one has the turn. */
    void end() {
        spaces.uploads().shareOf(bytes).release(taken);
        taken = 0;
    }
}
