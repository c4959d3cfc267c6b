// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tells when the changes of a shard are in the log. Once the shard is closed, it has only the result, so a long call of {@link
 * KafkaObjects#confirm} keeps no closed shard in the heap. Thread-safe.
 */
final class Receipt {

    private volatile Supplier<CompletableFuture<Void>> confirmations;
    private volatile boolean isClosedAndConfirmed;

    Receipt(Supplier<CompletableFuture<Void>> confirmations) {
        this.confirmations = confirmations;
    }

    /** Returns a future that completes when all local changes so far are confirmed. */
    CompletableFuture<Void> confirmation() {
        return confirmations.get();
    }

    /** Keeps the result of a shard that makes and confirms no further change. */
    void close() {
        CompletableFuture<Void> last = confirmation();
        confirmations = () -> last;
        isClosedAndConfirmed = last.isDone() && !last.isCompletedExceptionally();
    }

    /** Whether the shard was closed with all its changes in the log. */
    boolean isClosedAndConfirmed() {
        return isClosedAndConfirmed;
    }
}
