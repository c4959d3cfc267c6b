// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;
import org.junit.jupiter.api.Test;

/** How the deltas of several mutators are combined, for each kind of type without dots. */
final class DotlessCrdtTest {

    @Test
    void counters() {
        check(GrowOnlyCounter.type(), (counter, step) -> counter.increment(step));
        check(PnCounter.type(), (counter, step) -> counter.increment(step % 2 == 0 ? step : -step));
    }

    @Test
    void sets() {
        check(GrowOnlySet.<Integer>type(), GrowOnlySet::add);
        check(TwoPhaseSet.<Integer>type(), (set, step) -> step % 2 == 0 ? set.remove(step - 1) : set.add(step));
    }

    @Test
    void sketches() {
        check(DistinctCount.type(), (count, step) -> count.add(step));
        check(BloomFilter.type(100, 0.01), (filter, step) -> filter.add(step));
    }

    @Test
    void immutableStates() {
        check(BoundedCounter.type(), (counter, step) -> counter.increment(step));
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> void check(
            CrdtType<T, D, C> type, BiFunction<T, Integer, D> mutator) {
        T object = type.create(context(1));
        T peer = type.create(context(2));
        List<D> deltas = new ArrayList<>();
        assertTrue(
                object.inOneDelta(() -> object.join(mutator.apply(peer, 99))).isBottom(),
                "received deltas are not collected");

        D single = object.inOneDelta(() -> deltas.add(mutator.apply(object, 1)));
        D made = deltas.remove(0);
        assertEquals(made, single);
        if (object instanceof DotlessCrdt<?, ?>) {
            assertSame(made, single, "one delta is not copied");
        }

        D several = object.inOneDelta(() -> {
            deltas.add(mutator.apply(object, 2));
            D inner = object.inOneDelta(() -> deltas.add(mutator.apply(object, 3)));
            assertEquals(deltas.get(1), inner);
            assertThrows(
                    IllegalStateException.class,
                    () -> object.inOneDelta(() -> {
                        deltas.add(mutator.apply(object, 4));
                        deltas.add(mutator.apply(object, 5));
                        throw new IllegalStateException("on purpose");
                    }));
        });
        D expected = deltas.stream().reduce(type.bottom(), Delta::join);
        D unused = mutator.apply(object, 7);
        assertEquals(expected, several, type.name());
    }

    private static ReplicaContext context(long id) {
        return ReplicaContext.of(new ReplicaId(id, 0), new HybridClock(InstantSource.fixed(Instant.EPOCH)));
    }

    @Test
    void joinWithinAnUpdateOfAReplica_isRefused() {
        assertJoinIsRefused(GrowOnlyCounter.type(), GrowOnlyCounter::increment);
        assertJoinIsRefused(PnCounter.type(), PnCounter::increment);
        assertJoinIsRefused(BoundedCounter.type(), counter -> counter.increment(1));
        assertJoinIsRefused(GrowOnlySet.<Integer>type(), set -> set.add(1));
        assertJoinIsRefused(TwoPhaseSet.<Integer>type(), set -> set.add(1));
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> void assertJoinIsRefused(
            CrdtType<T, D, C> type, Function<T, D> mutator) {
        D foreign = mutator.apply(type.create(context(2)));
        T object = type.create(context(1));
        Ownership.markAsOwned(object);

        object.inOneDelta(() -> assertThrows(IllegalStateException.class, () -> object.join(foreign)));

        assertTrue(object.state().isBottom());
    }
}
