// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import org.crdt4j.replica.ReplicaLog;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.List;
import java.util.concurrent.Executor;
import org.crdt4j.crdt.Stability;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.lease.Takeovers;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.log.LogTail;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.Jobs;

/**
 * Replaces long logs by snapshots. They are made from the store alone, so any process can make them, and they have exactly the changes up to
 * their position. Thread-safe.
 */
public final class Snapshots {

    private final Settings settings;
    private final Store store;
    private final LoadedSpaces spaces;
    private final Copies copies;
    private final Archive archive;
    private final Diagnostics diagnostics;
    private final Jobs jobs;
    private final AtomicBoolean hasWarnedOfTraces = new AtomicBoolean();

    public Snapshots(
            Settings settings,
            Store store,
            LoadedSpaces spaces,
            Archive archive,
            Executor executor,
            Diagnostics diagnostics) {
        this.settings = settings;
        this.store = store;
        this.spaces = spaces;
        copies = new Copies(settings);
        this.archive = archive;
        this.diagnostics = diagnostics;
        jobs = new Jobs(executor, this::make, failure -> diagnostics.failed("a snapshot cannot be made now", failure));
    }

    public void request(String space) {
        jobs.request(space);
    }

    private void make(String space) {
        LoadedSpace loaded = spaces.cache.peek(space);
        long tail = loaded == null ? 0 : loaded.tail();
        LogRead whole = new LogRead(store, space, 0);
        long bytes = whole.snapshotBytes;
        if (LogTail.isWorthASnapshot(whole)) {
            List<byte[]> state = copies.stateOf(space, whole, this::dropOldTraces);
            if (archive.snapshot(store, space, whole.head, Entries.pack(state))) {
                Takeovers.prune(store, space, whole.head.generation());
                diagnostics.snapshots.increment();
            }
            bytes = Replay.size(state);
        }
        if (loaded != null) {
            loaded.snapshotMade(tail, bytes);
        }
    }

    private void dropOldTraces(Replica copy) {
        ReplicaLog log = ReplicaLog.of(copy);
        log.forget(false);
        if (!hasWarnedOfTraces.get() && log.warnOfTraces()) {
            hasWarnedOfTraces.set(true);
        }
    }

    public boolean isIdle() {
        return jobs.isIdle();
    }
}
