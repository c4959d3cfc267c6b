// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaCounters;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.store.UnencodableObjects;

/**
 * The statistics of a replica since it was opened.
 *
 * @param objects objects that it knows
 * @param localEvents events that it has made
 * @param pushesApplied pushed events of other replicas that it has applied
 * @param holes pushed events and parts of objects that arrived before their dependencies; the events wait, the parts are sent again
 * @param rowsJoined rows of answers and scans that it has joined
 * @param answersCompleted answers and scans that it has joined completely, after which its version could grow
 * @param scansCompleted the scans among them
 * @param divergences how often a peer with the same version had different content; each case indicates a fault
 * @param collected empty objects that it has dropped
 * @param refused refused messages and rows, and objects that could not be sent or stored completely, by exception name;
 * {@code StorageFailure} is counted once if the storage has failed, see {@link #hasStorageFailed}; {@code RefusedByPeer} counts
 * the reports of {@link Replica#onRefusedByPeer}, and {@code TypeConflict} those of {@link Replica#onTypeConflict}
 * @param listenerFailures listener calls that threw an exception
 * @param pendingOperations received operations that cannot be applied yet because others are missing
 * @param missingOperations those missing operations; if this does not return to 0, something is lost
 * @param waiting threads in {@link Replica#await}
 * @param linkedGroups groups of objects that were changed together and so are sent together; at most 65,536 are recorded
 * @param identities how often this replica has taken a new replica ID, because it was retired or another replica used the previous one
 * @param behind for each origin, how many events this replica lacks compared with the latest version received from a peer; a number that
 * stays means that answers do not get through
 */
public record ReplicaStats(
        int objects,
        long localEvents,
        long pushesApplied,
        long holes,
        long rowsJoined,
        long answersCompleted,
        long scansCompleted,
        long divergences,
        long collected,
        Map<String, Long> refused,
        long listenerFailures,
        long pendingOperations,
        long missingOperations,
        int waiting,
        int linkedGroups,
        long identities,
        Map<ReplicaId, Long> behind) {

    private static final String STORAGE_FAILURE = "StorageFailure";

    /**
     * Returns whether the storage has failed. The replica then refuses all changes until it is reopened; {@link Replica#storageFailure} has
     * the reason.
     */
    public boolean hasStorageFailed() {
        return refused.containsKey(STORAGE_FAILURE);
    }

    /** Returns the current statistics. */
    static ReplicaStats of(ReplicaState state, long listenerFailures, int waiting, boolean hasStorageFailed) {
        ReplicaCounters counters = state.counters();
        long pending = 0;
        long missing = 0;
        for (OperationObject<?, ?, ?, ?> object : state.objects().withPendingOperations()) {
            pending += object.pending();
            missing += object.missing().size();
        }
        return new ReplicaStats(
                state.objects().size(),
                counters.get(Metric.LOCAL_EVENTS),
                counters.get(Metric.PUSHES_APPLIED),
                counters.get(Metric.HOLES),
                counters.get(Metric.ROWS_JOINED),
                counters.get(Metric.ANSWERS_COMPLETED),
                counters.get(Metric.SCANS_COMPLETED),
                counters.get(Metric.DIVERGENCES),
                counters.get(Metric.COLLECTED),
                refused(counters, state.objects().withheld(), hasStorageFailed),
                listenerFailures,
                pending,
                missing,
                waiting,
                state.history().atomic().all().size(),
                counters.get(Metric.IDENTITIES),
                counters.behind(state.version()));
    }

    private static Map<String, Long> refused(
            ReplicaCounters counters, UnencodableObjects withheld, boolean hasStorageFailed) {
        Map<String, Long> all = new TreeMap<>(counters.refused());
        withheld.failures().forEach((failure, count) -> all.merge(failure, count, Long::sum));
        if (counters.get(Metric.REFUSED_BY_PEERS) > 0) {
            all.put("RefusedByPeer", counters.get(Metric.REFUSED_BY_PEERS));
        }
        if (counters.get(Metric.TYPE_CONFLICTS) > 0) {
            all.put("TypeConflict", counters.get(Metric.TYPE_CONFLICTS));
        }
        if (hasStorageFailed) {
            all.put(STORAGE_FAILURE, 1L);
        }
        return Map.copyOf(all);
    }
}
