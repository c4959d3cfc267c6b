// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.yjs.UpdateSize;

/** The heap that the updates share which are being decoded and applied. Nobody waits for it, since a listener may block an update. Thread-safe. */
final class WorkingMemory {

    /** An update that takes no more than this is never refused for the sake of others. The number of threads limits their sum. */
    static final int FREE_BYTES = 128 << 10;

    private final long limit;
    private final AtomicLong taken = new AtomicLong();

    WorkingMemory(long limit) {
        this.limit = limit;
    }

    /** Returns whether an update fits while there is no other. */
    boolean canHold(UpdateSize size) {
        return shareOf(size) <= limit;
    }

    /** Takes the memory for an update, or returns false if there is not enough now. */
    boolean take(UpdateSize size) {
        long bytes = shareOf(size);
        return bytes == 0 || bytes <= limit - taken.getAndUpdate(sum -> bytes <= limit - sum ? sum + bytes : sum);
    }

    void release(UpdateSize size) {
        long bytes = shareOf(size);
        if (bytes > 0) {
            taken.addAndGet(-bytes);
        }
    }

    private static long shareOf(UpdateSize size) {
        return size.whileApplied() <= FREE_BYTES ? 0 : size.whileApplied();
    }
}
