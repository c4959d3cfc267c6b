// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.rights;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rights of bounded counters whose owners a restore or a failover has ended, and reclaims them if the application allows it.
 * Thread-safe.
 *
 * <p>The store then starts a new pool of replica IDs. Each replica ID of a pool is recorded in a mark, so the former ones are those that have a
 * mark and are not in the pool. Clients and imported replicas have no such mark, and keep their rights. The process of a former replica ID
 * may still store sales that were waiting, and nothing in the store shows whether it will.
 */
public final class StrandedRights {

    private static final String MARKS = "identity/";
    private static final String HEIRS = "heir/";
    private static final int PAGE = 1_000;
    private static final String ADVICE =
            "replica IDs from before a failover or restore of the database have rights of bounded counters."
                    + " To take them over, open the spaces with reclaimRightsAfterRestore() (in Spring Boot:"
                    + " crdt4j.spaces.reclaim-rights-after-restore=true)";

    /* A new pool ends every lease, so this is true for as long as the lease lasts. */
    private record ReplicaIds(HeldLease lease, Set<Long> all, Set<Long> former) {}

    private final Settings settings;
    private final Store store;
    private final Diagnostics diagnostics;
    private volatile @Nullable ReplicaIds known;

    public StrandedRights(Settings settings, Store store, Diagnostics diagnostics) {
        this.settings = settings;
        this.store = store;
        this.diagnostics = diagnostics;
    }

    /** Records the replica IDs of the pool, and those that this process knows from before a restore. Returns the former ones. */
    public Set<Long> recordReplicaIds(HeldLease lease) {
        Set<Long> recorded = new HashSet<>();
        List<Store.Mark> page = store.marks(Secrets.SPACE, MARKS, "", PAGE);
        while (!page.isEmpty()) {
            page.forEach(mark -> recorded.add(Long.parseUnsignedLong(mark.name().substring(MARKS.length()), 16)));
            page = page.size() < PAGE
                    ? List.of()
                    : store.marks(Secrets.SPACE, MARKS, page.get(PAGE - 1).name(), PAGE);
        }
        /* It is read after the marks, so that a replica ID that is added meanwhile is not taken for a former one. */
        Set<Long> pool = store.identities();
        if (!pool.contains(lease.lease.identity())) {
            return Set.of(); // the lease is about to end, or the read has lagged
        }
        ReplicaIds before = known;
        Set<Long> all = new HashSet<>(recorded);
        all.addAll(pool);
        all.addAll(before == null ? Set.of() : before.all);
        all.stream().filter(replicaId -> !recorded.contains(replicaId)).forEach(this::record);
        Set<Long> former = new HashSet<>(all);
        former.removeAll(pool);
        known = new ReplicaIds(lease, all, former);
        return former;
    }

    private void record(long replicaId) {
        String name = MARKS + Hex.of(replicaId);
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(name, new byte[] {1});
        store.mark(Secrets.SPACE, Secrets.generation(store), name, null, mark);
    }

    /** Reclaims the stranded rights of a space, or logs what to do about them. A failure of the store only puts that off. */
    public void check(LoadedSpace loaded) {
        if (settings.isClient() || loaded.lineage() == 0) { // a random replica ID would strand them again
            return;
        }
        try {
            ReplicaIds last = known;
            Set<Long> former =
                    last != null && last.lease == loaded.lease() ? last.former : recordReplicaIds(loaded.lease());
            List<ReplicaId> owners = strandedOwners(loaded, former);
            loaded.hasStrandedRights = !owners.isEmpty() && !settings.reclaimsRights();
            if (settings.reclaimsRights()) {
                owners.stream()
                        .filter(owner -> becomeHeir(loaded, owner, former))
                        .forEach(loaded.replica()::reclaimRights);
            } else if (!owners.isEmpty()) {
                diagnostics.warn("in space '" + loaded.name() + "', " + ADVICE);
            }
        } catch (StoreException unreachable) {
            diagnostics.failed("the replica IDs cannot be read now", unreachable);
        }
    }

    /** Takes the unclaimed rights of a space, unless another replica ID of the pool is the one that may. */
    void takeUnclaimed(LoadedSpace loaded) {
        if (loaded.lineage() != 0
                && ReplicaHost.of(loaded.replica())
                        .housekeeping()
                        .ownersOfRights()
                        .contains(Unclaimed.OWNER)
                && becomeHeir(loaded, Unclaimed.OWNER, recordReplicaIds(loaded.lease()))) {
            var unused = loaded.replica().reclaimRights(Unclaimed.OWNER);
        }
    }

    /** Returns whether a replica ID of the pool is the one that may take the unclaimed rights of a space. */
    boolean isHeirOfUnclaimed(String space, long leased) {
        return Arrays.equals(store.mark(space, HEIRS + Hex.of(Unclaimed.OWNER.id())), bytesOf(leased));
    }

    /* Processes that reclaimed at the same time would each sell the same rights. So a mark names the one replica ID that may. A former heir is
     * replaced, or the rights would be stranded, although its process may still store a reclaim and sales that were waiting in the failover. */
    private boolean becomeHeir(LoadedSpace loaded, ReplicaId owner, Set<Long> former) {
        String name = HEIRS + Hex.of(owner.id());
        byte[] own = bytesOf(loaded.lease().lease.identity());
        byte[] heir = store.mark(loaded.name(), name);
        if (heir != null && former.stream().noneMatch(replicaId -> Arrays.equals(heir, bytesOf(replicaId)))) {
            return Arrays.equals(heir, own);
        }
        Map<String, byte @Nullable []> mark = new HashMap<>();
        mark.put(name, own);
        return store.mark(loaded.name(), loaded.generation().number(), name, heir, mark);
    }

    private static byte[] bytesOf(long replicaId) {
        return ByteBuffer.allocate(Long.BYTES).putLong(replicaId).array();
    }

    private static List<ReplicaId> strandedOwners(LoadedSpace loaded, Set<Long> former) {
        if (former.isEmpty()) {
            return List.of();
        }
        Set<ReplicaId> owners = ReplicaHost.of(loaded.replica()).housekeeping().ownersOfRights();
        return former.stream()
                .map(leased -> HeldLease.replicaId(
                        leased, loaded.name(), loaded.generation().number()))
                .filter(owners::contains)
                .toList();
    }

    /** Adds advice to the refusal of a bounded counter if its space has stranded rights. */
    public InsufficientRightsException explain(LoadedSpace loaded, InsufficientRightsException refusal) {
        if (settings.isClient()) {
            return Unclaimed.refusalAtClient();
        }
        String message = String.valueOf(refusal.getMessage());
        return loaded.hasStrandedRights && !message.endsWith(ADVICE)
                ? new InsufficientRightsException(message + ". In this space, " + ADVICE)
                : refusal;
    }
}
