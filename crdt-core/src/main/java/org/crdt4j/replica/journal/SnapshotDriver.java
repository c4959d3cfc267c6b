// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.replica.SnapshotWriter;
import org.jspecify.annotations.Nullable;

/**
 * Brings snapshots to their end, whether or not further changes come. It takes the replica's lock for one portion at a time, so its callers
 * must not hold that lock. Thread-safe.
 */
public final class SnapshotDriver {

    /* A snapshot at opening or closing leaves this much room for the journal that follows it. */
    private static final long SPARE_BYTES = 2 << 20;

    private final Journal journal;
    private final AtomicReference<@Nullable Runnable> waitingTask = new AtomicReference<>();
    private volatile boolean isOpen;

    SnapshotDriver(Journal journal) {
        this.journal = journal;
    }

    /** Notes a snapshot that a change has begun. The storage continues it when that change has released the lock. */
    void begun(Checkpoint snapshot, SnapshotWriter writer) {
        waitingTask.set(() -> new Task(snapshot, writer).submit());
    }

    /**
     * Must follow each change. A thread that has stored records faster than the snapshot advances helps with it, which bounds disk and heap.
     *
     * @param hasAppended whether the change has stored a record
     */
    public void afterChange(boolean hasAppended) {
        Runnable task = isOpen && waitingTask.get() != null ? waitingTask.getAndSet(null) : null;
        if (task != null) {
            task.run();
        }
        if (!hasAppended) {
            return;
        }
        Checkpoint snapshot = journal.running();
        while (snapshot != null && journal.sizes.areRecordsAheadOf(snapshot.dataBytes()) && step(snapshot)) {
            journal.force(); // lets the storage write the portion
        }
        if (journal.sizes.areRecordsAhead() && journal.isSettling()) {
            journal.settle();
        }
    }

    /** Writes the snapshot that earlier runs have left due. Until this call, no other thread uses the replica. */
    public void opened() {
        finishIfDue();
        isOpen = true;
    }

    /** Completes a snapshot that is due or in progress, if the storage has room for it. A failure is logged, since the records remain. */
    void finishIfDue() {
        try {
            OptionalLong free = journal.lock.call(
                    () -> isDue() ? OptionalLong.of(journal.roomForSnapshot()) : OptionalLong.empty());
            if (!free.isPresent()) {
                return;
            }
            long room = free.getAsLong() - SPARE_BYTES;
            boolean isOver = false;
            while (!isOver) {
                journal.workAll();
                isOver = journal.lock.call(() -> !isDue() || journal.advanceWithin(room));
                journal.force();
            }
            journal.settle();
        } catch (Throwable failure) {
            Journal.logUnwritten(failure);
        }
    }

    /**
     * Writes a snapshot that begins after this call, so that it has nothing that was removed before.
     *
     * @param checkReady runs under the lock before each portion, and throws if the replica cannot be used
     */
    public void writeNew(Runnable checkReady) {
        Optional<Checkpoint> earlier = journal.lock.call(() -> {
            checkReady.run();
            return Optional.ofNullable(journal.running());
        });
        while (earlier.isPresent() && step(earlier.get())) {
            journal.force();
        }
        long completedBefore = journal.lock.call(journal::snapshotsCompleted);
        boolean isOver = false;
        while (!isOver) {
            journal.workAll();
            isOver = journal.lock.call(() -> {
                checkReady.run();
                return journal.snapshotsCompleted() > completedBefore || journal.advance(); // updates advance it too
            });
            journal.force(); // lets the storage write the portion while no other thread waits for this one
        }
        journal.settle(refusal -> {
            throw refusal;
        });
    }

    /* Writes a portion, and returns whether the snapshot needs more. */
    private boolean step(Checkpoint snapshot) {
        snapshot.prepare();
        return journal.lock.call(() -> {
            if (isRunning(snapshot)) {
                journal.tryToAdvance();
            }
            return isRunning(snapshot);
        });
    }

    private boolean isDue() {
        return !journal.hasFailed() && journal.isDue();
    }

    private boolean isRunning(Checkpoint snapshot) {
        return journal.running() == snapshot && !journal.hasFailed();
    }

    /** Writes one portion on the thread of the storage, which can then put it on the disk before the next one is made. */
    private final class Task implements Runnable {

        private final Checkpoint snapshot;
        private final SnapshotWriter writer;
        private volatile @Nullable Thread submitting;

        Task(Checkpoint snapshot, SnapshotWriter writer) {
            this.snapshot = snapshot;
            this.writer = writer;
        }

        void submit() {
            submitting = Thread.currentThread();
            writer.execute(this);
            submitting = null;
        }

        @Override
        public void run() {
            try {
                while (step(snapshot)) {
                    if (submitting != Thread.currentThread()) { // otherwise a further task would only deepen the stack
                        new Task(snapshot, writer).submit();
                        return;
                    }
                }
            } catch (Throwable failure) { // the next change reports a failure of the storage
                Journal.logUnwritten(failure);
            }
        }
    }
}
