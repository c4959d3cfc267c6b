// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * Translates between members and identities, at one moment. A member keeps the ID with which its node has started. Its replica may since have
 * adopted the identity of one that has left, may keep further unused ones, and may have taken a later incarnation. Immutable.
 */
public final class MemberIdentities {

    /** The translation for objects without a node, in which each identity stands for itself. */
    public static final MemberIdentities NONE =
            new MemberIdentities(null, Map.of(), Map.of(), Map.of(), List.of(), Set.of());

    private final @Nullable ReplicaId self;
    private final Map<ReplicaId, Boolean> members;
    private final Map<ReplicaId, ReplicaId> owners;
    private final Map<ReplicaId, ReplicaId> adopted;
    private final List<ReplicaId> renewed;
    private final Set<ReplicaId> retired;

    /**
     * Creates a translation.
     *
     * @param self the identity of this replica
     * @param members the members that the node lists, each with whether it runs
     * @param owners the identities that were handed over, each with the member that uses or keeps it
     * @param adopted the members that have adopted an identity, each with that identity
     * @param renewed the identities that have made events and are not a first incarnation
     * @param retired the identities that an operator has retired
     */
    MemberIdentities(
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

    /** Returns the member that uses or keeps an identity, or did so when it ended. */
    public ReplicaId holderOf(ReplicaId identity) {
        if (runs(identity)) {
            return identity;
        }
        ReplicaId known = Stream.concat(owners.keySet().stream(), members.keySet().stream())
                .filter(each -> isUpTo(each, identity))
                .max(Comparator.naturalOrder())
                .orElse(identity);
        return runs(known) ? known : owners.getOrDefault(known, known);
    }

    /** Returns the identity that gets the rights which are meant for a member. */
    public ReplicaId receiverFor(ReplicaId member) {
        ReplicaId identity = adopted.getOrDefault(member, member);
        ReplicaId latest = renewed.stream()
                .filter(each ->
                        isUpTo(identity, each) && runs(member) && holderOf(each).equals(member))
                .max(Comparator.naturalOrder())
                .orElse(identity);
        /* A member that returns after its retirement takes the next incarnation, and may have made no event since. */
        return runs(member) && retired.contains(latest) ? latest.nextIncarnation() : latest;
    }

    /**
     * Returns the identities to retire or reclaim for a member or an identity that is gone. There are none for a member whose identity a running
     * successor uses. If the identity of this replica is among them, it is returned alone, so that the caller refuses it before any change.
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

    private static boolean isUpTo(ReplicaId identity, ReplicaId last) {
        return identity.id() == last.id() && identity.incarnation() <= last.incarnation();
    }
}
