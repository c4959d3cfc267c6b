// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.MaxVector;

/**
 * The rights to decrement that each replica has created, transferred and used: the delta and the state of a {@link BoundedCounter}.
 * Immutable; the join takes the maximum of each number.
 */
public final class Rights implements Delta<Rights> {

    /* given = R[from][to]: the total that `from` has transferred to `to`; if both are the same, the total that it has created by
     * increments. used = U[i]: the total decrements of i. Only `from` raises R[from][..] and U[from]. */

    private static final Rights NONE = new Rights(MaxVector.empty(), Tally.empty());

    private record Grant(ReplicaId from, ReplicaId to) implements Comparable<Grant> {

        private static final Comparator<Grant> ORDER =
                Comparator.comparing(Grant::from).thenComparing(Grant::to);

        @Override
        public int compareTo(Grant other) {
            return ORDER.compare(this, other);
        }

        boolean isMade() {
            return from.equals(to);
        }
    }

    private final MaxVector<Grant> given;
    private final Tally used;

    private Rights(MaxVector<Grant> given, Tally used) {
        this.given = given;
        this.used = used;
    }

    /**
     * Returns the empty delta.
     *
     * @return the bottom
     */
    public static Rights none() {
        return NONE;
    }

    static Rights given(ReplicaId from, ReplicaId to, long amount) {
        return new Rights(MaxVector.of(new Grant(from, to), amount), Tally.empty());
    }

    static Rights used(ReplicaId by, long amount) {
        return new Rights(MaxVector.empty(), Tally.of(by, amount));
    }

    long givenBy(ReplicaId from, ReplicaId to) {
        return given.get(new Grant(from, to));
    }

    long usedBy(ReplicaId replica) {
        return used.get(replica);
    }

    /** Returns the increments minus the decrements, as far as both have arrived. */
    BigInteger balance() {
        BigInteger balance = used.sum().negate();
        for (int index = 0; index < given.size(); index++) {
            if (given.key(index).isMade()) {
                balance = balance.add(BigInteger.valueOf(given.value(index)));
            }
        }
        return balance;
    }

    /** Returns the known rights of each replica; negative if a transfer has not arrived yet. */
    Map<ReplicaId, BigInteger> balances() {
        Map<ReplicaId, BigInteger> balances = new TreeMap<>();
        for (int index = 0; index < given.size(); index++) {
            Grant grant = given.key(index);
            BigInteger amount = BigInteger.valueOf(given.value(index));
            balances.merge(grant.to(), amount, BigInteger::add);
            if (!grant.isMade()) {
                balances.merge(grant.from(), amount.negate(), BigInteger::add);
            }
        }
        used.replicas()
                .forEach(replica -> balances.merge(
                        replica, BigInteger.valueOf(used.get(replica)).negate(), BigInteger::add));
        return balances;
    }

    /**
     * Returns this state with a replica's changes since an earlier state under another identity. The old identity transfers to the new one the
     * rights that these changes have used.
     *
     * @param before the earlier state
     * @param old the replica
     * @param next its new identity, which does not occur here
     * @return a state with the same value
     */
    public Rights renamed(Rights before, ReplicaId old, ReplicaId next) {
        Map<Grant, Long> grants = new HashMap<>();
        for (int index = 0; index < given.size(); index++) {
            Grant grant = given.key(index);
            long kept = grant.from().equals(old) ? before.given.get(grant) : given.value(index);
            grants.put(grant, kept);
            grants.merge(new Grant(next, grant.isMade() ? next : grant.to()), given.value(index) - kept, Long::sum);
        }
        grants.values().removeIf(amount -> amount == 0);
        Rights split = new Rights(MaxVector.copyOf(grants), used.renamed(before.used, old, next));
        BigInteger balance = split.balances().getOrDefault(next, BigInteger.ZERO);
        return balance.signum() < 0
                ? split.join(given(old, next, balance.negate().longValueExact()))
                : split;
    }

    /** Returns the join; this object if the other delta adds nothing. */
    @Override
    public Rights join(Rights other) {
        MaxVector<Grant> joinedGiven = given.join(other.given);
        Tally joinedUsed = used.join(other.used);
        return joinedGiven == given && joinedUsed == used ? this : new Rights(joinedGiven, joinedUsed);
    }

    @Override
    public boolean isBottom() {
        return given.size() == 0 && used.isBottom();
    }

    @Override
    public List<Rights> halves() {
        if (given.size() > 0 && !used.isBottom()) {
            return List.of(new Rights(given, Tally.empty()), new Rights(MaxVector.empty(), used));
        }
        return given.size() > 0
                ? given.halves().stream().map(half -> new Rights(half, used)).toList()
                : used.halves().stream().map(half -> new Rights(given, half)).toList();
    }

    static WireFormat<Rights> format() {
        WireFormat<Tally> tally = Tally.format();
        return new WireFormat<>() {
            @Override
            public void write(Rights rights, WireOutput out) {
                out.writeSize(rights.given.size());
                for (int index = 0; index < rights.given.size(); index++) {
                    out.writeReplica(rights.given.key(index).from());
                    out.writeReplica(rights.given.key(index).to());
                    out.writeCount(rights.given.value(index));
                }
                tally.write(rights.used, out);
            }

            @Override
            public Rights read(WireInput in) {
                Map<Grant, Long> given = new HashMap<>();
                for (int left = in.readSize(); left > 0; left--) {
                    Grant grant = new Grant(in.readReplica(), in.readReplica());
                    if (given.put(grant, in.readPositive()) != null) {
                        throw WireInput.corrupt("rights of " + grant.from() + " for " + grant.to() + " twice");
                    }
                }
                return new Rights(MaxVector.copyOf(given), tally.read(in));
            }
        };
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Rights other && given.equals(other.given) && used.equals(other.used);
    }

    @Override
    public int hashCode() {
        return 31 * given.hashCode() + used.hashCode();
    }

    @Override
    public String toString() {
        return "given " + given + ", used " + used;
    }
}
