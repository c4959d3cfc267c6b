// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.RightsRule;
import org.crdt4j.internal.TwinOwner;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.compaction.TraceWarning;
import org.crdt4j.replica.inspect.HeapSize;
import org.crdt4j.replica.message.EmptySince;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.rights.Reclaiming;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ReplicaLock;

/** The work that a host does for a replica at intervals: it measures the heap, drops old traces, and looks after expiry and rights. Thread-safe. */
@InternalApi
public final class Housekeeping {

    private final Replica replica;
    private final ReplicaParts parts;
    private final ReplicaState state;
    private final ReplicaLock lock;

    Housekeeping(ReplicaHost host) {
        replica = host.replica;
        parts = host.parts;
        state = host.parts.state();
        lock = host.parts.lock();
    }

    /** Measures the heap that the replica's data takes, without its listeners and its fixed parts. Visits all of it, under the lock. */
    public long heap() {
        return lock.reading(() -> HeapSize.of(state));
    }

    /** The bytes of heap that the data of a replica takes, and those that the indexes of its tables take in addition. */
    public record Heap(long data, long indexes) {}

    /** Like {@link #heap}, and also measures the indexes of tables. */
    public Heap heapWithIndexes() {
        HeapSize.Sizes sizes = lock.reading(() -> HeapSize.withIndexes(state));
        return new Heap(sizes.data(), sizes.indexes());
    }

    /** Returns an estimate of the heap that reads of records and of indexes have kept since the last call. It also frees the originals of collected twins. */
    public long takeKeptBytes() {
        TwinOwner.dropUnused();
        return state.takeKeptBytes();
    }

    /** Returns the most heap that the copies of mutable values in the kept records take. */
    public long twinBytes() {
        return state.twinBytes();
    }

    /** Frees the records that reads have kept. Visits all objects, under the lock. */
    public void dropKeptReads() {
        lock.reading(() -> {
            state.dropKeptReads();
            return true;
        });
    }

    /**
     * Drops the traces that are old enough, if the application has chosen to forget.
     *
     * @param mayWrite whether the replica may make the events that record the age of traces and remove them. Some replica of the log has to, at intervals
     */
    public void forget(boolean mayWrite) {
        if (parts.automation().forgets()) {
            lock.changing(() -> {
                parts.automation().compactor().forget(mayWrite);
                return parts.finishUpdate();
            });
        }
    }

    /** Returns the events whose traces may be dropped, because the application has chosen to forget and they are old enough. */
    public VersionVector forgottenEvents() {
        return lock.reading(() -> state.forgotten().events());
    }

    /**
     * Lets empty objects stay beyond the retention, so that a peer which has missed their deletion gets only them instead of all objects.
     * Those with only {@linkplain #forgottenEvents forgotten events} are dropped all the same.
     *
     * @param most if more are past the retention, all of them are dropped
     */
    public void keepEmptyObjects(int most) {
        lock.reading(() -> {
            state.keepEmptyObjects(most);
            return true;
        });
    }

    /** Returns whether some object may be empty. */
    public boolean hasEmptyObjects() {
        return lock.reading(() -> state.objects().emptyCount() > 0);
    }

    /** Lets the retention of the empty objects that a version covers count from a time. Must be called while loading, for the earliest time first. */
    public void emptySince(long millis, VersionVector events) {
        lock.reading(() -> {
            state.objects().restore(new EmptySince(millis, events));
            return true;
        });
    }

    /** Logs a warning if traces of removed data are kept, and outweigh the live data many times; returns whether it did. Visits all data. */
    public boolean warnOfTraces() {
        return !parts.automation().forgets() && lock.reading(() -> TraceWarning.warn(replica.name(), state));
    }

    /**
     * Returns the milliseconds before which nothing expires, or {@link Long#MAX_VALUE} if nothing can expire. Unlike other methods, it may be
     * called by the log that gets an event.
     */
    public long millisUntilExpiry() {
        return lock.call(() -> parts.expiry().millisUntilDue());
    }

    /**
     * Removes the expired entries of expiring maps, and applies the times to live only to some objects.
     *
     * @return the milliseconds before which none of these expires, or {@link Long#MAX_VALUE}
     */
    public long expireOnly(Predicate<String> names) {
        return lock.maintaining(() -> {
            long millis = parts.expiry().expireOnly(names);
            var unused = parts.finishUpdate();
            return millis;
        });
    }

    /** Returns the replicas that have rights in any bounded counter. Visits all objects, under the lock. */
    public Set<ReplicaId> ownersOfRights() {
        return lock.reading(() -> Reclaiming.owners(state.objects()));
    }

    /** Returns the names of the application's objects that are not empty. Unlike {@link Replica#names}, it computes no fingerprints. */
    public List<String> names() {
        return lock.reading(() -> state.objects().all().stream()
                .filter(entry -> !ObjectNames.isInternal(entry.name()) && !entry.isEmpty())
                .map(entry -> entry.name())
                .toList());
    }

    /** Sets which replica IDs get the rights of bounded counters that this replica creates or transfers. */
    public void setRightsRule(RightsRule rule) {
        state.replicaId().setRightsRule(rule);
    }

    /** Sets what returns, for the name of an object, the time that new operations on it have to follow. It is called within updates. */
    public void setAbsentOperations(Function<String, HybridTimestamp> latest) {
        state.replicaId().setAbsentOperations(latest);
    }

    /** Sets whether the times to live apply only when the host calls {@code expire}, and not also before a digest. */
    public void expireObjectsOnlyOnCall(boolean isOnCall) {
        lock.run(() -> parts.expiry().keepObjects(isOnCall));
    }
}
