// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.threads.Waiters;
import org.crdt4j.threads.Retry;
import org.jspecify.annotations.Nullable;

/**
 * The futures that wait until the server has changes of one space, each with the events that its code has made. The first outcome of a future
 * counts, and the application learns it after the next status. The queue of the track calls this, except where a method says otherwise.
 */
final class Receipts {

    private enum Stage {
        /** Its code is running, or the device has yet to store the changes. */
        ON_DEVICE,
        /** It waits for an upload to be planned. */
        WAITING,
        /** It succeeds with the present upload, or with the next answer if there is nothing to upload. */
        COVERED
    }

    /** One future. The monitor of its {@code Receipts} guards it. */
    static final class Receipt {
        final CompletableFuture<Void> future = new CompletableFuture<>();

        /** Whether the device has stored its changes. The stage follows in the queue of the track. */
        volatile boolean isOnDevice;

        private final Track track;
        private Stage stage = Stage.ON_DEVICE;
        private boolean isListed;
        private volatile CausalContext events = CausalContext.empty();

        /* The counts of the local changes at its first and its last event. Without events it stands for all that was unsent. */
        private long firstEdit;
        private long lastEdit;
        private final boolean hadUnsent;

        /* how often the space had been dropped at its first and its last event, or else when it was opened */
        private int firstDrops;
        private int lastDrops;

        /* the copy of the space that has all its events, until the device has stored them; null if there is no such copy */
        private @Nullable Replica copy;

        /* its place among the receipts that have asked for a request */
        private long number;

        private Receipt(Track track) {
            this.track = track;
            firstEdit = track.sentEdits + 1;
            hadUnsent = track.hasUnsent();
            firstDrops = track.drops.get();
            lastDrops = firstDrops;
        }

        boolean hasEvents() {
            return !events.isEmpty();
        }

        private boolean hasOneOf(CausalContext others) {
            boolean[] isFound = {false};
            events.forEachInterval((origin, first, last) ->
                    isFound[0] |= others.covers(origin, first) || others.alikeUntil(origin, first, last) < last);
            return isFound[0];
        }
    }

    /* the receipts whose code a thread is running, from the innermost to the outermost */
    private record Running(Receipt receipt, @Nullable Running outer) {}

    private static final ThreadLocal<@Nullable Running> RUNNING = new ThreadLocal<>();

    private final Track track;
    private final Waiters<Receipt, @Nullable Void> waiting = new Waiters<>();

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Deque<Runnable> outcomes = new LinkedList<>();

    @GuardedBy("this")
    private long lastNumber;

    Receipts(Track track) {
        this.track = track;
    }

    /** Returns a receipt without events. Thread-safe. */
    Receipt open() {
        return new Receipt(track);
    }

    /** Runs code of the application, and gives a receipt the events that this thread makes meanwhile. Thread-safe. */
    <R> R collect(Receipt receipt, Supplier<R> code) {
        Running outer = RUNNING.get();
        RUNNING.set(new Running(receipt, outer));
        try {
            R result = code.get();
            list(receipt);
            return result;
        } catch (Throwable failure) { // the application never gets the future
            receipt.future.cancel(false);
            throw failure;
        } finally {
            RUNNING.set(outer);
        }
    }

    /** Takes events that the calling thread has made for the application. It holds the lock of that copy of the space. */
    void made(Replica copy, CausalContext events) {
        for (Running each = RUNNING.get(); each != null; each = each.outer) {
            if (each.receipt.track == track && !track.queue.isCurrent()) {
                add(each.receipt, copy, events, track.edited());
            }
        }
    }

    private synchronized void add(Receipt receipt, Replica copy, CausalContext events, long edit) {
        receipt.lastEdit = edit;
        receipt.lastDrops = track.drops.get();
        if (!receipt.hasEvents()) {
            receipt.firstEdit = edit;
            receipt.firstDrops = receipt.lastDrops;
            receipt.copy = copy;
        } else if (receipt.copy != copy) {
            receipt.copy = null;
        }
        receipt.events = receipt.events.join(events);
        list(receipt);
    }

    /** Keeps a receipt until its future is done. Thread-safe. */
    @SuppressWarnings("NullAway") // a future of Void has only null
    synchronized void list(Receipt receipt) {
        if (!receipt.isListed) {
            receipt.isListed = true;
            waiting.add(receipt, receipt.future);
        }
    }

    /** Fails the receipts that have one of some events, whatever the server says about them later. Thread-safe. */
    void fail(CausalContext events, SyncReason reason, boolean mayStillBeSent) {
        fail(receipt -> receipt.hasOneOf(events), reason, receipt -> mayStillBeSent);
        track.post(() -> track.client.rounds.publish(track));
    }

    /** Fails the receipts of entries that are set aside. Their other entries go on. Thread-safe. */
    void setAside(List<Reissued.Piece<SyncReason>> pieces) {
        MutableCausalContext entries = new MutableCausalContext();
        pieces.forEach(piece -> entries.addAll(piece.entries()));
        CausalContext all = entries.snapshot();
        Function<Receipt, Throwable> failures = receipt -> new SyncException(
                track.space,
                pieces.stream()
                        .filter(piece -> receipt.hasOneOf(piece.entries()))
                        .findFirst()
                        .orElseThrow()
                        .reason(),
                !all.covers(receipt.events));
        synchronized (this) {
            waiting.fail(receipt -> receipt.hasOneOf(all), failures, this::afterStatus);
        }
    }

    /**
     * Lets the receipts of entries follow them to their new events. This counts as a local change, so they wait for an upload that takes its
     * count of the local changes after this call. Any thread may call it under the lock of the replica.
     */
    void moved(List<Reissued.Move> moves) {
        long edit = track.edited();
        Moves byEvent = new Moves(moves);
        synchronized (this) {
            for (Receipt receipt : waiting.keys(each -> !moves.isEmpty())) {
                byEvent.of(receipt.events).forEach(move -> follow(receipt, move, edit));
            }
        }
        track.considerSoon();
    }

    private static void follow(Receipt receipt, Reissued.Move move, long edit) {
        receipt.events = receipt.events
                .minus(move.to().isEmpty() ? move.to() : move.from())
                .join(move.to());
        receipt.lastEdit = edit;
        receipt.stage = receipt.stage == Stage.COVERED ? Stage.WAITING : receipt.stage;
    }

    /** Takes the news that the device has stored the changes of a receipt. Returns whether that needs a request of its own. */
    synchronized boolean await(Receipt receipt) {
        receipt.copy = null;
        boolean hasEvents = receipt.hasEvents();
        /* A caller who only waits for the server's state has lost nothing if the space has started again meanwhile. */
        if (receipt.firstDrops != track.drops.get() && (hasEvents || receipt.hadUnsent || !track.wasRestarted())) {
            fail(each -> each == receipt, track.lastDrop.reason(), this::outlastsDrop);
        } else if (hasEvents && receipt.lastEdit <= track.sentEdits) {
            outcomes.add(() -> receipt.future.complete(null)); // first, since it needs heap
            if (!waiting.remove(receipt.future)) {
                outcomes.removeLast();
            }
        } else if (hasEvents && track.phase() instanceof Phase.Uploading upload && receipt.lastEdit <= upload.edits()) {
            receipt.stage = Stage.COVERED;
        } else {
            receipt.stage = Stage.WAITING;
            receipt.number = ++lastNumber;
            return true;
        }
        return false;
    }

    /** Returns the receipts whose changes the device has stored, although {@link #await} has not been called for them. */
    synchronized List<Receipt> notYetWaiting() {
        return waiting.keys(each -> each.isOnDevice && each.stage == Stage.ON_DEVICE);
    }

    /** Lets the waiting receipts succeed with the upload that is about to be planned. */
    synchronized void cover() {
        waiting.keys(each -> each.stage == Stage.WAITING).forEach(each -> each.stage = Stage.COVERED);
    }

    /** Lets the receipts that have moved during the planning succeed with its upload, which has some count of the local changes. */
    synchronized void cover(long edits) {
        waiting.keys(each -> each.stage == Stage.WAITING && each.lastEdit <= edits)
                .forEach(each -> each.stage = Stage.COVERED);
    }

    /** Lets the covered receipts wait for the next upload. */
    synchronized void uncover() {
        waiting.keys(each -> each.stage == Stage.COVERED).forEach(each -> each.stage = Stage.WAITING);
    }

    synchronized boolean hasCovered() {
        return !waiting.keys(each -> each.stage == Stage.COVERED).isEmpty();
    }

    synchronized void completeCovered() {
        waiting.complete(each -> each.stage == Stage.COVERED, null, this::afterStatus);
    }

    /** Lets the receipts succeed whose changes a server has, although it has refused the rest of their upload. */
    synchronized void completeStored(VersionVector server) {
        CausalContext stored = CausalContext.of(server);
        waiting.complete(
                each -> each.stage == Stage.COVERED && each.hasEvents() && stored.covers(each.events),
                null,
                this::afterStatus);
    }

    /** Whether no future waits. Thread-safe. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the number of the last receipt that has asked for a request. */
    synchronized long lastNumber() {
        return lastNumber;
    }

    /** Fails the receipts that wait for the server. Their changes stay on the device. */
    void failWaiting(SyncReason reason) {
        boolean unused = failWaiting(reason, Long.MAX_VALUE);
    }

    /** Like the other form, for the receipts up to a {@linkplain #lastNumber number}. Returns whether later ones go on waiting. */
    synchronized boolean failWaiting(SyncReason reason, long number) {
        fail(each -> each.stage != Stage.ON_DEVICE && each.number <= number, reason, each -> true);
        return !waiting.keys(each -> each.stage != Stage.ON_DEVICE).isEmpty();
    }

    /** Fails the receipts that wait for the server, since the space has just been dropped. */
    void failDropped() {
        fail(each -> each.stage != Stage.ON_DEVICE, track.lastDrop.reason(), this::outlastsDrop);
    }

    /* The code of a receipt may have gone on in the space that has taken the place of the dropped one. */
    private boolean outlastsDrop(Receipt receipt) {
        return receipt.firstEdit <= track.lastDrop.mayBeSentUpTo() || receipt.lastDrops == track.drops.get();
    }

    /** Fails a receipt whose changes the device has not confirmed. Thread-safe. */
    void failUnstored(Receipt receipt, SyncReason reason, Throwable cause) {
        failNow(receipt, reason, reason.kind() == SyncReason.Kind.NO_ACCESS || !isLostWith(receipt, cause));
    }

    /* The failure may concern another space or copy, and a commit that was under way at closing may have succeeded. */
    private synchronized boolean isLostWith(Receipt receipt, Throwable cause) {
        if (!(cause instanceof LostChangesException loss) || loss.copy() != receipt.copy) {
            return false;
        }
        return switch (loss.reason()) {
            case DELETED -> receipt.firstEdit > track.offeredEdits;
            case FENCED -> receipt.firstEdit == receipt.lastEdit; // otherwise the first events may be stored
            case REVOKED, CLOSED -> false;
        };
    }

    /** Fails a receipt without waiting for a status, unless it has an outcome. Thread-safe. */
    void failNow(Receipt receipt, SyncReason reason, boolean mayStillBeSent) {
        SyncException failure = new SyncException(track.space, reason, mayStillBeSent);
        Retry handOver =
                new Retry(() -> track.client.futures.execute(() -> receipt.future.completeExceptionally(failure)));
        if (waiting.remove(receipt.future)) {
            handOver.run();
        }
    }

    private synchronized void fail(Predicate<Receipt> which, SyncReason reason, Predicate<Receipt> mayStillBeSent) {
        waiting.fail(
                which, each -> new SyncException(track.space, reason, mayStillBeSent.test(each)), this::afterStatus);
    }

    private synchronized void afterStatus(Runnable outcome) {
        outcomes.add(outcome);
    }

    /** Returns the number of tasks that complete futures. They are to run after the status has changed, so that those who wait see it. */
    synchronized int outcomes() {
        return outcomes.size();
    }

    /** Hands the first of those tasks to an executor. One for which there is no heap stays, and follows the next status. */
    void handOver(int count, Executor callbacks) {
        for (int left = count; left > 0; left--) {
            callbacks.execute(firstOutcome());
            synchronized (this) {
                outcomes.removeFirst();
            }
        }
    }

    private synchronized Runnable firstOutcome() {
        return outcomes.getFirst();
    }
}
