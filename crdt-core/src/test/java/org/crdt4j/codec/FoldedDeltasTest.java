// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A long fold, which joins its deltas in groups, has the value of the same deltas in a live object. */
class FoldedDeltasTest {

    private static final Codec CODEC = TypeCase.codec();
    private static final int DELTAS = 70;

    private static ReplicaContext context(int replicaId) {
        return ReplicaContext.of(
                ReplicaId.of(replicaId), new HybridClock(() -> Instant.parse("2026-01-01T00:00:00Z")), () -> 0);
    }

    @ParameterizedTest
    @MethodSource("org.crdt4j.codec.EveryType#cases")
    <T extends Crdt<D, ?>, D extends Delta<D>> void fold_hasTheValueOfItsDeltas(TypeCase<T, D> typeCase) {
        var type = typeCase.type();
        for (int seed = 0; seed < Scale.of(4); seed++) {
            Random random = new Random(seed);
            List<T> writers = List.of(type.create(context(1)), type.create(context(2)));
            T expected = type.create(context(3));
            List<D> deltas = new ArrayList<>();
            while (deltas.size() < DELTAS) {
                T writer = writers.get(random.nextInt(2));
                if (random.nextInt(4) == 0) {
                    writer.join(expected.state());
                }
                D delta = random.nextInt(40) == 0
                        ? writer.state()
                        : typeCase.mutator().apply(writer, random);
                deltas.add(delta);
                expected.join(delta);
            }
            if (seed % 2 == 0) {
                Collections.shuffle(deltas, random);
            }
            D folded = type.bottom();
            for (D delta : deltas) {
                folded = random.nextInt(4) == 0 ? delta.join(folded) : folded.join(delta);
            }
            for (D result : List.of(folded, CODEC.decode(type, CODEC.encode(type, folded)))) {
                T actual = type.create(context(4));
                actual.join(result);
                actual.checkInvariants();
                assertEquals(expected.value(), actual.value(), "seed " + seed);
            }
        }
    }
}
