// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;

/** Takes the rights of replicas that are gone, and computes who may use what when that has collided with other changes. */
final class Reclaims {

    /* A reclaim is two ordinary transfers, so every release can store and add them up: from the gone replica to its estate, a replica ID that
     * is derived from its own, and from the estate to an heir. Concurrent reclaims raise the same first number, whose join is the maximum,
     * so the rights leave the gone replica once. If they name different heirs, the estate has given more than it got, and the excess is
     * void, beginning with the greatest heir. If the gone replica has used rights that were reclaimed, its balance is negative. That is its
     * overdraft, and the heirs cannot use as many. */

    private static final long ESTATE_OFFSET = 0x6573_7461_7465_2121L;

    private Reclaims() {}

    static ReplicaId estateOf(ReplicaId gone) {
        return new ReplicaId(gone.id() + ESTATE_OFFSET, gone.incarnation());
    }

    /** Returns the replica whose estate this would be. */
    static ReplicaId ownerOf(ReplicaId estate) {
        return new ReplicaId(estate.id() - ESTATE_OFFSET, estate.incarnation());
    }

    /** Returns the total that was reclaimed from a replica. */
    static long takenFrom(Rights state, ReplicaId gone) {
        return state.givenBy(gone, estateOf(gone));
    }

    /** Returns the delta that gives an heir a number of the rights of a replica. */
    static Rights take(Rights state, ReplicaId gone, ReplicaId heir, long amount) {
        ReplicaId estate = estateOf(gone);
        return Rights.given(gone, estate, Math.addExact(takenFrom(state, gone), amount))
                .join(Rights.given(estate, heir, Math.addExact(state.givenBy(estate, heir), amount)));
    }

    /** Returns the rights that a replica may use. */
    static BigInteger usable(Rights state, ReplicaId replica) {
        BigInteger balance = state.balanceOf(replica);
        if (!state.disputed().isEmpty()) {
            balance = balance.subtract(cuts(state, true).getOrDefault(replica, BigInteger.ZERO));
        }
        return balance.max(BigInteger.ZERO);
    }

    /** Returns the rights that each replica may use. */
    static Map<ReplicaId, BigInteger> usable(Rights state) {
        return reduceToUsable(state, state.balances());
    }

    /** Turns some balances into the rights that their replicas may use, and returns the same map. */
    static Map<ReplicaId, BigInteger> reduceToUsable(Rights state, Map<ReplicaId, BigInteger> rights) {
        Map<ReplicaId, BigInteger> cuts = cuts(state, true);
        rights.keySet().removeIf(replica -> takenFrom(state, ownerOf(replica)) > 0);
        rights.replaceAll((replica, balance) ->
                balance.subtract(cuts.getOrDefault(replica, BigInteger.ZERO)).max(BigInteger.ZERO));
        return rights;
    }

    /** Returns what replicas have used of rights that a reclaim gave to another one. */
    static Map<ReplicaId, BigInteger> overdrafts(Rights state) {
        Map<ReplicaId, BigInteger> overdrafts = new TreeMap<>(cuts(state, false));
        state.disputed().forEach(gone -> overdrafts.putIfAbsent(gone, BigInteger.ZERO));
        overdrafts.replaceAll((replica, cut) -> cut.subtract(state.balanceOf(replica)));
        overdrafts.values().removeIf(amount -> amount.signum() <= 0);
        return overdrafts;
    }

    /* Returns what each heir must not use: what was reclaimed twice and, if asked for, what the gone replica or another heir has used. */
    private static Map<ReplicaId, BigInteger> cuts(Rights state, boolean withOverdrafts) {
        Map<ReplicaId, BigInteger> cuts = new HashMap<>();
        for (ReplicaId gone : state.disputed()) {
            ReplicaId estate = estateOf(gone);
            BigInteger excess = debt(state, estate).add(withOverdrafts ? debt(state, gone) : BigInteger.ZERO);
            List<ReplicaId> heirs = state.receiversOf(estate);
            for (int index = heirs.size() - 1; index >= 0 && excess.signum() > 0; index--) {
                BigInteger cut = excess.min(BigInteger.valueOf(state.givenBy(estate, heirs.get(index))));
                if (withOverdrafts && index > 0) { // what this heir has used already falls to the next one
                    cut = cut.min(state.balanceOf(heirs.get(index)).max(BigInteger.ZERO));
                }
                cuts.merge(heirs.get(index), cut, BigInteger::add);
                excess = excess.subtract(cut);
            }
        }
        return cuts;
    }

    private static BigInteger debt(Rights state, ReplicaId replica) {
        return state.balanceOf(replica).negate().max(BigInteger.ZERO);
    }
}
