// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Comparator;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;

/** Retires members that are gone, never one that is present. */
final class Retiring {

    private Retiring() {}

    /*
     * A member is known by the incarnation that it had when its node was started; its replica may have taken later ones since. After a
     * crash and restart the later incarnation is present, while the earlier one is gone.
     */
    static void retire(Replica replica, List<MemberStatus> members, ReplicaId gone) {
        int end = Integer.MAX_VALUE;
        for (MemberStatus member : members) {
            if (member.id().id() == gone.id() && member.state().isPresent()) {
                end = Math.min(end, member.id().incarnation());
            }
        }
        if (gone.incarnation() >= end) {
            throw new IllegalStateException(
                    gone + " is present: stop it first, or wait until members() lists it as dead");
        }
        ReplicaId holder = replica.parts().succession().holderOf(gone);
        if (members.stream().noneMatch(member -> member.id().equals(gone))
                && members.stream()
                        .anyMatch(member ->
                                member.id().equals(holder) && member.state().isPresent())
                && replica.parts().succession().isUsedBy(gone, holder)) {
            throw new IllegalStateException(gone + " is the replica ID of the member " + holder
                    + ", which is present: stop it first, or wait until members() lists it as dead");
        }
        int before = end;
        replica.retire(gone);
        replica.version().origins().stream()
                .filter(origin -> origin.id() == gone.id() && origin.incarnation() < before)
                .max(Comparator.naturalOrder())
                .filter(last -> last.incarnation() > gone.incarnation() && holder.id() == gone.id())
                .ifPresent(replica::retire);
    }
}
