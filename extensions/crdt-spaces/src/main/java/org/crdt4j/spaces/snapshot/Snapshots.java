// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.lease.Continuation;
import org.crdt4j.spaces.lease.Takeovers;
import org.crdt4j.spaces.loaded.KeptDeletions;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.log.LogTail;
import org.crdt4j.spaces.memory.UploadShares;
import org.crdt4j.spaces.replica.host.Housekeeping;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.Jobs;
import org.jspecify.annotations.Nullable;

/**
 * Replaces long logs by snapshots. They have exactly the changes up to their position: they are made from the store, or from a loaded
 * space that has nothing but the entries of its head. Thread-safe.
 */
public final class Snapshots {

    private final Store store;
    private final LoadedSpaces spaces;
    private final Archive archive;
    private final SnapshotSource source;
    private final Diagnostics diagnostics;
    private final Jobs jobs;
    private final Set<String> required = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasWarnedOfTraces = new AtomicBoolean();

    public Snapshots(
            Store store,
            LoadedSpaces spaces,
            Archive archive,
            SnapshotSource source,
            Executor executor,
            Diagnostics diagnostics) {
        this.store = store;
        this.spaces = spaces;
        this.archive = archive;
        this.source = source;
        this.diagnostics = diagnostics;
        jobs = new Jobs(executor, this::make, failure -> diagnostics.failed("a snapshot cannot be made now", failure));
    }

    public void request(String space) {
        jobs.request(space);
    }

    /** Like {@link #request}, however short the log is. */
    public void require(String space) {
        required.add(space);
        request(space);
    }

    /* It keeps no reference to the space while it waits, since an upload may need that room. */
    private void make(String space) {
        if (isPutOff(space)) {
            return; // before the log is read, since a busy client asks after each upload
        }
        boolean isRequired = required.remove(space);
        forget(space);
        long logBytes = logBytesOf(space);
        long amongUploads = UploadShares.isLarge(logBytes) ? spaces.uploads.partOf(logBytes) : 0;
        long bytes = spaces.budget.isLargeSnapshot(logBytes) ? spaces.largeEncodings.capacity() : 0;
        spaces.uploads.large().take(amongUploads);
        long taken = 0;
        try {
            spaces.largeEncodings.take(bytes);
            taken = bytes;
            make(space, spaces.cache.peek(space), isRequired);
        } finally {
            spaces.largeEncodings.release(taken);
            spaces.uploads.large().release(amongUploads);
        }
    }

    private boolean isPutOff(String space) {
        LoadedSpace loaded = spaces.cache.peek(space);
        return loaded != null && source.isPutOff(space, loaded.tail());
    }

    private long logBytesOf(String space) {
        LoadedSpace loaded = spaces.cache.peek(space);
        return loaded == null ? store.size(space) : loaded.logBytes();
    }

    private void make(String space, @Nullable LoadedSpace loaded, boolean isRequired) {
        long tail = loaded == null ? 0 : loaded.tail();
        LogRead whole = new LogRead(store, space, 0);
        long bytes = whole.snapshotBytes;
        if (LogTail.isWorthASnapshot(whole) || (isRequired && whole.changes > 0)) {
            /* The application may have made a change meanwhile. */
            SnapshotSource.Plan plan =
                    source.isPutOff(space, Math.max(tail, whole.changeBytes)) ? null : source.plan(space, whole);
            if (plan == null) {
                return;
            }
            List<byte[]> state = plan.content().apply(copy -> {
                whole.release(); // the copy has all of it now
                compact(space, copy);
            });
            if (archive.snapshot(store, space, plan.head(), Entries.pack(state))) {
                Takeovers.prune(store, space, whole.head.generation());
                Continuation.prune(store, space, whole.head.generation());
                diagnostics.snapshots.increment();
            }
            bytes = Replay.size(state);
        }
        if (loaded != null) {
            loaded.snapshotMade(tail, bytes);
        }
    }

    /* The upkeep does this at intervals. A log that grows quickly should not wait for it. */
    private void forget(String space) {
        LoadedSpace loaded = spaces.cache.acquireIfReady(space);
        if (loaded != null) {
            try {
                ApplicationCode.run(loaded::forget); // it waits for an update that is in progress
            } finally {
                spaces.cache.releaseUnused(loaded);
            }
        }
    }

    private void compact(String space, Replica copy) {
        Housekeeping housekeeping = ReplicaHost.of(copy).housekeeping();
        housekeeping.forget(false);
        if (ClientsMark.isSet(store, space)) {
            housekeeping.keepEmptyObjects(KeptDeletions.limit(housekeeping.heap()));
        }
        if (!hasWarnedOfTraces.get() && housekeeping.warnOfTraces()) {
            hasWarnedOfTraces.set(true);
        }
    }

    public boolean isIdle() {
        return jobs.isIdle();
    }
}
