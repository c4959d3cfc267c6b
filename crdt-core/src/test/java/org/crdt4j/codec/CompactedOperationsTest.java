// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * If replicas have the same operations and compact them up to the same version, they have equal bytes, whether the operations arrived one
 * by one or in a state.
 */
class CompactedOperationsTest {

    private static final Codec CODEC = TypeCase.codec();
    private static final int STEPS = 25;

    private static ReplicaContext context(int number) {
        return ReplicaContext.of(OperationCase.replica(number), new HybridClock(() -> Instant.ofEpochMilli(1_000)));
    }

    static List<OperationCase<?, ?, ?>> types() {
        return OperationCase.all();
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends OpCrdt<O, S, Object>, O, S extends Delta<S>> void equalObjects_haveEqualBytesAfterCompaction(
            OperationCase<T, O, S> operations) {
        LatticeType<OperationObject<T, O, S, Object>, OperationLog<O, S>, Object> type =
                OperationObject.of(operations.type());
        for (int seed = 0; seed < Scale.of(30); seed++) {
            Random random = new Random(seed);
            List<ReplicaContext> contexts = List.of(context(1), context(2), context(3));
            List<OperationObject<T, O, S, Object>> replicas =
                    contexts.stream().map(type::create).toList();
            List<OperationLog<O, S>> deltas = new ArrayList<>();
            for (int step = 0; step < STEPS; step++) {
                OperationObject<T, O, S, Object> replica = replicas.get(random.nextInt(3));
                switch (random.nextInt(6)) {
                    case 0 -> replica.join(replicas.get(random.nextInt(3)).state());
                    case 1, 2 ->
                        replica.join(deltas.isEmpty() ? type.bottom() : deltas.get(random.nextInt(deltas.size())));
                    default ->
                        deltas.add(
                                replica.update(object -> operations.preparer().apply(object, random)));
                }
            }
            replicas.forEach(replica -> replicas.forEach(other -> replica.join(other.state())));
            replicas.forEach(replica -> replicas.forEach(other -> replica.join(other.state())));
            VersionVector everything = VersionVector.empty();
            for (OperationObject<T, O, S, Object> replica : replicas) {
                everything = everything.join(replica.state().base().events());
            }
            VersionVector stable = everything;
            replicas.forEach(replica -> replica.compact(stable));
            byte[] expected = CODEC.encode(type.format(), replicas.get(0).state());
            for (OperationObject<T, O, S, Object> replica : replicas) {
                replica.checkInvariants();
                assertEquals(replicas.get(0).value(), replica.value(), "seed " + seed);
                assertArrayEquals(expected, CODEC.encode(type.format(), replica.state()), "seed " + seed);
            }
        }
    }

    @Test
    void removalThatCameWithinAState_isForgottenLikeOneThatCameByItself() {
        var type = OperationObject.of(OpLastWriterWinsMap.<String, String>type());
        var author = type.create(context(1));
        var reader = type.create(context(2));
        reader.join(author.update(map -> map.put("kept", "a")));
        author.update(map -> map.put("removed", "b"));
        author.update(map -> map.remove("removed"));
        reader.join(author.update(map -> map.remove("removed")));
        assertEquals(1, reader.pending());
        reader.join(author.state());
        VersionVector stable = author.state().base().events();
        author.compact(stable);
        reader.compact(stable);
        assertEquals(1, reader.state().base().state().store().size());
        assertArrayEquals(CODEC.encode(type.format(), author.state()), CODEC.encode(type.format(), reader.state()));
    }
}
