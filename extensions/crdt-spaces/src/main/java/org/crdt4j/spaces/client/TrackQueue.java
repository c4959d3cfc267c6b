// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/** Runs the steps of one space in order. A step may wait for the lock of that space, and no other space waits for it. Thread-safe. */
final class TrackQueue {

    /** Gives the space a new start because a lack of heap may have lost a step. Any thread may run it, and it needs no heap. */
    final Runnable interrupted;

    private final Client client;
    private final Track track;
    private final SerialQueue queue;

    /* The queue owns this, so the steps that were added before closing still run. */
    private boolean isClosed;

    /* This takes the present step out of the limit of the pool; null between steps. */
    private volatile @Nullable Runnable exemption;
    private volatile boolean hasGivenWay;

    TrackQueue(Track track) {
        this.track = track;
        client = track.client;
        queue = SerialQueue.on(client.trackThreads, this::repair);
        interrupted = queue::requestRepair;
    }

    /** Whether the calling thread is within a step. */
    boolean isCurrent() {
        return queue.isCurrent();
    }

    /** Runs a step, or the other one if the client is closed by then. */
    void post(Runnable step, Runnable otherwise) {
        queue.execute(() -> {
            if (isClosed) {
                otherwise.run();
            } else {
                run(step);
            }
        });
    }

    private void run(Runnable step) {
        hasGivenWay = false;
        exemption = Workers.exemptionOfCurrentTask();
        try {
            if (client.spaces.isInUse(track.space)) { // a use that begins later makes that call itself
                giveWay();
            }
            step.run();
            client.rounds.proceed(track);
        } catch (Throwable failure) {
            if (Shortage.isCauseOf(failure)) {
                throw failure; // the queue repairs that
            }
            client.post(() -> client.failed(failure));
            client.rounds.disconnected(track, null); // at once, so that the rest of an answer is ignored
        } finally {
            exemption = null;
        }
    }

    /* The server may be in the middle of an answer, so the connection is replaced too. */
    private void repair() {
        try {
            client.rounds.disconnected(track, isClosed ? Reasons.CLOSED : null);
            track.recoverLostSteps();
        } finally {
            client.interrupted.run();
        }
    }

    /** Takes the news that the space is in use. The present step may have to wait for that, so it gives its thread and its turn to others. */
    void giveWay() {
        Runnable present = exemption;
        if (present != null) {
            hasGivenWay = true;
            client.rounds.giveWay(track);
            present.run();
        }
    }

    /** Whether the present step may have to wait for the application. */
    boolean hasGivenWay() {
        return hasGivenWay;
    }

    /** Runs a step on the calling thread, after those that were added before, and returns its result. */
    <R> R call(Supplier<R> step) {
        List<R> result = new ArrayList<>(1);
        boolean wasInterrupted = Thread.interrupted(); // the steps use the store
        try {
            queue.runAndWait(() -> {
                if (isClosed) {
                    throw Reasons.closed();
                }
                result.add(step.get());
            });
            return result.get(0);
        } finally {
            track.post(() -> {}); // a round that is due by now begins in the background
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Fails the waiting futures, and returns a future that completes when no step uses the space any more. */
    CompletableFuture<Void> close() {
        return queue.submit(
                () -> {
                    isClosed = true;
                    client.rounds.disconnected(track, Reasons.CLOSED);
                },
                false);
    }
}
