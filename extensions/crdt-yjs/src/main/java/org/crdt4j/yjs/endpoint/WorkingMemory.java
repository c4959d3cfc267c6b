// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.memory.Share;
import org.crdt4j.yjs.UpdateSize;

/** The heap that the updates share which are being decoded and applied. No update waits for it, since a listener may block another one. Thread-safe. */
final class WorkingMemory {

    /** An update that takes no more than this is never refused for the sake of others. The number of threads limits their sum. */
    static final int FREE_BYTES = 128 << 10;

    private final Share share;

    WorkingMemory(long limit) {
        share = HeapBudget.newEditorUpdates(limit);
    }

    /** Returns whether an update fits while there is no other. */
    boolean canHold(UpdateSize size) {
        return bytesOf(size) <= share.capacity();
    }

    /** Takes the memory for an update, or returns false if there is not enough now. */
    boolean take(UpdateSize size) {
        return share.tryTake(bytesOf(size));
    }

    void release(UpdateSize size) {
        share.release(bytesOf(size));
    }

    /**
     * Lends the memory of an update that is not decoded yet to a copy of its document, and takes what the copy needs beyond it.
     *
     * @return the result of the trial, or empty if there is not enough memory now
     */
    <T> Optional<T> withCopy(UpdateSize taken, long copyBytes, Supplier<T> trial) {
        long more = Math.max(0, Math.min(copyBytes, share.capacity()) - bytesOf(taken));
        if (!share.tryTake(more)) {
            return Optional.empty();
        }
        try {
            return Optional.of(trial.get());
        } finally {
            share.release(more);
        }
    }

    private static long bytesOf(UpdateSize size) {
        return size.whileApplied() <= FREE_BYTES ? 0 : size.whileApplied();
    }
}
