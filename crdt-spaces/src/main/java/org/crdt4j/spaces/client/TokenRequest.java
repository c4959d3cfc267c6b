// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of the application for a token. It may block until a user logs in, and each attempt to connect makes another. The pool is told, or
 * it would have no thread left to complete futures. Not thread-safe.
 */
final class TokenRequest implements ForkJoinPool.ManagedBlocker {

    private final Supplier<String> tokens;
    private @Nullable String token;

    TokenRequest(Supplier<String> tokens) {
        this.tokens = tokens;
    }

    /** Returns what the supplier returns. */
    @Nullable
    String await() {
        try {
            ForkJoinPool.managedBlock(this);
            return token;
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new CompletionException(interruption);
        }
    }

    @Override
    public boolean block() {
        token = tokens.get();
        return true;
    }

    @Override
    public boolean isReleasable() {
        return false;
    }
}
