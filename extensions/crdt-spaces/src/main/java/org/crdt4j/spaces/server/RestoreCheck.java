// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.lease.MissedRestore;
import org.crdt4j.spaces.loaded.Continuations;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason.Kind;

/**
 * Finds out from the signed version of a client that the database was restored, although the store has not noticed it. The processes have then
 * kept their replica IDs, and give the numbers of lost events to new ones. So the pool of replica IDs is ended, as the store would have done.
 *
 * <p>If no such number was used in the space yet, the client brings the lost events back as usual. Otherwise the two copies cannot be merged,
 * and the client has to return to that of the server. A process that has used such a number but not stored it yet drops its changes.
 *
 * <p>Only a signed version counts. The client has it only if all its events were stored, since an answer waits for that commit, and a request
 * that fails {@linkplain Watch#forgetSigned forgets} what was signed for it.
 */
record RestoreCheck(Hub hub, Watch watch, LoadedSpace loaded) {

    /**
     * Compares the signed version with one that the space has had a moment ago.
     *
     * @throws Exchange.Decline if the client cannot be served with the present replica IDs, or not with its present copy
     */
    void check(VersionVector version) {
        SignedVersion shown = watch.signed;
        VersionSigner.Signing signing = watch.signing;
        if (shown == null || signing == null) {
            return;
        }
        VersionVector signed = shown.version();
        Set<ReplicaId> reused = reusedOf(signed, signing.stamp(), version);
        if (!reused.isEmpty()) {
            boolean unused = !inPool(reused).isEmpty() && endPool(); // other spaces can still be repaired
            throw new Exchange.Decline(Frame.Why.RESTORED);
        } else if (!version.covers(signed)) {
            List<ReplicaId> lacking = inPool(signed.origins().stream()
                    .filter(origin -> Continuations.mayBeLeased(origin) && version.get(origin) < signed.get(origin))
                    .toList());
            if (!lacking.isEmpty() && areLost(lacking, signed) && endPool()) {
                throw afterNewLease();
            }
        }
    }

    private Set<ReplicaId> reusedOf(VersionVector signed, long stamp, VersionVector version) {
        if (stamp == VersionSigner.NO_STAMP) {
            return Set.of();
        } else if (loaded.continuations.isAboutToReuse(signed, stamp, version)) {
            throw Exchange.Decline.later(Kind.SERVER_CANNOT_STORE, "the server has not stored its own changes yet");
        }
        return loaded.continuations.reusedOf(signed, stamp, version);
    }

    /* Returns those among some replica IDs that a process may still continue. */
    private List<ReplicaId> inPool(Collection<ReplicaId> replicaIds) {
        if (replicaIds.isEmpty()) {
            return List.of();
        }
        Set<Long> pool = hub.spaces.store().identities();
        if (!pool.contains(loaded.lease().lease.identity())) {
            throw afterNewLease();
        }
        return pool.stream()
                .map(leased -> HeldLease.replicaId(
                        leased, loaded.name(), loaded.generation().number()))
                .filter(replicaIds::contains)
                .toList();
    }

    /* The space may only lag, and so may any read. Only a commit under the lease is sure to see the end of the log. */
    private boolean areLost(List<ReplicaId> replicaIds, VersionVector signed) {
        Store.Head end = endOfLog();
        LoadedSpace.AtHead<VersionVector> present = loaded.atHead(replica -> replica.version());
        LogRead rest =
                new LogRead(hub.spaces.store(), loaded.name(), present.head().position());
        if (LogRead.hasGoneBack(end, rest.head) || rest.head.generation() != end.generation()) {
            throw new Exchange.Decline(Frame.Why.LATER);
        }
        return !loaded.isBehind() // the events may be in an entry that this process cannot read
                && replicaIds.stream()
                        .anyMatch(origin -> signed.get(origin)
                                > Math.max(present.result().get(origin), rest.lastEventOf(origin, loaded.replica())));
    }

    private Store.Head endOfLog() {
        Store.Append nothing =
                new Store.Append(loaded.name(), loaded.generation().number(), List.of());
        try {
            Store.Head end = loaded.lease().lease.append(List.of(nothing)).get(loaded.name());
            if (end == null) { // the space was deleted, which the next request shows
                throw new Exchange.Decline(Frame.Why.LATER);
            }
            return end;
        } catch (FencedException ended) {
            throw afterNewLease();
        }
    }

    /* Returns false if the store cannot do that. */
    private boolean endPool() {
        try {
            MissedRestore.mark(hub.spaces.store(), loaded.lease().lease);
        } catch (FencedException ended) {
            throw afterNewLease();
        }
        if (!loaded.lease().lease.endPool()) {
            hub.warn("a device has changes that the database has lost, so it was restored: stop all processes, and"
                    + " empty the pool of replica IDs of your store");
            return false;
        }
        hub.warn("a device has changes that the database has lost, so it was restored: all processes take new replica"
                + " IDs now. Devices can still differ from the server in spaces that were changed since the restore,"
                + " above all if release 1.4.0 took part. After the next restore, run 'delete from crdt_identity'"
                + " before the processes start");
        hub.spaces.verifyLease(loaded);
        return true;
    }

    private Exchange.Decline afterNewLease() {
        hub.spaces.verifyLease(loaded);
        return Exchange.Decline.later(
                Kind.SERVER_CANNOT_STORE, "the server is taking a new replica ID after a restore");
    }
}
