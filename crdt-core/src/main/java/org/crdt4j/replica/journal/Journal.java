// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * What a replica keeps: it says when a snapshot is due, and remembers that something could not be kept. Such a replica must not go
 * on: it has in memory what it would not have after a restart, and nobody may hear of that.
 */
public final class Journal {

    private static final long MIN_RECORD_BYTES = 1 << 20;

    private final JournalStorage storage;
    private final FieldOrders fieldOrders = new FieldOrders();
    private long recordBytes;
    private long snapshotBytes;
    private volatile @Nullable Checkpoint checkpoint;
    private volatile JournalStorage.@Nullable Snapshot writer;
    private volatile JournalStorage.@Nullable Snapshot completed;

    /* whether the records cannot stay, since they are of another identity */
    private boolean isNeeded;

    private volatile boolean failed;
    private volatile @Nullable Throwable reason;
    private @Nullable RuntimeException untold;

    public Journal(JournalStorage storage) {
        this.storage = storage;
    }

    /** Whether there is no storage, so that a replica that ends is not back. */
    public boolean keepsNothing() {
        return storage.keepsNothing();
    }

    public boolean hasFailed() {
        return failed;
    }

    /** What went wrong with the storage; empty as long as nothing did. */
    public Optional<String> failure() {
        Throwable thrown = reason;
        return failed
                ? Optional.of(thrown == null ? "unknown" : String.valueOf(thrown.getMessage()))
                : Optional.empty();
    }

    private String failureText() {
        return "the storage has failed: open the replica again when the reason is gone ("
                + failure().orElse("unknown") + ")";
    }

    public void append(Supplier<byte[]> record) {
        if (storage.keepsNothing()) {
            return;
        }
        guarded(() -> {
            byte[] bytes = record.get();
            storage.append(bytes);
            recordBytes += bytes.length;
            Checkpoint current = checkpoint;
            if (current != null) {
                current.add(bytes);
            }
        });
    }

    /** Returns when all that was appended before survives. To be called before anybody hears of it. Thread-safe. */
    public void force() {
        if (failed) {
            RuntimeException failure = takeUntold();
            if (failure != null) {
                throw failure;
            }
            throw new IllegalStateException(failureText());
        }
        guarded(storage::force);
    }

    /** The same; returns whether it survives. If not, whoever made the event is told by {@link #force}. */
    public boolean isForced() {
        if (failed) {
            return false;
        }
        try {
            guarded(storage::force);
            return true;
        } catch (RuntimeException failure) { // thrown to whoever forces next
            synchronized (this) {
                untold = failure;
            }
            return false;
        }
    }

    private synchronized @Nullable RuntimeException takeUntold() {
        RuntimeException failure = untold;
        untold = null;
        return failure;
    }

    FieldOrders fieldOrders() {
        return fieldOrders;
    }

    /** Goes on with what the storage had when it was opened. */
    void resume(long snapshotSize, long recordsSize) {
        snapshotBytes = snapshotSize;
        recordBytes = recordsSize;
    }

    /** Whether a snapshot is being made, or the records outweigh the last one, and a mebibyte. */
    boolean isDue() {
        return checkpoint != null || recordBytes > Math.max(MIN_RECORD_BYTES, 2 * snapshotBytes);
    }

    /**
     * Makes a portion of a snapshot, the first one if none is being made; returns whether that was the last. Then the snapshot is kept in place
     * of the records. If it cannot be made, or lacks a value, the records stay, and it is not due again for a while.
     */
    public boolean advance(ReplicaState state) {
        if (storage.keepsNothing()) {
            return true;
        }
        Checkpoint current = checkpoint == null ? begin(state) : checkpoint;
        checkpoint = current;
        return keep(current, portion(current));
    }

    private Checkpoint begin(ReplicaState state) {
        Checkpoint begun = new Checkpoint(state);
        fieldOrders.records(state.codec()).forEach(begun::add);
        return begun;
    }

    /**
     * Does what a snapshot in the making needs no lock of the replica for.
     *
     * @param isPatient whether others can be expected to do it
     */
    public void work(boolean isPatient) {
        Checkpoint current = checkpoint;
        LargePart awaited = current == null ? null : current.awaited();
        if (awaited == null) {
            return;
        }
        JournalStorage.Snapshot begun = writer; // null for a moment, while the first portion is made
        if (!isPatient) {
            awaited.make();
        } else if (begun != null && awaited.pass()) {
            begun.execute(awaited::make);
        }
    }

    /** The same; returns when the next portion can be made without waiting, also the first one. */
    public void workAll() {
        Checkpoint current = checkpoint;
        LargePart awaited = current == null ? null : current.awaited();
        if (awaited != null) {
            awaited.await();
        } else if (current == null && !failed) {
            settle();
        }
    }

    /**
     * Makes a portion of a snapshot if one is due; returns whether it was.
     *
     * @param isPatient whether to leave that to a later change if the storage has much to write
     */
    public boolean advanceIfDue(ReplicaState state, ReplicaCounters counters, boolean isPatient) {
        boolean due = isDue();
        if (due && isStorageReady(isPatient)) {
            try {
                advance(state);
            } catch (LimitExceededException refusal) { // nothing is lost: the records are still there
                counters.refused(refusal);
            }
        }
        return due;
    }

    /* a storage cannot begin a snapshot while the one before is on its way to the disk */
    private boolean isStorageReady(boolean isPatient) {
        JournalStorage.Snapshot begun = writer;
        JournalStorage.Snapshot last = completed;
        return begun != null ? !isPatient || begun.isReady() : last == null || last.isReady();
    }

    /** Returns when the snapshot that was completed last survives. */
    public void settle() {
        JournalStorage.Snapshot last = completed;
        if (last != null) {
            guarded(last::settle);
        }
    }

    /** Makes a whole snapshot at once, of the replica as it is now. */
    public void beginAnew(ReplicaState state) {
        giveUp();
        isNeeded = true;
        try {
            boolean complete = false;
            while (!complete) {
                complete = advance(state);
                workAll();
            }
        } finally {
            isNeeded = false;
        }
    }

    private List<byte[]> portion(Checkpoint current) {
        boolean made = false;
        try {
            List<byte[]> portion = current.next();
            made = true;
            return portion;
        } finally {
            if (!made) {
                giveUp();
            }
        }
    }

    private boolean keep(Checkpoint made, List<byte[]> portion) {
        if (made.lacksValues()) {
            giveUp();
            if (isNeeded) {
                guarded(() -> transcribe(made.state()));
            }
            return true;
        }
        if (writer == null) {
            guarded(() -> writer = storage.beginSnapshot());
        }
        JournalStorage.Snapshot begun = Objects.requireNonNull(writer);
        for (byte[] part : portion) {
            checkRoom(begun, part);
            guarded(() -> begun.add(part));
        }
        if (made.isComplete()) {
            guarded(() -> complete(made, begun));
        }
        return made.isComplete();
    }

    private void complete(Checkpoint made, JournalStorage.Snapshot snapshot) {
        snapshot.complete();
        if (isNeeded) {
            snapshot.settle();
        }
        completed = snapshot;
        writer = null;
        checkpoint = null;
        snapshotBytes = made.bytes();
        recordBytes = 0;
    }

    private void checkRoom(JournalStorage.Snapshot snapshot, byte[] portion) {
        try {
            snapshot.checkRoom(portion);
        } catch (LimitExceededException refusal) {
            giveUp();
            throw refusal;
        }
    }

    /* what cannot be encoded now is in the storage as it was before */
    private void transcribe(ReplicaState state) {
        try (JournalStorage.Snapshot transcript = storage.beginSnapshot()) {
            long length = new StoredStateCopy(state, transcript).write(storage);
            transcript.complete();
            snapshotBytes = length;
            recordBytes = 0;
        }
    }

    private void giveUp() {
        snapshotBytes = Math.max(snapshotBytes, recordBytes);
        checkpoint = null;
        JournalStorage.Snapshot begun = writer;
        if (begun != null) {
            writer = null;
            begun.close();
        }
    }

    /** Closes the storage. A snapshot that is not complete is given up: the records are there. */
    public void close() {
        try {
            giveUp();
        } finally {
            storage.close();
        }
    }

    private void guarded(Runnable keeping) {
        boolean kept = false;
        try {
            keeping.run();
            kept = true;
        } catch (RuntimeException | Error thrown) {
            reason = thrown;
            throw thrown;
        } finally {
            if (!kept) {
                failed = true;
            }
        }
    }
}
