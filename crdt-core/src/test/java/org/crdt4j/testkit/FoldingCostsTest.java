// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OperationObject;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Folding deltas with {@code join} allocates at most twice as much for a delta among 16,000 as among 1,000, in any order. */
@Tag("long")
class FoldingCostsTest {

    private enum Order {
        AS_MADE,
        SHUFFLED,
        FROM_THE_RIGHT
    }

    record Growing<T extends Crdt<D, C>, D extends Delta<D>, C>(
            CrdtType<T, D, C> type, ObjIntConsumer<? super T> change) {

        private T create(int replicaId) {
            return type.create(
                    ReplicaContext.of(ReplicaId.of(replicaId), new HybridClock(() -> Instant.EPOCH), () -> 0));
        }

        private long bytesPerDelta(int count, Order order) {
            T source = create(1);
            List<D> deltas = new ArrayList<>();
            while (deltas.size() < count) {
                deltas.add(source.inOneDelta(() -> change.accept(source, deltas.size())));
            }
            if (order == Order.SHUFFLED) {
                Collections.shuffle(deltas, new Random(1));
            }
            T target = create(2);
            Cost cost = Cost.of(() -> target.join(deltas.stream()
                    .reduce(
                            type.bottom(),
                            (all, next) -> order == Order.FROM_THE_RIGHT ? next.join(all) : all.join(next))));
            assertEquals(source.value(), target.value());
            return cost.allocated() / count;
        }

        @Override
        public String toString() {
            return type.name();
        }
    }

    static Stream<Growing<?, ?, ?>> types() {
        return Stream.concat(
                BuiltinCosts.all().values().stream()
                        .flatMap(List::stream)
                        .filter(laws -> laws.placements().get(0) instanceof Placement.Alone<?, ?, ?>)
                        .map(FoldingCostsTest::growing),
                Stream.of(
                        new Growing<>(GrowOnlySet.<Integer>type(), GrowOnlySet::add),
                        new Growing<>(TwoPhaseSet.<Integer>type(), (set, n) -> {
                            set.add(n);
                            set.remove(n / 3);
                        }),
                        new Growing<>(
                                ObservedRemoveMap.of(AddWinsSet.<Integer>type()),
                                (map, n) -> map.update(n % 2 * n, set -> set.add(n))),
                        new Growing<>(
                                OperationObject.of(OpAddWinsSet.<Integer>type()),
                                (live, n) -> live.update(set -> set.add(n)))));
    }

    /* the compiler cannot capture wildcards that depend on each other */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Growing<?, ?, ?> growing(CostLaws<?> laws) {
        return new Growing(laws.placements().get(0).type(), laws.addition());
    }

    @ParameterizedTest
    @MethodSource("types")
    void delta_costsAboutTheSameAmongMany(Growing<?, ?, ?> type) {
        for (Order order : Order.values()) {
            long few = type.bytesPerDelta(1_000, order);
            long many = type.bytesPerDelta(16_000, order);
            assertTrue(
                    many <= 2 * few,
                    () -> order + ": " + few + " bytes for a delta among few, " + many + " among many");
        }
    }
}
