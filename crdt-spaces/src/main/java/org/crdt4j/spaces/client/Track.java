// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.sync.SyncException;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncReport;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.crdt4j.spaces.threads.Rank;
import org.crdt4j.spaces.threads.RankedLock;
import org.jspecify.annotations.Nullable;

/** What a client knows of one space. The client's queue owns it, except for what is volatile or says otherwise. */
final class Track {

    /** Stands for the count of local changes if a future waits for the news of the server too. */
    static final long NO_EDIT = -1;

    final String space;
    final RefusedChanges refused = new RefusedChanges();
    final HeldBack heldBack = new HeldBack();
    final Observed<SyncReport> report;
    final Retries retries = new Retries();
    private final Overview overview;
    private final Executor callbacks;

    /* An edit changes the status on the thread of the application. The lock keeps the queue from overwriting that with an older status. */
    private final RankedLock statusLock = new RankedLock(Rank.STATUS);

    volatile Cursor cursor = Cursor.NONE;

    /** How often it was dropped from the device, and why the last time. */
    final AtomicInteger drops = new AtomicInteger();

    SyncReason dropReason = Reasons.RESET;

    /** Whether the application has left it, and not used it since. */
    volatile boolean isLeft;

    /** Whether a step for the latest edit is waiting in the client's queue. */
    final AtomicBoolean isEditPosted = new AtomicBoolean();

    /** Counts the local changes. The server has all while the two are equal. */
    final AtomicLong edits = new AtomicLong();

    volatile long sentEdits;

    /**
     * The count of the local changes when the space was dropped, until the dropped copy is closed; otherwise {@link #NO_EDIT}. Later changes of
     * that copy are yet to be set aside.
     */
    long editsSetAside = NO_EDIT;

    /** The count of the changes that are in the present upload. */
    long uploadEdits;

    /** The version in the last answer on this connection; null if the next request has to show the signed version. */
    @Nullable
    VersionVector server;

    /** False once the device is known to have no blocks of an unfinished download. */
    boolean mayHoldBlocks = true;

    boolean mayWrite;
    boolean isDenied;
    boolean hasSynced;

    /** Whether the server may have news, and whether it has yet to answer the tag. */
    boolean isOutdated = true;

    boolean isUnchecked;

    /** Why the changes are not sent, and why nothing is asked for a while; null if there is no such reason. */
    @Nullable
    SyncReason refusal;

    @Nullable
    SyncReason pause;

    /** Why the work that awaits access has not returned to the space with the last answer; null if there is no such work or answer. */
    @Nullable
    SyncReason refusalOfWork;

    int failures;
    boolean wasTooEarly;

    /** Whether the changes were refused as they were made. The present state may pass, since it lacks the values that were removed. */
    boolean sendsState;

    /** Whether the server could not read joined changes. It can name the unreadable ones if it gets them as they were made. */
    boolean sendsAsMade;

    /** What is left of an upload, the version from which it was made, and the progress of that or of a download. */
    final Deque<byte[]> parts = new ArrayDeque<>(0);

    VersionVector uploadFrom = VersionVector.empty();
    long doneBytes;
    long totalBytes;

    /** The futures of the application: those whose changes are in the present upload, and those that came later. */
    final List<CompletableFuture<Void>> covered = new ArrayList<>(0);

    final List<CompletableFuture<Void>> waiting = new ArrayList<>(0);

    /* Futures complete after the status has changed, so that those who wait see it. */
    private final List<Runnable> outcomes = new ArrayList<>(0);

    /** Creates the track of a space about which nothing is known yet. {@code offline} is null if there is a connection. */
    Track(String space, Executor callbacks, Overview overview, @Nullable SyncReason offline, List<Work> setAside) {
        this.space = space;
        this.callbacks = callbacks;
        this.overview = overview;
        boolean isUnsent = setAside.stream().anyMatch(work -> work.awaitsAccess() || work.isHeldBack());
        State state = offline != null ? State.OFFLINE : isUnsent ? State.SENDING : State.RECEIVING;
        report = new Observed<>(report(state, isUnsent, 0, 0, offline, false, setAside.size()), callbacks);
        overview.update(space, report.get());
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

    /** Returns whether it was last dropped in order to get it again from a server that has deleted it or was restored. */
    boolean wasRestarted() {
        return dropReason.kind() == SyncReason.Kind.DELETED || dropReason.kind() == SyncReason.Kind.RESTORED;
    }

    /** Records a local change. Thread-safe. */
    void edited() {
        statusLock.lock();
        try {
            edits.incrementAndGet();
            SyncReport last = report.get();
            SyncStatus before = last.status();
            if (!before.hasUnsent()) {
                State state = before.state() == State.STORED ? State.SENDING : before.state();
                SyncStatus after =
                        new SyncStatus(state, true, before.doneBytes(), before.totalBytes(), before.reason());
                set(new SyncReport(after, last.reason(), last.hasSynced(), last.setAside()));
            }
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
    void publish(@Nullable SyncReason offline, boolean isAsking, List<Work> setAside) {
        statusLock.lock();
        try {
            boolean awaitsAccess = setAside.stream().anyMatch(Work::awaitsAccess);
            SyncReason whyHeldBack = heldBack.reason(setAside);
            boolean hasLateEdits = editsSetAside != NO_EDIT && editsSetAside != edits.get();
            boolean isUnsent = hasUnsent() || !parts.isEmpty() || awaitsAccess || hasLateEdits || whyHeldBack != null;
            SyncReason refused = refusal == null && isUnsent ? retries.retried : refusal;
            refused = refused == null && awaitsAccess ? refusalOfWork : refused;
            refused = refused == null ? whyHeldBack : refused;
            SyncReason reason;
            State state;
            if (isDenied) {
                state = State.DENIED;
                reason = Reasons.NO_ACCESS;
            } else if (offline != null || pause != null) {
                state = State.OFFLINE;
                reason = offline != null ? offline : pause;
            } else if (refused != null) {
                state = State.REFUSED;
                reason = refused;
            } else {
                boolean isReceiving = isAsking || isOutdated || isUnchecked;
                state = isUnsent ? State.SENDING : isReceiving ? State.RECEIVING : State.STORED;
                reason = null;
            }
            set(report(state, isUnsent, doneBytes, totalBytes, reason, hasSynced, setAside.size()));
            outcomes.forEach(callbacks::execute);
            outcomes.clear();
        } finally {
            statusLock.unlock();
        }
    }

    @GuardedBy("statusLock")
    private void set(SyncReport next) {
        boolean hasNothingToSend = !next.status().hasUnsent() && next.setAside() == 0;
        overview.update(space, isLeft || (next.state() == State.DENIED && hasNothingToSend) ? null : next);
        report.set(next);
    }

    /** Lets a future complete with the upload that has some local changes, if that has begun. Returns false if it has not. */
    boolean joinUpload(long neededEdits, CompletableFuture<Void> future) {
        if (neededEdits == NO_EDIT) {
            return false;
        } else if (sentEdits >= neededEdits) {
            outcomes.add(() -> future.complete(null));
            return true;
        }
        return !parts.isEmpty() && uploadEdits >= neededEdits && covered.add(future);
    }

    /** Gives up the present upload. The next one is made from the server's version. */
    void dropUpload() {
        parts.clear();
        doneBytes = 0;
        totalBytes = 0;
        waiting.addAll(covered);
        covered.clear();
    }

    /** Forgets what the server has said on this connection. */
    void startOver() {
        dropUpload();
        server = null;
        refusal = null;
        refusalOfWork = null;
        retries.retried = null;
        wasTooEarly = false;
        sendsState = false;
        sendsAsMade = false;
        heldBack.tryAgain();
    }

    void refuse(SyncReason reason) {
        dropUpload();
        refusal = reason;
        retries.refused();
        fail(reason);
    }

    void completeCovered() {
        covered.forEach(future -> outcomes.add(() -> future.complete(null)));
        covered.clear();
    }

    void fail(SyncReason reason) {
        waiting.addAll(covered);
        covered.clear();
        waiting.forEach(future -> outcomes.add(() -> future.completeExceptionally(new SyncException(space, reason))));
        waiting.clear();
    }

    /** Fails a future that it does not keep. Thread-safe. */
    void fail(CompletableFuture<Void> future, SyncReason reason) {
        callbacks.execute(() -> future.completeExceptionally(new SyncException(space, reason)));
    }
}
