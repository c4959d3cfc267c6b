// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.ids;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * Translates between members and replica IDs, at one moment. A member keeps the ID with which its node has started. Its replica may since have
 * adopted the replica ID of one that has left, may keep further unused ones, and may have taken a later incarnation. Immutable.
 */
public final class MemberReplicaIds {

    /** The translation for objects without a node, in which each replica ID stands for itself. */
    public static final MemberReplicaIds NONE =
            new MemberReplicaIds(null, Map.of(), Map.of(), Map.of(), List.of(), Set.of());

    private final @Nullable ReplicaId self;
    private final Map<ReplicaId, Boolean> members;
    private final Map<ReplicaId, ReplicaId> owners;
    private final Map<ReplicaId, ReplicaId> adopted;
    private final List<ReplicaId> renewed;
    private final Set<ReplicaId> retired;

    /**
     * Creates a translation.
     *
     * @param self the ID of this replica
     * @param members the members that the node lists, each with whether it runs
     * @param owners the replica IDs that were handed over, each with the member that uses or keeps it
     * @param adopted the members that have adopted a replica ID, each with that replica ID
     * @param renewed the replica IDs that have made events and are not a first incarnation
     * @param retired the replica IDs that an operator has retired
     */
    MemberReplicaIds(
            @Nullable ReplicaId self,
            Map<ReplicaId, Boolean> members,
            Map<ReplicaId, ReplicaId> owners,
            Map<ReplicaId, ReplicaId> adopted,
            List<ReplicaId> renewed,
            Set<ReplicaId> retired) {
        this.self = self;
        this.members = members;
        this.owners = owners;
        this.adopted = adopted;
        this.renewed = renewed;
        this.retired = retired;
    }

    /** Returns the member that uses or keeps a replica ID, or did so when it ended. */
    public ReplicaId holderOf(ReplicaId replicaId) {
        if (runs(replicaId)) {
            return replicaId;
        }
        ReplicaId known = Stream.concat(owners.keySet().stream(), members.keySet().stream())
                .filter(each -> isUpTo(each, replicaId))
                .max(Comparator.naturalOrder())
                .orElse(replicaId);
        return runs(known) ? known : owners.getOrDefault(known, known);
    }

    /** Returns the replica ID that gets the rights which are meant for a member. */
    public ReplicaId receiverFor(ReplicaId member) {
        ReplicaId replicaId = adopted.getOrDefault(member, member);
        ReplicaId latest = renewed.stream()
                .filter(each -> isUpTo(replicaId, each)
                        && runs(member)
                        && holderOf(each).equals(member))
                .max(Comparator.naturalOrder())
                .orElse(replicaId);
        /* A member that returns after its retirement takes the next incarnation, and may have made no event since. */
        return runs(member) && retired.contains(latest) ? latest.nextIncarnation() : latest;
    }

    /**
     * Returns the replica IDs to retire or reclaim for a member or a replica ID that is gone. There are none for a member whose replica ID a running
     * successor uses. If the ID of this replica is among them, it is returned alone, so that the caller refuses it before any change.
     */
    public Set<ReplicaId> endedWith(ReplicaId gone) {
        ReplicaId holder = holderOf(gone);
        boolean hasStopped = members.containsKey(gone) && !runs(gone);
        if (hasStopped && runs(holder) && gone.equals(adopted.get(holder))) {
            return Set.of();
        }
        Set<ReplicaId> ended = new TreeSet<>(Set.of(gone));
        /* The ID of a running member is also that of its earlier incarnation, which holds no others. */
        if (!runs(gone) || renewed.stream().noneMatch(each -> !each.equals(gone) && isUpTo(gone, each))) {
            owners.keySet().stream()
                    .filter(each -> gone.equals(owners.get(each)) && !runs(each))
                    .forEach(ended::add);
        }
        if (hasStopped) {
            renewed.stream().filter(each -> holderOf(each).equals(gone)).forEach(ended::add);
        }
        return self != null && ended.contains(self) ? Set.of(self) : ended;
    }

    private boolean runs(ReplicaId member) {
        return members.getOrDefault(member, false);
    }

    private static boolean isUpTo(ReplicaId replicaId, ReplicaId last) {
        return replicaId.id() == last.id() && replicaId.incarnation() <= last.incarnation();
    }
}
