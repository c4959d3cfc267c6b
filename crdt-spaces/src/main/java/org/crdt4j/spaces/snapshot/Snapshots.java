// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.history.Archive;
import org.crdt4j.spaces.lease.Takeovers;
import org.crdt4j.spaces.loaded.DeviceLog;
import org.crdt4j.spaces.loaded.KeptDeletions;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.log.LogTail;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.spaces.threads.Jobs;
import org.jspecify.annotations.Nullable;

/**
 * Replaces long logs by snapshots. They have exactly the changes up to their position: they are made from the store, or from a loaded
 * space that has nothing but the entries of its head. Thread-safe.
 */
public final class Snapshots {

    private static final long SMALL_HEAP_BYTES = 256 << 10;

    private final Settings settings;
    private final Store store;
    private final LoadedSpaces spaces;
    private final Copies copies;
    private final Archive archive;
    private final Predicate<String> hasUnsent;
    private final BiConsumer<String, LogRead> beforeSnapshot;
    /* on a device, the events of a space that its server has */
    private final BiFunction<String, Integer, VersionVector> confirmed;
    private final Diagnostics diagnostics;
    private final Jobs jobs;
    private final Set<String> required = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasWarnedOfTraces = new AtomicBoolean();

    public Snapshots(
            Settings settings,
            Store store,
            LoadedSpaces spaces,
            Archive archive,
            Predicate<String> hasUnsent,
            BiConsumer<String, LogRead> beforeSnapshot,
            BiFunction<String, Integer, VersionVector> confirmed,
            Executor executor,
            Diagnostics diagnostics) {
        this.settings = settings;
        this.store = store;
        this.confirmed = confirmed;
        this.spaces = spaces;
        copies = new Copies(settings);
        this.archive = archive;
        this.hasUnsent = hasUnsent;
        this.beforeSnapshot = beforeSnapshot;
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

    /* A snapshot would have to keep the unsent changes. The client asks again when it has sent everything. */
    private boolean isPutOff(String space, long logBytes) {
        return hasUnsent.test(space) && logBytes < DeviceLog.UNSENT_BYTES;
    }

    private void make(String space) {
        LoadedSpace present = spaces.cache.peek(space);
        if (present != null && isPutOff(space, present.tail())) {
            return; // before the log is read, since a busy client asks after each upload
        }
        boolean isRequired = required.remove(space);
        forget(space);
        LoadedSpace loaded = spaces.cache.peek(space);
        Subscription turn = spaces.largeCopies.beginSnapshot(loaded == null ? store.size(space) : loaded.logBytes());
        try {
            make(space, loaded, isRequired);
        } finally {
            turn.close();
        }
    }

    private void make(String space, @Nullable LoadedSpace loaded, boolean isRequired) {
        long tail = loaded == null ? 0 : loaded.tail();
        LogRead whole = new LogRead(store, space, 0);
        long bytes = whole.snapshotBytes;
        if (LogTail.isWorthASnapshot(whole) || (isRequired && whole.changes > 0)) {
            /* The copy in memory may be ahead of the log that was read, by changes that a device has not sent yet. */
            LogRead source = settings.isClient() ? whole : fromMemory(space, whole);
            if (isPutOff(space, Math.max(tail, whole.changeBytes))) { // the application has made a change meanwhile
                return;
            }
            UnsentPushes unsent = settings.isClient()
                    ? UnsentPushes.of(settings, space, whole, confirmed.apply(space, whole.head.generation()))
                    : null;
            if (unsent != null && unsent.areMostOfTheLog() && hasUnsent.test(space)) {
                return;
            }
            /* Events that were withdrawn since the read may count as confirmed by now, but the read has their refused content. */
            if (settings.isClient() && new LogRead(store, space, whole.head.position()).hasReplacements()) {
                return;
            }
            if (unsent == null) {
                beforeSnapshot.accept(space, whole);
            }
            Consumer<Replica> compaction = copy -> {
                whole.release(); // the copy has all of it now
                compact(space, copy);
            };
            List<byte[]> state =
                    unsent == null ? copies.stateOf(space, source, compaction) : unsent.snapshot(compaction);
            if (archive.snapshot(store, space, source.head, Entries.pack(state))) {
                Takeovers.prune(store, space, whole.head.generation());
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
        ReplicaLog log = ReplicaLog.of(copy);
        log.forget(false);
        if (ClientsMark.isSet(store, space)) {
            log.keepEmptyObjects(KeptDeletions.limit(log.heap()));
        }
        if (!hasWarnedOfTraces.get() && log.warnOfTraces()) {
            hasWarnedOfTraces.set(true);
        }
    }

    /* Decoding a small state costs far less than replaying its log. Encoding a large one would hold up its writers. */
    private LogRead fromMemory(String space, LogRead whole) {
        LoadedSpace loaded = spaces.cache.acquireIfReady(space);
        if (loaded == null) {
            return whole;
        }
        try {
            if (loaded.isUsedByOthers() || loaded.heapBytes() > SMALL_HEAP_BYTES) {
                return whole;
            }
            LoadedSpace.AtHead<List<byte[]>> state = loaded.atHead(Copies::encode);
            loaded.replica().trim(); // it would keep what it has sent, which its size does not include
            Store.Head head = state.head();
            boolean isCurrent =
                    head.generation() == whole.head.generation() && head.position() >= whole.head.position();
            /* After a restore that is not noticed yet, a read may have skipped entries. A commit under the lease rules that out. */
            boolean isSafe = state.isExact() && loaded.hasCommittedUpTo(head);
            return isSafe && isCurrent ? LogRead.ofState(space, head, state.result()) : whole;
        } finally {
            spaces.cache.releaseUnused(loaded);
        }
    }

    public boolean isIdle() {
        return jobs.isIdle();
    }
}
