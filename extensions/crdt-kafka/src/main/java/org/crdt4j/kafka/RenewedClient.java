// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka client that is kept for long, and is replaced after an {@link Error}. Kafka's clients are not made to survive one: their thread ends,
 * or a buffer stays half written. Thread-safe, but only one thread may {@link #renewIfBroken}.
 *
 * @param <C> the client
 */
final class RenewedClient<C> implements AutoCloseable {

    private final Supplier<C> create;
    private final Predicate<? super C> hasEnded;
    private final Consumer<? super C> close;
    private volatile C present;
    private volatile @Nullable C interrupted;
    private volatile boolean closed;

    RenewedClient(Supplier<C> create, Predicate<? super C> hasEnded, Consumer<? super C> close) {
        this.create = create;
        this.hasEnded = hasEnded;
        this.close = close;
        present = create.get();
    }

    /** Returns the present client, which may be broken. */
    C get() {
        return present;
    }

    /** Notes that an error has interrupted a call of a client. It allocates nothing. */
    @SuppressWarnings("ReferenceEquality") // clients have only their identity
    void interrupted(C client) {
        if (client == present) {
            interrupted = client;
        }
    }

    /** Replaces the client if it is broken, and returns whether it was. If no new one can be created, this throws and can be repeated. */
    @SuppressWarnings("ReferenceEquality")
    boolean renewIfBroken() {
        C before = present;
        if (closed || (before != interrupted && !hasEnded.test(before))) {
            return false;
        }
        /* Closing needs heap too and cannot be repeated, so it comes after the step that fails while the shortage lasts. */
        present = create.get();
        if (closed) {
            close.accept(present);
        }
        try {
            close.accept(before);
        } catch (RuntimeException broken) { // nothing uses it any more
        }
        return true;
    }

    @Override
    public void close() {
        closed = true;
        close.accept(present);
    }
}
