// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** What a client knows of one space. Its own queue owns it, except for what is volatile or says otherwise. */
final class Track {

    /** Stands for a count of local changes where there is none. */
    static final long NO_EDIT = -1;

    /**
     * Why a space was dropped from the device.
     *
     * @param mayBeSentUpTo the count of the local changes that are at the server or may get there all the same
     */
    record Drop(SyncReason reason, long mayBeSentUpTo) {
        static final Drop NONE = new Drop(Reasons.RESET, NO_EDIT);
    }

    final Client client;
    final String space;
    final Receipts receipts = new Receipts(this);
    final HeldBack heldBack = new HeldBack();
    final Observed<SyncReport> report;
    final Retries retries = new Retries();
    final TrackQueue queue;

    /* An edit changes the status on the thread of the application. The lock keeps the queue from overwriting that with an older status. */
    private final RankedLock statusLock = new RankedLock(Rank.STATUS);

    volatile Cursor cursor = Cursor.NONE;

    /** How often it was dropped from the device, and why the last time. */
    final AtomicInteger drops = new AtomicInteger();

    Drop lastDrop = Drop.NONE;

    /** Whether the application has left it, and not used it since. */
    volatile boolean isLeft;

    /** Whether a step for the latest edit is waiting in the queue. */
    private final AtomicBoolean isEditPosted = new AtomicBoolean();

    /** Counts the local changes. The server has all while the two are equal. */
    final AtomicLong edits = new AtomicLong();

    volatile long sentEdits;

    /** The count of the local changes in the last upload of which the server may have stored a part. */
    volatile long offeredEdits;

    /**
     * The count of the local changes when the space was dropped, until the dropped copy is closed; otherwise {@link #NO_EDIT}. Later changes of
     * that copy are yet to be set aside.
     */
    long editsSetAside = NO_EDIT;

    /** The requests of the present connection, as far as the queue has heard of it; null if there is none. */
    @Nullable
    Requests requests;

    /** The round that is open, and whether there may be a reason for another one. */
    @Nullable
    Round round;

    boolean isDue;

    /** The version in the last answer on this connection; null if the next request has to show the signed version. */
    @Nullable
    VersionVector server;

    /** Whether a restored server has declined the copy. The next answer only tells what that server has, and the copy is then dropped. */
    boolean isObsolete;

    /** False once the device is known to have no blocks of an unfinished download. */
    boolean mayHoldBlocks = true;

    volatile boolean mayWrite;

    /** Whether {@link #mayWrite} is from an answer on the latest connection. */
    volatile boolean knowsAccess;

    boolean isDenied;
    boolean hasSynced;

    /** Whether the server may have news, and whether it has yet to answer the tag. */
    boolean isOutdated = true;

    boolean isUnchecked;

    /** Why the work that awaits access has not returned to the space with the last answer; null if there is no such work or answer. */
    @Nullable
    SyncReason refusalOfWork;

    /** Why the space was last paused. The status shows it until the server has answered the next attempt, which may fail too. */
    @Nullable
    SyncReason pausedFor;

    int failures;
    boolean wasTooEarly;

    /** The number of the last step in the space of which this program knows the outcomes. */
    long knownStep;

    UploadForm form = UploadForm.USUAL;

    /** Whether large parts were tried since the last refusal was taken. A poor connection may not carry them, so they are tried once. */
    boolean hasTriedLargeParts;

    /** Whether a state goes up in parts although it fits into one message, because the server has had too little heap for it. */
    boolean dividesState;

    /* The count of the local changes in the last upload whose parts may divide a change. Its event may then be stored without its removals. */
    private long dividedEdits;

    private Phase phase = Phase.IDLE;

    /** Creates the track of a space about which nothing is known yet. */
    Track(Client client, String space) {
        this.client = client;
        this.space = space;
        queue = new TrackQueue(this);
        SyncReason offline = client.connection.offline();
        List<Work> setAside = client.setAsideStore.of(space);
        boolean isUnsent = setAside.stream().anyMatch(work -> work.awaitsAccess() || work.isHeldBack());
        State state = offline != null ? State.OFFLINE : isUnsent ? State.SENDING : State.RECEIVING;
        report = new Observed<>(
                report(state, isUnsent, 0, 0, offline, false, ListedWork.count(setAside)), client.callbacks);
        client.overview.update(space, report.get());
    }

    /** Runs a step in the queue, unless the client is closed by then. Thread-safe. */
    void post(Runnable step) {
        try {
            queue.post(step, () -> {});
        } catch (Error failure) {
            queue.interrupted.run();
            throw failure;
        }
    }

    /** Lets a receipt wait for the server, once the device has stored its changes. Thread-safe. */
    void await(Receipts.Receipt receipt) {
        receipt.isOnDevice = true;
        queue.post(() -> client.rounds.await(this, receipt), () -> receipts.failNow(receipt, Reasons.CLOSED, true));
    }

    /** Asks about the space soon, if there is a reason. Thread-safe. */
    void considerSoon() {
        if (isEditPosted.compareAndSet(false, true)) {
            try {
                post(() -> {
                    isEditPosted.set(false);
                    client.rounds.consider(this);
                });
            } catch (Error failure) { // the edit is complete, and the repair sends it
                queue.interrupted.run();
                Shortage.rethrowOthers(failure);
            }
        }
    }

    /** Makes up for the steps that a lack of heap may have kept out of the queue. */
    void recoverLostSteps() {
        isEditPosted.set(false);
        receipts.notYetWaiting().forEach(this::await);
    }

    static SyncReport report(
            State state,
            boolean hasUnsent,
            long doneBytes,
            long totalBytes,
            @Nullable SyncReason reason,
            boolean hasSynced,
            int setAside) {
        SyncStatus status =
                new SyncStatus(state, hasUnsent, doneBytes, totalBytes, reason == null ? "" : reason.message());
        return new SyncReport(status, Optional.ofNullable(reason), hasSynced, setAside);
    }

    boolean hasUnsent() {
        return edits.get() != sentEdits;
    }

    /**
     * Returns whether the upkeep of late events may write. It must not make the first unsent change of a reader, whose space would then be
     * refused. A new connection learns the access only for spaces with news, so this asks the server for a later upkeep. Thread-safe.
     */
    boolean allowsUpkeep() {
        if (knowsAccess) {
            return mayWrite;
        } else if (hasUnsent()) {
            return true;
        }
        post(() -> {
            if (!knowsAccess && !isDenied && round == null) {
                client.rounds.outdated(this);
            }
        });
        return false;
    }

    /** Returns whether it was last dropped in order to get it again from a server that has deleted it or was restored. */
    boolean wasRestarted() {
        SyncReason.Kind kind = lastDrop.reason.kind();
        return kind == SyncReason.Kind.DELETED || kind == SyncReason.Kind.RESTORED;
    }

    /** Records a local change, and returns their count. Thread-safe. */
    long edited() {
        statusLock.lock();
        try {
            long count = edits.incrementAndGet();
            SyncReport last = report.get();
            SyncStatus before = last.status();
            if (!before.hasUnsent()) {
                State state = before.state() == State.STORED ? State.SENDING : before.state();
                SyncStatus after =
                        new SyncStatus(state, true, before.doneBytes(), before.totalBytes(), before.reason());
                set(new SyncReport(after, last.reason(), last.hasSynced(), last.setAside()));
            }
            return count;
        } finally {
            statusLock.unlock();
        }
    }

    /**
     * Tells the application how things stand.
     *
     * @param offline why the server cannot be asked or cannot answer; null if it can
     * @param setAside its work that is set aside
     */
    void publish(@Nullable SyncReason offline, List<Work> setAside) {
        int outcomes = receipts.outcomes();
        statusLock.lock();
        try {
            boolean awaitsAccess = setAside.stream().anyMatch(Work::awaitsAccess);
            SyncReason whyHeldBack = heldBack.reason(setAside);
            boolean hasLateEdits = editsSetAside != NO_EDIT && editsSetAside != edits.get();
            boolean isUnsent = hasUnsent() || isUploading() || awaitsAccess || hasLateEdits || whyHeldBack != null;
            SyncReason refusal = refusal();
            SyncReason refused = refusal == null && isUnsent ? retries.retried : refusal;
            refused = refused == null && awaitsAccess ? refusalOfWork : refused;
            refused = refused == null ? whyHeldBack : refused;
            SyncReason reason;
            State state;
            if (isDenied) {
                state = State.DENIED;
                reason = Reasons.NO_ACCESS;
            } else if (offline != null || pausedFor != null) {
                state = State.OFFLINE;
                reason = offline != null ? offline : pausedFor;
            } else if (refused != null) {
                state = State.REFUSED;
                reason = refused;
            } else {
                boolean isReceiving = round != null || isOutdated || isUnchecked;
                state = isUnsent ? State.SENDING : isReceiving ? State.RECEIVING : State.STORED;
                reason = null;
            }
            set(report(state, isUnsent, doneBytes(), totalBytes(), reason, hasSynced, ListedWork.count(setAside)));
        } finally {
            statusLock.unlock();
        }
        receipts.handOver(outcomes, client.futures);
    }

    /** Returns the progress of the upload, or else of a download. */
    long doneBytes() {
        return phase instanceof Phase.Uploading upload ? upload.sentBytes() : round == null ? 0 : round.receivedBytes();
    }

    private long totalBytes() {
        return phase instanceof Phase.Uploading upload
                ? upload.totalBytes()
                : round == null ? 0 : round.expectedBytes();
    }

    @GuardedBy("statusLock")
    private void set(SyncReport next) {
        boolean hasNothingToSend = !next.status().hasUnsent() && next.setAside() == 0;
        client.overview.update(space, isLeft || (next.state() == State.DENIED && hasNothingToSend) ? null : next);
        report.set(next);
    }

    Phase phase() {
        return phase;
    }

    boolean isUploading() {
        return phase instanceof Phase.Uploading;
    }

    /** Returns why the changes are not sent, or null. */
    @Nullable
    SyncReason refusal() {
        return phase instanceof Phase.Refused now ? now.reason() : null;
    }

    /** Begins an upload of one or more parts for a version of the server. */
    void upload(UploadPlan plan, VersionVector from) {
        phase = Phase.Uploading.of(plan, from);
        receipts.cover(plan.edits());
        if (plan.parts().size() > 1 && !plan.isAsMade()) {
            dividedEdits = plan.edits();
        }
    }

    /** Records how far the present part has come, which is sent in slices. */
    void sliced(Slicing slicing) {
        phase = phase instanceof Phase.Uploading upload ? upload.with(slicing) : phase;
    }

    /** Records that the present part needs no further request. */
    void partDone() {
        if (phase instanceof Phase.Uploading upload) {
            phase = upload.next();
            if (!isUploading() && upload.plan().isFollowed()) {
                receipts.uncover();
            } else if (!isUploading()) {
                sentEdits = upload.edits();
                form = UploadForm.USUAL;
                dividesState = false;
            }
        }
    }

    /** Gives up the present upload. The next one is made from the server's version. */
    void dropUpload() {
        phase = isUploading() ? Phase.IDLE : phase;
        receipts.uncover();
    }

    /** Stops sending the changes, which stay in the space. */
    void refuse(SyncReason reason) {
        phase = new Phase.Refused(reason);
        retries.refused();
        if (server != null && dividedEdits <= sentEdits) { // the answer to an earlier upload may have been lost
            receipts.completeStored(server);
        }
        receipts.failWaiting(reason);
    }

    void liftRefusal() {
        phase = phase instanceof Phase.Refused ? Phase.IDLE : phase;
    }

    /** Gives up the present upload, and asks nothing until it is {@linkplain #resume resumed}. */
    void pause(SyncReason reason) {
        dropUpload();
        phase = new Phase.Paused();
        pausedFor = reason;
        isOutdated = true;
    }

    void resume() {
        phase = phase instanceof Phase.Paused ? Phase.IDLE : phase;
    }

    /** Forgets what the server has said on this connection. */
    void startOver() {
        dropUpload();
        liftRefusal();
        server = null;
        refusalOfWork = null;
        pausedFor = null;
        retries.retried = null;
        wasTooEarly = false;
        dividesState = false;
        form = UploadForm.USUAL;
        heldBack.tryAgain();
    }
}
