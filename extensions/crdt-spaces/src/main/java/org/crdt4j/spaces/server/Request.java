// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.spaces.protocol.Block;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.threads.SerialQueue;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * Leads one request from its admission to its reply. Its steps may wait for the lock of the space, so they have a queue of their own. That queue
 * owns the exchange, the delivery and the versions in the watch, until the reply is complete. The queue of the session calls the methods.
 */
final class Request {

    /* An upload that is not small keeps the later messages of its connection from being sent or read. */
    private static final int PATIENCE_TICKS = 3 * EndpointSettings.TICKS_A_SECOND;

    /** Completes when the request has let go of its frame. The memory of the message counts until then. */
    final CompletableFuture<Void> taken = new CompletableFuture<>();

    /** Completes when the reply may be sent, or fails with the reason why there is none. */
    final CompletableFuture<Exchange.Reply> reply = new CompletableFuture<>();

    final Exchange exchange;
    final Delivery delivery;
    final boolean hasUpload;

    private final Hub hub;
    private final Watch watch;
    private final SerialQueue queue;
    private final UploadTurn turn;

    /* null if the user has access */
    private final @Nullable Denial denial;

    /* null once it is being taken, or was given up */
    private final AtomicReference<Frame.@Nullable Sync> frame;

    /* the tick at which it stops waiting for a space that is in use; 0 unless it waits for that */
    private volatile long givesUpAt;
    private volatile boolean isClosed;
    private boolean hasReply;

    /** Admits a request, or throws. */
    Request(Hub hub, Watch watch, Frame.Sync sync, List<Block.Key> held) {
        this.hub = hub;
        this.watch = watch;
        hasUpload = sync.upload().length > 0;
        frame = new AtomicReference<>(sync);
        queue = SerialQueue.on(task -> watch.session.steps.add(watch.space, task), this::repair);
        Frame.Slice slice = watch.session.takeSlice(sync);
        turn = new UploadTurn(hub.spaces, bytesToDecode(sync, slice));
        exchange = new Exchange(hub, watch, turn, slice);
        delivery = new Delivery(hub, watch.session, held, queue.coalescing(() -> attempt(this::answer)));
        denial = exchange.admit(sync);
    }

    /* An upload in slices is decoded with its last one. */
    private static int bytesToDecode(Frame.Sync sync, Frame.@Nullable Slice slice) {
        int bytes = sync.upload().length;
        if (slice == null) {
            return bytes;
        }
        return slice.offset() + bytes == slice.totalBytes() ? slice.totalBytes() : 0;
    }

    void begin() {
        if (denial == null) {
            queue.execute(() -> attempt(turn.isNeeded() ? this::awaitTurn : this::take));
        } else {
            boolean unused = dropFrame(); // at once, so that the upload holds up no later message
            queue.execute(() -> attempt(() -> deny(denial)));
        }
    }

    /* A client limits the bytes of its unanswered uploads. Its next request has none, and may wait for the space. */
    private void deny(Denial denied) {
        if (turn.isNeeded() && hub.spaces.isInUse(watch.space)) {
            throw Exchange.Decline.later(Kind.NO_ACCESS, "the user has no access, and the space is busy at the server");
        }
        Shortage.whenDone(
                denied.check(),
                (done, failure) -> reply.completeExceptionally(
                        failure == null ? new Exchange.Decline(Frame.Why.NO_ACCESS) : notStored()),
                watch.session.abort);
    }

    /* It first waits for an update that is under way, so that the uploads for other spaces do not wait for that too. */
    private void awaitTurn() {
        if (hub.spaces.isInUse(watch.space)) {
            givesUpAt = hub.now() + PATIENCE_TICKS;
            var unused = hub.spaces.use(watch.space, loaded -> loaded.replica().version());
            givesUpAt = 0;
        }
        turn.await(queue, () -> attempt(this::take));
    }

    /** Declines an upload that has waited too long for its space. Returns whether it has to be called again. */
    boolean checkPatience() {
        long end = givesUpAt;
        if (end != 0 && hub.now() >= end && dropFrame()) {
            reply.completeExceptionally(
                    Exchange.Decline.later(Kind.SERVER_CANNOT_STORE, "the space is busy at the server"));
        }
        return turn.isNeeded() && frame.get() != null;
    }

    private boolean dropFrame() {
        return frame.getAndSet(null) != null && taken.complete(null);
    }

    private void take() {
        Frame.Sync sync = frame.getAndSet(null);
        if (sync == null) {
            turn.end();
            return;
        }
        CompletableFuture<Void> stored = exchange.take(sync);
        taken.complete(null);
        if (stored.isDone() && !stored.isCompletedExceptionally()) {
            answer();
        } else {
            Shortage.whenDone(
                    stored,
                    (done, failure) ->
                            queue.execute(failure == null ? () -> attempt(this::answer) : () -> fail(notStored())),
                    queue::requestRepair);
        }
    }

    private void answer() {
        turn.end();
        if (isClosed || hasReply || reply.isDone()) {
            return;
        }
        Exchange.Reply made;
        try {
            made = exchange.reply(delivery, Requests.CHUNK_BYTES).orElse(null);
        } finally {
            delivery.endAttempt();
        }
        if (made == null) {
            watch.session.delays.end(watch.space); // it waits for its turn, and not for the database
            return;
        }
        hasReply = true;
        Shortage.whenDone(
                made.stored(),
                (done, failure) -> {
                    if (failure == null) {
                        reply.complete(made);
                    } else {
                        reply.completeExceptionally(notStored());
                    }
                },
                watch.session.abort);
    }

    private static Exchange.Decline notStored() {
        return Exchange.Decline.later(Kind.SERVER_CANNOT_STORE, "the server has not stored the changes");
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (Throwable failure) {
            fail(failure);
        }
    }

    private void fail(Throwable failure) {
        release();
        reply.completeExceptionally(failure);
    }

    private void repair() {
        watch.session.abort.run();
        release();
        if (isClosed) {
            delivery.end();
        }
    }

    private void release() {
        frame.set(null);
        turn.end();
        taken.complete(null);
    }

    /** Ends it because its connection has closed. An upload that has not begun is dropped, and one that has keeps its turn until it is stored. */
    void close(Runnable afterDelivery) {
        isClosed = true;
        boolean unused = dropFrame();
        queue.executeHereIfIdle(() -> {
            delivery.end();
            afterDelivery.run();
        });
    }
}
