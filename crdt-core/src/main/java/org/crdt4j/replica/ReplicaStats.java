// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.objects.Metric;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.UnencodableObjects;

/**
 * What a replica has counted since it was opened.
 *
 * @param objects objects that it knows
 * @param localEvents events that it has made
 * @param pushesApplied fresh events of others that it has applied
 * @param holes fresh events, and parts of objects, that came before others on which they build: events wait for these, parts come again
 * @param rowsJoined rows of answers and scans that it has joined
 * @param answersCompleted answers and scans that it has joined whole, after which its version could grow
 * @param scansCompleted the scans among them
 * @param divergences times that a peer of the same version had another content: each is a mistake somewhere
 * @param collected empty objects that it has dropped
 * @param refused refused messages and rows, and objects that could not be sent or kept whole, by the name of the refusal; {@code
 *     StorageFailure} stands there once if the storage has failed, see {@link #hasStorageFailed}
 * @param listenerFailures listeners that threw
 * @param pendingOperations operations that came and cannot take effect yet, since others did not come
 * @param missingOperations those others; if this does not go back to 0, something is lost
 * @param waiting threads in {@link Replica#await}
 * @param linkedGroups groups of objects that were changed together and therefore travel together; at most 65,536 are remembered
 * @param identities times that this replica has taken a new identity, because it had been retired, or another acted under
 *     the one before
 * @param behind by replica, how many numbers of its events the peer had that told its version last, and this replica had not; what
 *     this replica lacks comes when it pulls, so a number that stays says that answers do not get through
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
     * Whether the storage has failed. Then the replica refuses everything until it is opened again; {@link Replica#storageFailure} has the
     * reason.
     *
     * @return whether it has
     */
    public boolean hasStorageFailed() {
        return refused.containsKey(STORAGE_FAILURE);
    }

    /** What was counted until now. */
    static ReplicaStats of(ReplicaCounters counters, ReplicaState state, int waiting, boolean hasStorageFailed) {
        long pending = 0;
        long missing = 0;
        for (OperationObject<?, ?, ?, ?> object : state.operationBased()) {
            if (object.pending() > 0) {
                pending += object.pending();
                missing += object.missing().size();
            }
        }
        return new ReplicaStats(
                state.objects().all().size(),
                counters.get(Metric.LOCAL_EVENTS),
                counters.get(Metric.PUSHES_APPLIED),
                counters.get(Metric.HOLES),
                counters.get(Metric.ROWS_JOINED),
                counters.get(Metric.ANSWERS_COMPLETED),
                counters.get(Metric.SCANS_COMPLETED),
                counters.get(Metric.DIVERGENCES),
                counters.get(Metric.COLLECTED),
                refused(counters, state.withheld(), hasStorageFailed),
                counters.get(Metric.LISTENER_FAILURES),
                pending,
                missing,
                waiting,
                state.atomicEvents().all().size(),
                counters.get(Metric.IDENTITIES),
                counters.behind(state.version()));
    }

    private static Map<String, Long> refused(
            ReplicaCounters counters, UnencodableObjects withheld, boolean hasStorageFailed) {
        Map<String, Long> all = new TreeMap<>(counters.refused());
        withheld.failures().forEach((failure, count) -> all.merge(failure, count, Long::sum));
        if (hasStorageFailed) {
            all.put(STORAGE_FAILURE, 1L);
        }
        return Map.copyOf(all);
    }
}
