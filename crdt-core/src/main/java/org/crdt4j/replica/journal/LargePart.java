// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A part of a snapshot that takes long to encode. It is encoded without the replica's lock, so changes go on meanwhile. Thread-safe. */
final class LargePart {

    /* So many changes of the application leave the work to threads that bring messages of peers. These have to do it: that slows them down to the
     * pace of the snapshot. */
    private static final int PATIENCE = 200;

    private final Supplier<PendingParts> encoder;
    private final Consumer<Supplier<PendingParts>> taker;
    private final AtomicInteger passed = new AtomicInteger();
    private final ReentrantLock making = new ReentrantLock();
    private volatile @Nullable Supplier<PendingParts> outcome;

    /**
     * A part that is not encoded yet.
     *
     * @param encoder encodes it
     * @param taker takes it into the snapshot, under the replica's lock; its argument throws what the encoder has thrown
     */
    LargePart(Supplier<PendingParts> encoder, Consumer<Supplier<PendingParts>> taker) {
        this.encoder = encoder;
        this.taker = taker;
    }

    /** Encodes it, unless another thread is doing that. */
    void make() {
        if (making.tryLock()) {
            makeAndUnlock();
        }
    }

    /** Notes a change of the application; returns true, once, when so many have passed that the work cannot be left to others any more. */
    boolean pass() {
        return passed.getAndIncrement() == PATIENCE;
    }

    /** Returns when it is encoded, by this thread or another one. */
    void await() {
        making.lock();
        makeAndUnlock();
    }

    private void makeAndUnlock() {
        try {
            if (outcome == null) {
                outcome = made();
            }
        } finally {
            making.unlock();
        }
    }

    private Supplier<PendingParts> made() {
        try {
            PendingParts parts = encoder.get();
            return () -> parts;
        } catch (RuntimeException | Error failure) { // thrown again where it is taken
            return () -> {
                throw failure;
            };
        }
    }

    boolean isDone() {
        return outcome != null;
    }

    void take() {
        Supplier<PendingParts> parts = outcome;
        if (parts != null) {
            taker.accept(parts);
        }
    }
}
