// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The operations that a {@link PureOperationLog} keeps, and the version of the delivered ones: its state. Immutable.
 *
 * @param <O> the operations
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class PureLog<O> implements Delta<PureLog<O>>, Serializable {

    /* kept is a dot store with the context delivered: an operation that was delivered and is not kept was made redundant.
     *
     * pasts[r] is what the latest delivered operation of replica r had seen of other replicas, as far as it is above stable. An operation
     * names only what its author's previous operation had not seen, so the rest is taken from here. All operations still to arrive were
     * made after stable, so stable completes every past.
     *
     * Why the kernel's join is correct: let K(D) be the operations of D that are not redundant on arrival, and that no operation of D that
     * had seen them makes redundant. Applying operations leads to K(delivered) in every causal order: what an operation has seen arrives
     * before it, so it meets everything that it makes redundant. If D and E are causally closed, the join of K(D) and K(E) is K(D and E
     * together): if an operation of D is made redundant by one of E, then E has seen it, and K(E) does not contain it. This requires
     * nothing of the relations. If a relation applied to concurrent operations too, an operation of D could be made redundant by one that
     * only E has. The result would then depend on the order, unless the relation were transitive over all combinations of before, after and
     * concurrent, which hardly any relation is. So concurrent operations are all kept.
     *
     * Why compaction and join commute: let a replica drop a set F of operations, all of them stable. No operation that is not delivered
     * here is concurrent to any of F. So if a replica learns from a join that F was dropped, it has, after the join, everything that could
     * be concurrent to F. Later operations have seen all of F. Where F is still kept, they make redundant either everything that is dropped
     * together, or none of it (see PureSpecification). So replicas that keep F and replicas that do not have the same value, until they
     * join and all have dropped it.
     *
     * A part of a state has a range of the delivered dots, and the kept operations among them. It marks no other dot as redundant, so parts
     * join like states. */

    private static final PureLog<?> NONE =
            new PureLog<>(DotFun.empty(), CausalContext.empty(), VersionVector.empty(), Map.of());

    final DotFun<O> kept;
    final CausalContext delivered;
    final VersionVector stable;
    final Map<ReplicaId, VersionVector> pasts;

    PureLog(DotFun<O> kept, CausalContext delivered, VersionVector stable, Map<ReplicaId, VersionVector> pasts) {
        this.kept = kept;
        this.delivered = delivered;
        this.stable = stable;
        this.pasts = pasts;
    }

    /**
     * Returns the empty state.
     *
     * @param <O> the operations
     */
    @SuppressWarnings("unchecked")
    public static <O> PureLog<O> none() {
        return (PureLog<O>) NONE;
    }

    /**
     * Returns the operations that are kept.
     *
     * @return the operations in the ascending order of their dots
     */
    public List<O> operations() {
        return kept.values();
    }

    /**
     * Returns the operations that have taken effect, whether they are kept or not.
     *
     * @return their version
     */
    public VersionVector delivered() {
        return delivered.vector();
    }

    PureLog<O> after(Tagged<O> tagged, PureSpecification<O, ?> specification) {
        Dot dot = tagged.dot();
        O newer = tagged.operation();
        VersionVector past = above(stable, pastOf(dot.replica()).join(tagged.dependencies()));
        VersionVector seen = stable.join(past).with(dot.replica(), dot.counter() - 1);
        DotFun<O> rest = without(
                index -> seen.covers(kept.dot(index)) && specification.makesRedundant(newer, kept.value(index)));
        Map<ReplicaId, VersionVector> newPasts = new HashMap<>(pasts);
        put(newPasts, dot.replica(), past);
        return new PureLog<>(
                specification.redundantOnArrival(newer) ? rest : with(rest, dot, newer),
                delivered.join(CausalContext.of(dot.replica(), dot.counter())),
                stable,
                newPasts);
    }

    private static <O> DotFun<O> with(DotFun<O> rest, Dot dot, O operation) {
        JoinScope apart = new JoinScope(VersionVector.empty(), VersionVector.empty(), null);
        return rest.join(DotFun.of(dot, operation), apart);
    }

    private DotFun<O> without(IntPredicate gone) {
        List<Dot> dots = new ArrayList<>();
        List<O> operations = new ArrayList<>();
        for (int index = 0; index < kept.size(); index++) {
            if (!gone.test(index)) {
                dots.add(kept.dot(index));
                operations.add(kept.value(index));
            }
        }
        return dots.size() == kept.size() ? kept : DotFun.of(dots, operations);
    }

    PureLog<O> compacted(VersionVector newStable, PureSpecification<O, ?> specification) {
        VersionVector floor = stable.join(newStable.meet(delivered.vector()));
        BitSet gone = new BitSet();
        for (int index = 0; index < kept.size(); index++) {
            if (floor.covers(kept.dot(index)) && specification.redundantWhenStable(kept.value(index))) {
                BitSet along = hiddenBy(index, floor, specification);
                if (along != null) {
                    gone.or(along);
                }
            }
        }
        DotFun<O> rest = without(gone::get);
        return floor == stable && rest == kept ? this : new PureLog<>(rest, delivered, floor, above(floor, pasts));
    }

    /* returns an operation and everything that it hides; null if some of that is not stable yet */
    private @Nullable BitSet hiddenBy(int hiding, VersionVector floor, PureSpecification<O, ?> specification) {
        BitSet hidden = new BitSet();
        hidden.set(hiding);
        for (int other = 0; other < kept.size(); other++) {
            if (other != hiding && specification.hides(kept.value(hiding), kept.value(other))) {
                if (!floor.covers(kept.dot(other))) {
                    return null;
                }
                hidden.set(other);
            }
        }
        return hidden;
    }

    @Override
    public PureLog<O> join(PureLog<O> other) {
        DotFun<O> joined = kept.join(other.kept, new JoinScope(delivered, other.delivered, null));
        CausalContext both = delivered.join(other.delivered);
        VersionVector floor = stable.join(other.stable);
        Map<ReplicaId, VersionVector> latest = latestPasts(other, floor);
        boolean same = joined == kept && both == delivered && floor == stable && latest.equals(pasts);
        return same ? this : new PureLog<>(joined, both, floor, latest);
    }

    private Map<ReplicaId, VersionVector> latestPasts(PureLog<O> other, VersionVector floor) {
        Set<ReplicaId> origins = new HashSet<>(pasts.keySet());
        origins.addAll(other.pasts.keySet());
        Map<ReplicaId, VersionVector> latest = new HashMap<>();
        for (ReplicaId origin : origins) {
            long mine = delivered.max(origin);
            long theirs = other.delivered.max(origin);
            VersionVector past = mine == theirs
                    ? pastOf(origin).join(other.pastOf(origin))
                    : mine > theirs ? pastOf(origin) : other.pastOf(origin);
            put(latest, origin, above(floor, past));
        }
        return latest;
    }

    private VersionVector pastOf(ReplicaId origin) {
        return pasts.getOrDefault(origin, VersionVector.empty());
    }

    private static void put(Map<ReplicaId, VersionVector> pasts, ReplicaId origin, VersionVector past) {
        if (!past.isEmpty()) {
            pasts.put(origin, past);
        }
    }

    private static Map<ReplicaId, VersionVector> above(VersionVector floor, Map<ReplicaId, VersionVector> pasts) {
        Map<ReplicaId, VersionVector> left = new HashMap<>();
        pasts.forEach((origin, past) -> put(left, origin, above(floor, past)));
        return left;
    }

    private static VersionVector above(VersionVector floor, VersionVector past) {
        Map<ReplicaId, Long> left = new HashMap<>();
        past.forEach((origin, counter) -> {
            if (counter > floor.get(origin)) {
                left.put(origin, counter);
            }
        });
        return left.size() == past.size() ? past : VersionVector.copyOf(left);
    }

    @Override
    public boolean isBottom() {
        return delivered.isEmpty();
    }

    /** Splits the kept operations in two, each half with the redundant ones around them. */
    @Override
    public List<PureLog<O>> halves() {
        if (kept.size() < 2) {
            return List.of();
        }
        int middle = kept.size() / 2;
        CausalContext below = delivered.upTo(kept.dot(middle - 1));
        return List.of(part(0, middle, below), part(middle, kept.size(), delivered.minus(below)));
    }

    private PureLog<O> part(int from, int to, CausalContext stretch) {
        List<Dot> dots = IntStream.range(from, to).mapToObj(kept::dot).toList();
        Map<ReplicaId, VersionVector> latest = new HashMap<>(pasts);
        latest.keySet().removeIf(origin -> stretch.max(origin) < delivered.max(origin));
        return new PureLog<>(DotFun.of(dots, kept.values().subList(from, to)), stretch, stable, latest);
    }

    /** Returns a description of what a part of a state lacks although its operations had seen it; null if this is a whole state. */
    @Nullable
    String gap() {
        if (!delivered.equals(CausalContext.of(delivered.vector()))) {
            return "some operations without those before them";
        }
        if (!delivered.covers(CausalContext.of(stable))) {
            return "stable operations that were not delivered";
        }
        for (Map.Entry<ReplicaId, VersionVector> entry : pasts.entrySet()) {
            if (!delivered.covers(CausalContext.of(entry.getValue()))) {
                return entry.getKey() + " had seen what was not delivered: " + entry.getValue();
            }
        }
        return null;
    }

    /* returns a description of an inconsistency, null if there is none */
    @Nullable
    String flaw() {
        for (int index = 0; index < kept.size(); index++) {
            if (!delivered.covers(kept.dot(index))) {
                return kept.dot(index) + " is kept and was not delivered";
            }
        }
        for (Map.Entry<ReplicaId, VersionVector> entry : pasts.entrySet()) {
            VersionVector past = entry.getValue();
            boolean minimal = !past.isEmpty() && above(stable, past).equals(past);
            if (!minimal || delivered.max(entry.getKey()) == 0 || past.get(entry.getKey()) > 0) {
                return "a past of " + entry.getKey() + " that says nothing: " + past;
            }
        }
        return null;
    }

    /**
     * Returns the format of these states.
     *
     * @param <O> the operations
     * @param operation how an operation is written
     */
    public static <O> WireFormat<PureLog<O>> format(WireFormat<O> operation) {
        return new PureLogFormat<>(Objects.requireNonNull(operation, "operation"));
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof PureLog<?> other
                && kept.equals(other.kept)
                && delivered.equals(other.delivered)
                && stable.equals(other.stable)
                && pasts.equals(other.pasts);
    }

    @Override
    public int hashCode() {
        return 31 * kept.hashCode() + delivered.hashCode();
    }

    @Override
    public String toString() {
        return kept + " of " + (gap() == null ? delivered() : delivered);
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
