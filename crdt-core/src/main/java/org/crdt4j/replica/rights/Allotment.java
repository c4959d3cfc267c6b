// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.rights;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;

/**
 * Divides the rights of one counter among the calls that wait at a replica, in the order of their arrival, and chooses the owners to ask for
 * the rest. A call that depends on a silent owner gets no share, so that it does not hold up smaller ones. Valid until the counter changes.
 */
final class Allotment {

    /**
     * What one call gets.
     *
     * @param held the rights of this replica that are set aside for it
     * @param lacking the rights that it needs from other replicas
     * @param isInReach whether it can do without silent owners
     */
    record Share(BigInteger held, BigInteger lacking, boolean isInReach) {

        boolean isComplete() {
            return lacking.signum() == 0;
        }
    }

    private final Map<ReplicaId, BigInteger> rights;
    private final Predicate<ReplicaId> isSilent;

    /* the other replicas that have rights, the richest first */
    private final List<ReplicaId> owners;

    private BigInteger total;
    private BigInteger free;
    private BigInteger inReach;

    Allotment(ReplicaId self, Map<ReplicaId, BigInteger> rights, Predicate<ReplicaId> isSilent) {
        this.rights = rights;
        this.isSilent = isSilent;
        owners = rights.entrySet().stream()
                .filter(entry ->
                        entry.getValue().signum() > 0 && !entry.getKey().equals(self))
                .sorted(Map.Entry.<ReplicaId, BigInteger>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
        free = rightsOf(self);
        total = free;
        inReach = free;
        for (ReplicaId owner : owners) {
            total = total.add(rightsOf(owner));
            inReach = isSilent.test(owner) ? inReach : inReach.add(rightsOf(owner));
        }
    }

    List<ReplicaId> owners() {
        return owners;
    }

    BigInteger rightsOf(ReplicaId owner) {
        return rights.getOrDefault(owner, BigInteger.ZERO);
    }

    /** Returns whether all replicas together have an amount. */
    boolean exists(BigInteger amount) {
        return total.compareTo(amount) >= 0;
    }

    /** Returns the share of the next call. */
    Share next(BigInteger amount) {
        if (inReach.compareTo(amount) < 0) {
            return new Share(BigInteger.ZERO, amount.subtract(free), false);
        }
        BigInteger held = free.min(amount);
        free = free.subtract(held);
        inReach = inReach.subtract(amount);
        return new Share(held, amount.subtract(held), true);
    }

    /**
     * Returns what a call has to request from each owner. A call that is out of reach asks only the silent ones: two such calls at different
     * replicas would otherwise pass the other rights back and forth.
     *
     * @param pending the requests of the call that may still be answered
     */
    Map<ReplicaId, BigInteger> toRequest(Share share, List<Request> pending, boolean asksAll) {
        List<ReplicaId> unasked = new ArrayList<>(owners);
        BigInteger rest = share.lacking;
        for (Request request : pending) {
            unasked.remove(request.giver());
            if (!isSilent.test(request.giver())) {
                rest = rest.subtract(rightsOf(request.giver()).min(BigInteger.valueOf(request.amount())));
            }
        }
        Map<ReplicaId, BigInteger> parts = new LinkedHashMap<>();
        for (ReplicaId owner : unasked) {
            if (share.isInReach ? asksAll : isSilent.test(owner)) {
                parts.put(owner, share.lacking.min(rightsOf(owner)));
            } else if (share.isInReach && rest.signum() > 0 && !isSilent.test(owner)) {
                parts.put(owner, rest.min(rightsOf(owner)));
                rest = rest.subtract(rightsOf(owner));
            }
        }
        return parts;
    }
}
