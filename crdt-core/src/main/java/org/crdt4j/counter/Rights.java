// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.Maxima;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.platform.Exact;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The rights to decrement that each replica has created, transferred and used: the delta and the state of a {@link BoundedCounter}.
 * Immutable; the join takes the maximum of each number.
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class Rights implements Delta<Rights>, RunningTotals<Rights>, Serializable {

    /* given = R[from][to]: the total that `from` has transferred to `to`; if both are the same, the total that it has created by
     * increments. used = U[i]: the total decrements of i. Only the owner of the replica ID `from` raises R[from][..] and U[from], except in
     * Reclaims. No number is 0. */

    private static final Rights NONE = new Rights(SortedTree.empty(), SortedTree.empty(), null);

    private record Grant(ReplicaId from, ReplicaId to) implements Comparable<Grant> {

        @Override
        public int compareTo(Grant other) {
            int byGiver = from.compareTo(other.from);
            return byGiver != 0 ? byGiver : to.compareTo(other.to);
        }

        boolean isMade() {
            return from.equals(to);
        }
    }

    /** What follows from the numbers of one state: the increments minus the decrements, the rights of each replica, and the disputed reclaims. */
    private record Sums(
            SortedTree<Grant, Long> given,
            SortedTree<ReplicaId, Long> used,
            BigInteger balance,
            SortedTree<ReplicaId, BigInteger> balances,
            Set<ReplicaId> disputed) {

        static final Sums ZERO =
                new Sums(SortedTree.empty(), SortedTree.empty(), BigInteger.ZERO, SortedTree.empty(), Set.of());

        Sums advancedTo(Rights later) {
            Map<ReplicaId, BigInteger> gains = new HashMap<>();
            given.forEachDifference(later.given, (grant, before, after) -> {
                BigInteger amount = growth(before, after);
                gains.merge(grant.to(), amount, BigInteger::add);
                if (!grant.isMade()) {
                    gains.merge(grant.from(), amount.negate(), BigInteger::add);
                }
            });
            used.forEachDifference(
                    later.used,
                    (replica, before, after) ->
                            gains.merge(replica, growth(before, after).negate(), BigInteger::add));
            BigInteger total = balance;
            SortedTree<ReplicaId, BigInteger> each = balances;
            for (Map.Entry<ReplicaId, BigInteger> gain : gains.entrySet()) {
                total = total.add(gain.getValue());
                each = each.with(gain.getKey(), of(gain.getKey()).add(gain.getValue()));
            }
            Sums next = new Sums(later.given, later.used, total, each, disputed);
            for (ReplicaId replica : gains.keySet()) {
                if (!disputed.isEmpty() || next.of(replica).signum() < 0) {
                    next = next.checking(replica).checking(Reclaims.ownerOf(replica));
                }
            }
            return next;
        }

        private Sums checking(ReplicaId gone) {
            ReplicaId estate = Reclaims.estateOf(gone);
            boolean isDisputed = given.get(new Grant(gone, estate)) != null
                    && (of(gone).signum() < 0 || of(estate).signum() < 0);
            if (isDisputed == disputed.contains(gone)) {
                return this;
            }
            Set<ReplicaId> changed = new HashSet<>(disputed);
            if (!changed.remove(gone)) {
                changed.add(gone);
            }
            return new Sums(given, used, balance, balances, Set.copyOf(changed));
        }

        private static BigInteger growth(@Nullable Long before, @Nullable Long after) {
            return BigInteger.valueOf(orZero(after) - orZero(before));
        }

        BigInteger of(ReplicaId replica) {
            return Objects.requireNonNullElse(balances.get(replica), BigInteger.ZERO);
        }
    }

    private final SortedTree<Grant, Long> given;
    private final SortedTree<ReplicaId, Long> used;

    /* The sums of this state or of an earlier one, if any were asked for. Threads that race store equally valid immutable values. */
    private @Nullable Sums sums;

    private Rights(SortedTree<Grant, Long> given, SortedTree<ReplicaId, Long> used, @Nullable Sums sums) {
        this.given = given;
        this.used = used;
        this.sums = sums;
    }

    private static Rights of(Map<Grant, Long> given, Tally used) {
        Map<ReplicaId, Long> usedBy = new HashMap<>();
        used.replicas().forEach(replica -> usedBy.put(replica, used.get(replica)));
        return new Rights(treeOf(given), treeOf(usedBy), null);
    }

    private static <K extends Comparable<K>> SortedTree<K, Long> treeOf(Map<K, Long> numbers) {
        List<Map.Entry<K, Long>> sorted = new ArrayList<>(numbers.entrySet());
        sorted.sort(Map.Entry.comparingByKey());
        return treeOf(sorted);
    }

    private static <K extends Comparable<K>> SortedTree<K, Long> treeOf(List<Map.Entry<K, Long>> sorted) {
        return SortedTree.ofSorted(Comparator.<K>naturalOrder(), sorted, Map.Entry::getKey, Map.Entry::getValue);
    }

    private static <K> List<Map.Entry<K, Long>> listOf(SortedTree<K, Long> numbers) {
        List<Map.Entry<K, Long>> entries = new ArrayList<>(numbers.size());
        numbers.forEach(entry -> entries.add(entry));
        return entries;
    }

    private Tally usedTally() {
        if (used.size() <= 1) {
            return used.isEmpty() ? Tally.empty() : Tally.of(used.keyAt(0), used.valueAt(0));
        }
        Maxima.Builder counts = new Maxima.Builder();
        used.forEach((replica, count) -> counts.add(replica.id(), replica.incarnation(), count));
        return Tally.of(Objects.requireNonNull(counts.build()));
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }

    /** Returns the empty delta. */
    public static Rights none() {
        return NONE;
    }

    static Rights given(ReplicaId from, ReplicaId to, long amount) {
        return amount == 0 ? NONE : new Rights(NONE.given.with(new Grant(from, to), amount), NONE.used, null);
    }

    static Rights used(ReplicaId by, long amount) {
        return amount == 0 ? NONE : new Rights(NONE.given, NONE.used.with(by, amount), null);
    }

    long givenBy(ReplicaId from, ReplicaId to) {
        return orZero(given.get(new Grant(from, to)));
    }

    long usedBy(ReplicaId replica) {
        return orZero(used.get(replica));
    }

    private Sums sums() {
        Sums known = Objects.requireNonNullElse(sums, Sums.ZERO);
        if (known.given != given || known.used != used) {
            known = known.advancedTo(this);
            sums = known;
        }
        return known;
    }

    /** Returns the increments minus the decrements, as far as both have arrived. */
    BigInteger balance() {
        return sums().balance;
    }

    /** Returns the known rights of a replica; negative if a transfer has not arrived yet. */
    BigInteger balanceOf(ReplicaId replica) {
        return sums().of(replica);
    }

    /** Returns the replicas whose rights were reclaimed twice, or were reclaimed and used. */
    Set<ReplicaId> disputed() {
        return sums().disputed;
    }

    /** Returns the replicas to which one has given rights, in their order. */
    List<ReplicaId> receiversOf(ReplicaId giver) {
        List<ReplicaId> receivers = new ArrayList<>();
        for (Map.Entry<Grant, Long> grant : given.from(new Grant(giver, ReplicaId.of(0)))) {
            if (!grant.getKey().from().equals(giver)) {
                break;
            }
            receivers.add(grant.getKey().to());
        }
        return receivers;
    }

    /** Returns the {@linkplain #balanceOf balance} of each replica that has or had rights. */
    Map<ReplicaId, BigInteger> balances() {
        Map<ReplicaId, BigInteger> balances = new TreeMap<>();
        sums().balances.forEach(balances::put);
        return balances;
    }

    /** Returns a new map of the balances above 0. */
    Map<ReplicaId, BigInteger> positiveBalances() {
        Map<ReplicaId, BigInteger> balances = new TreeMap<>();
        sums().balances.forEach((replica, balance) -> {
            if (balance.signum() > 0) {
                balances.put(replica, balance);
            }
        });
        return balances;
    }

    /** Returns the number of replicas that have or had rights. */
    int replicaIdCount() {
        return sums().balances.size();
    }

    /**
     * Returns this state with a replica's changes since an earlier state under another replica ID. The old replica ID transfers to the new one the
     * rights that these changes have used.
     *
     * @param before the earlier state
     * @param next its new replica ID, which does not occur here
     * @return a state with the same value
     */
    @Override
    public Rights renamed(Rights before, ReplicaId old, ReplicaId next) {
        Map<Grant, Long> grants = new HashMap<>();
        given.forEach((grant, amount) -> {
            boolean isOwn = grant.from().equals(old) && !grant.to().equals(Reclaims.estateOf(old));
            long kept = isOwn ? before.givenBy(old, grant.to()) : amount;
            grants.put(grant, kept);
            grants.merge(new Grant(next, grant.isMade() ? next : grant.to()), amount - kept, Long::sum);
        });
        grants.values().removeIf(amount -> amount == 0);
        Rights split = of(grants, usedTally().renamed(before.usedTally(), old, next));
        BigInteger balance = split.balanceOf(next);
        return balance.signum() < 0 ? split.join(given(old, next, Exact.toLong(balance.negate()))) : split;
    }

    /** Returns what each replica has incremented, transferred and decremented beyond an earlier state. */
    @InternalApi
    @Override
    public Rights minus(Rights earlier) {
        Map<Grant, Long> grants = new HashMap<>();
        given.forEach((grant, amount) -> grants.put(grant, amount - earlier.givenBy(grant.from(), grant.to())));
        grants.values().removeIf(amount -> amount <= 0);
        return of(grants, usedTally().minus(earlier.usedTally()));
    }

    @Override
    @InternalApi
    public Rights reissued(EditStates<Rights> at, DeviceEdit edit) {
        ReplicaId author = edit.author();
        Map<Grant, Long> grants = new HashMap<>();
        minus(at.before())
                .given
                .forEach((grant, amount) ->
                        grants.merge(new Grant(author, grant.isMade() ? author : grant.to()), amount, Math::addExact));
        grants.replaceAll((grant, amount) -> Math.addExact(amount, at.present().givenBy(author, grant.to())));
        return of(grants, usedTally().reissued(at.map(Rights::usedTally), edit));
    }

    /**
     * Returns the replicas that have incremented, transferred or decremented more here than in a state.
     *
     * @param state the state into which this delta would be joined
     * @return the replicas for which this delta speaks
     */
    @InternalApi
    @Override
    public Set<ReplicaId> raisedBeyond(Rights state) {
        Set<ReplicaId> raised = new HashSet<>();
        given.forEach((grant, amount) -> {
            if (amount > state.givenBy(grant.from(), grant.to())) {
                raised.add(grant.from());
            }
        });
        used.forEach((replica, amount) -> {
            if (amount > state.usedBy(replica)) {
                raised.add(replica);
            }
        });
        return raised;
    }

    /* A reclaim is stored as a grant of the replica that is gone, but another replica has made it. */
    @InternalApi
    @Override
    public boolean hasChangeBy(ReplicaId author, Rights state) {
        ReplicaId estate = Reclaims.estateOf(author);
        boolean[] isFound = {usedBy(author) > state.usedBy(author)};
        given.forEach((grant, amount) -> isFound[0] |= grant.from().equals(author)
                && !grant.to().equals(estate)
                && amount > state.givenBy(author, grant.to()));
        return isFound[0];
    }

    /** Returns the join; this object if the other delta adds nothing. */
    @Override
    public Rights join(Rights other) {
        if (isBottom()) {
            return other.isBottom() ? this : other;
        }
        SortedTree<Grant, Long> joinedGiven = maxima(given, other.given);
        SortedTree<ReplicaId, Long> joinedUsed = maxima(used, other.used);
        return joinedGiven == given && joinedUsed == used ? this : new Rights(joinedGiven, joinedUsed, sums);
    }

    private static <K> SortedTree<K, Long> maxima(SortedTree<K, Long> mine, SortedTree<K, Long> theirs) {
        SortedTree<K, Long> joined = mine;
        for (int rank = 0; rank < theirs.size(); rank++) {
            K key = theirs.keyAt(rank);
            Long number = theirs.valueAt(rank);
            int index = joined.indexOf(key);
            if (index < 0) {
                joined = joined.withEntryAt(-1 - index, key, number);
            } else if (joined.valueAt(index) < number) {
                joined = joined.withValueAt(index, number);
            }
        }
        return joined;
    }

    @Override
    public boolean isBottom() {
        return given.isEmpty() && used.isEmpty();
    }

    @Override
    public List<Rights> halves() {
        if (!given.isEmpty() && !used.isEmpty()) {
            return List.of(new Rights(given, NONE.used, null), new Rights(NONE.given, used, null));
        }
        return used.isEmpty()
                ? halves(given).stream()
                        .map(half -> new Rights(half, used, null))
                        .toList()
                : halves(used).stream()
                        .map(half -> new Rights(given, half, null))
                        .toList();
    }

    private static <K extends Comparable<K>> List<SortedTree<K, Long>> halves(SortedTree<K, Long> numbers) {
        List<Map.Entry<K, Long>> all = listOf(numbers);
        int middle = all.size() / 2;
        return middle == 0
                ? List.of()
                : List.of(treeOf(all.subList(0, middle)), treeOf(all.subList(middle, all.size())));
    }

    static WireFormat<Rights> format() {
        WireFormat<Tally> tally = Tally.format();
        return new WireFormat<>() {
            @Override
            public void write(Rights rights, WireOutput out) {
                out.writeSize(rights.given.size());
                rights.given.forEach((grant, amount) -> {
                    out.writeReplica(grant.from());
                    out.writeReplica(grant.to());
                    out.writeCount(amount);
                });
                tally.write(rights.usedTally(), out);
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
                return of(given, tally.read(in));
            }
        };
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof Rights other
                && listOf(given).equals(listOf(other.given))
                && listOf(used).equals(listOf(other.used));
    }

    @Override
    public int hashCode() {
        return 31 * listOf(given).hashCode() + listOf(used).hashCode();
    }

    @Override
    public String toString() {
        return "given " + given + ", used " + used;
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
