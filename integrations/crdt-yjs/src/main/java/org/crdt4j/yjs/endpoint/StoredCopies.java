// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.jspecify.annotations.Nullable;

/**
 * Lends copies of stored documents to code that may block. Large copies share half of the heap limit of a document, and wait while that is
 * used up. A single copy may have any size, and small ones never wait. Thread-safe.
 */
final class StoredCopies {

    private static final int UNIT_BYTES = 1 << 10;

    private final DocumentSource source;
    private final int allUnits;
    private final Semaphore units;

    StoredCopies(DocumentSource source, YLimits limits) {
        this.source = source;
        allUnits = (int) Math.max(1, Math.min(Integer.MAX_VALUE, limits.heapBytes() / 2 / UNIT_BYTES));
        units = new Semaphore(allUnits);
    }

    /** Runs code on a copy of a document, which is empty if the document does not exist. The code should not keep the copy. */
    <R> R read(String name, Function<? super YDocument, ? extends R> code) {
        return read(() -> source.stored(name), code);
    }

    /** Runs code on a copy of the update that a supplier has returned last. */
    <R> R read(Supplier<Optional<byte[]>> stored, Function<? super YDocument, ? extends R> code) {
        Share share = new Share();
        try {
            YDocument copy = share.copyIfItFits(stored);
            while (copy == null) {
                share.await();
                copy = share.copyIfItFits(stored);
            }
            return code.apply(copy);
        } finally {
            units.release(share.held);
        }
    }

    /* While it waits it holds neither units nor the update, so the document is read again afterwards. */
    private final class Share {
        int held;
        private int needed;

        @Nullable
        YDocument copyIfItFits(Supplier<Optional<byte[]>> stored) {
            Optional<byte[]> update = stored.get();
            long bytes = update.map(each -> UpdateSize.of(each).whileApplied()).orElse(0L);
            needed = bytes <= WorkingMemory.FREE_BYTES ? 0 : (int) Math.min(allUnits, bytes / UNIT_BYTES);
            if (needed > held && !units.tryAcquire(needed - held)) {
                return null;
            }
            held = Math.max(held, needed);
            YDocument copy = new YDocument();
            update.ifPresent(copy::apply);
            return copy;
        }

        void await() {
            units.release(held);
            units.acquireUninterruptibly(needed);
            held = needed;
        }
    }
}
