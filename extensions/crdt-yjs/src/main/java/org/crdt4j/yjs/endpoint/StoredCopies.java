// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.spaces.memory.HeapBudget;
import org.crdt4j.spaces.memory.Share;
import org.crdt4j.yjs.UpdateSize;
import org.crdt4j.yjs.YDocument;
import org.jspecify.annotations.Nullable;

/**
 * Lends copies of stored documents to code that may block. Large copies have a share of the {@link HeapBudget}, and wait while that is
 * used up. A single copy may have any size, and small ones never wait. Thread-safe.
 */
final class StoredCopies {

    private final DocumentSource source;
    private final Share share;

    StoredCopies(DocumentSource source, YLimits limits) {
        this.source = source;
        share = HeapBudget.newDocumentCopies(limits.heapBytes());
    }

    /** Runs code on a copy of a document, which is empty if the document does not exist. The code should not keep the copy. */
    <R> R read(String name, Function<? super YDocument, ? extends R> code) {
        return read(() -> source.stored(name), code);
    }

    /** Runs code on a copy of the update that a supplier has returned last. */
    <R> R read(Supplier<Optional<byte[]>> stored, Function<? super YDocument, ? extends R> code) {
        Loan loan = new Loan();
        try {
            YDocument copy = loan.copyIfItFits(stored);
            while (copy == null) {
                loan.await();
                copy = loan.copyIfItFits(stored);
            }
            return code.apply(copy);
        } finally {
            share.release(loan.held);
        }
    }

    /* While it waits it holds neither bytes nor the update, so the document is read again afterwards. */
    private final class Loan {
        long held;
        private long needed;

        @Nullable
        YDocument copyIfItFits(Supplier<Optional<byte[]>> stored) {
            Optional<byte[]> update = stored.get();
            long bytes = update.map(each -> UpdateSize.of(each).whileApplied()).orElse(0L);
            needed = bytes <= WorkingMemory.FREE_BYTES ? 0 : Math.min(share.capacity(), bytes);
            if (needed > held && !share.tryTake(needed - held)) {
                return null;
            }
            held = Math.max(held, needed);
            YDocument copy = new YDocument();
            update.ifPresent(copy::apply);
            return copy;
        }

        void await() {
            share.release(held);
            share.take(needed);
            held = needed;
        }
    }
}
