// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.member.MemberState;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member as reported by a node, about itself or another.
 *
 * @param replica the replica ID of the member
 * @param name its name for people
 * @param address where it listens, as {@code host:port}; {@code :port} if only its peers can see its host; empty if it does not listen
 * @param incarnation increased only by the member itself, to refute wrong reports about it
 * @param state the reported state
 * @param accuser the node that suspects it; null unless the state is {@link MemberState#SUSPECT}
 */
public record Rumour(
        ReplicaId replica,
        String name,
        String address,
        long incarnation,
        MemberState state,
        @Nullable ReplicaId accuser) {

    /** Checks that there is an accuser if and only if the state is a suspicion. */
    public Rumour {
        if ((state == MemberState.SUSPECT) != (accuser != null)) {
            throw new IllegalArgumentException(state + " accused by " + accuser);
        }
    }

    /**
     * Returns whether this rumour takes precedence over another about the same member.
     *
     * @return true if its incarnation is higher, or equal and its state later
     */
    public boolean overrules(Rumour other) {
        return incarnation != other.incarnation ? incarnation > other.incarnation : state.compareTo(other.state) > 0;
    }

    /**
     * Returns a copy with another state.
     *
     * @param newState the state, not {@link MemberState#SUSPECT}
     */
    public Rumour as(MemberState newState) {
        return new Rumour(replica, name, address, incarnation, newState, null);
    }

    /**
     * Returns a copy as a suspicion.
     *
     * @param newAccuser the node that suspects the member
     */
    public Rumour suspectedBy(ReplicaId newAccuser) {
        return new Rumour(replica, name, address, incarnation, MemberState.SUSPECT, newAccuser);
    }

    /** Returns a copy with another address. */
    public Rumour at(String newAddress) {
        return new Rumour(replica, name, newAddress, incarnation, state, accuser);
    }
}
