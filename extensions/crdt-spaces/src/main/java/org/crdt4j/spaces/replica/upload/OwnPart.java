// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.CountStore;
import org.crdt4j.counter.RunningTotals;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.document.EditedItems;
import org.crdt4j.op.OperationLog;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.types.NestedStores;
import org.crdt4j.sequence.SequenceStore;
import org.crdt4j.tree.TreeState;

/**
 * Makes the delta of one object show what its author has done, when it is applied to an empty object.
 *
 * <p>The delta of a counter has the running total of its author, so the total before it has to be subtracted. An edited item of a list that
 * merges by id exists only through its addition, which the delta lacks, so the item gets an outline: its id and a position. So does
 * a node of a tree that is renamed or gets a child.
 */
final class OwnPart {

    private OwnPart() {}

    /** Whether a delta continues a count: that of a counter, or that of the elements of an operation-based text or list. */
    static boolean hasCounters(ObjectDelta<?, ?, ?> changes) {
        return changes.delta instanceof Causal<?> causal
                ? !NestedStores.collect(
                                causal.store(),
                                causal.store(),
                                (own, same) -> own instanceof CountStore ? own : own.bottom())
                        .isEmpty()
                : hasTotals(changes.delta) || isSequence(changes.delta);
    }

    private static boolean isSequence(Object delta) {
        return delta instanceof OperationLog<?, ?> log
                && log.base().state() instanceof Causal<?> state
                && state.store() instanceof SequenceStore;
    }

    private static boolean hasTotals(Object delta) {
        return delta instanceof RunningTotals<?>;
    }

    /** Returns the totals that an earlier object has for the counters of a delta, as far as their events precede that delta. */
    static ObjectDelta<?, ?, ?> earlierCounts(
            ObjectDelta<?, ?, ?> changes, ObjectEntry<?, ?, ?> earlier, Predicate<Dot> isEarlier) {
        if (changes.delta instanceof Causal<?>) {
            return collect(
                    changes,
                    earlier,
                    (own, before) -> own instanceof CountStore counts
                            ? counts.resetTo((CountStore) before, isEarlier)
                            : own.bottom());
        }
        VersionVector clock = earlier.clock().vector();
        boolean isWhollyEarlier =
                clock.origins().stream().allMatch(origin -> isEarlier.test(new Dot(origin, clock.get(origin))));
        if (isWhollyEarlier && isSequence(changes.delta)) {
            Causal<?> state =
                    (Causal<?>) earlier.operations().orElseThrow().object().state();
            return changes.with(predecessors((OperationLog<?, ?>) changes.delta, state, state.context()));
        } else if (isWhollyEarlier && hasTotals(changes.delta)) { // this leaves only the origins of the delta
            return changes.with(minus(changes.delta, minus(changes.delta, earlier.hold(Crdt::state))));
        }
        return changes.with(changes.type.bottom());
    }

    /* The earlier elements count as removed, so inserts beside them go to the start. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the state is that of the log's object
    private static Object predecessors(OperationLog log, Causal state, CausalContext earlier) {
        return log.predecessors(new Causal(state.store().bottom(), earlier));
    }

    /** Returns what lets the operations of a delta take effect without those on which they build; empty for another delta. */
    static ObjectDelta<?, ?, ?> predecessors(ObjectDelta<?, ?, ?> changes, Codec codec) {
        if (!(changes.delta instanceof OperationLog<?, ?> log)) {
            return changes.with(changes.type.bottom());
        }
        return changes.with(
                log.base().state() instanceof Causal<?> none
                        ? predecessors(log, none, namedOutside(changes, log, codec))
                        : predecessors(log));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the operations and the state are those of one tree
    private static <S extends Delta<S>> Object predecessors(OperationLog<?, S> log) {
        if (log.base().state() instanceof TreeState) {
            List operations = log.operations().stream()
                    .map(each -> each.operation().operation())
                    .toList();
            return log.predecessors((S) TreeState.outlineFor(operations, Surroundings.COUNTS));
        }
        return log.predecessors(log.base().state());
    }

    /* Returns what some operations follow: the elements and entries of other authors, and the earlier entries of their own. */
    private static CausalContext namedOutside(ObjectDelta<?, ?, ?> changes, OperationLog<?, ?> log, Codec codec) {
        CausalContext contents = log.contents();
        Set<Long> authors = new HashSet<>();
        log.base().delivered().origins().forEach(origin -> authors.add(origin.id()));
        log.operations()
                .forEach(each -> authors.add(each.operation().dot().replica().id()));
        MutableCausalContext named = new MutableCausalContext();
        UnaryOperator<Dot> dots = dot -> {
            boolean isEarlier = dot.counter() < contents.max(dot.replica()) && !contents.covers(dot);
            if (isEarlier || !authors.contains(dot.replica().id())) {
                named.add(dot.replica(), dot.counter());
            }
            return dot;
        };
        Object unused = codec.decode(
                new EventWatch<>(changes.type.format(), (origin, event) -> {}, origin -> {}, dots),
                changes.encode(codec.plain()).content());
        return named.snapshot();
    }

    /** Returns the outlines of the items that a delta edits in an object, as events of the replica ID of the contexts. */
    static ObjectDelta<?, ?, ?> outline(
            ObjectDelta<?, ?, ?> changes, ObjectEntry<?, ?, ?> now, Supplier<ReplicaContext> contexts) {
        if (!(changes.delta instanceof Causal<?>)) {
            return changes.with(changes.type.bottom());
        }
        EditedItems items = new EditedItems(contexts);
        return collect(changes, now, items::outline);
    }

    /**
     * Combines one of the deltas of an object with what was found for them.
     *
     * @param isFirst whether the others are applied after it
     * @param isLast whether the others are applied before it
     */
    static ObjectDelta<?, ?, ?> readable(
            ObjectDelta<?, ?, ?> part, ObjectDelta<?, ?, ?> found, boolean isFirst, boolean isLast) {
        if (hasTotals(part.delta)) {
            return part.with(minus(part.delta, found.delta));
        }
        return (part.delta instanceof Causal<?> ? isLast : isFirst) ? part.join(found) : part;
    }

    @SuppressWarnings("unchecked") // both belong to one counter
    private static Object minus(Object totals, Object earlier) {
        return ((RunningTotals<Object>) totals).minus(earlier);
    }

    private static ObjectDelta<?, ?, ?> collect(
            ObjectDelta<?, ?, ?> changes, ObjectEntry<?, ?, ?> object, BinaryOperator<DotStore<?>> finder) {
        DotStore<?> whole = object.hold(live -> ((CausalCrdt<?, ?>) live).frozenStore());
        return changes.adding(NestedStores.collect(((Causal<?>) changes.delta).store(), whole, finder));
    }
}
