// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OperationLog;
import org.crdt4j.op.OperationObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Objects of every operation-based type can be deleted. */
class DeletedOperationsTest {

    private static final Codec CODEC = TypeCase.codec();

    static List<OperationCase<?, ?, ?>> types() {
        return OperationCase.all();
    }

    private static ReplicaContext context(long id) {
        return ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.parse("2026-01-01T00:00:00Z")));
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends OpCrdt<O, S, Object>, O, S extends Delta<S>> void deletion_isReported_andTheObjectIsAsNew(
            OperationCase<T, O, S> operations) {
        var type = OperationObject.<T, O, S, Object>of(operations.type());
        Object empty = type.create(context(3)).value();
        for (int seed = 0; seed < Scale.of(10); seed++) {
            Random random = new Random(seed);
            var ann = type.create(context(1));
            var bob = type.create(context(2));
            for (int left = 1 + random.nextInt(8); left > 0; left--) {
                bob.join(ann.update(object -> operations.preparer().apply(object, random)));
            }
            OperationLog<O, S> late = bob.update(object -> operations.preparer().apply(object, random));
            int expected = bob.value().equals(empty) ? 0 : 1;
            List<Object> changes = new ArrayList<>();
            bob.observe(changes::add);

            assertTrue(bob.join(CODEC.decode(type, CODEC.encode(type, ann.delete()))));
            assertFalse(ann.join(late));
            assertEquals(expected, changes.size(), "seed " + seed);
            assertEquals(empty, ann.value(), "seed " + seed);
            assertEquals(empty, bob.value(), "seed " + seed);

            bob.update(object -> operations.preparer().apply(object, random));
            ann.join(CODEC.decode(type, CODEC.encode(type, bob.state())));
            assertEquals(bob.value(), ann.value(), "seed " + seed);
            assertEquals(bob.value().equals(empty) ? expected : expected + 1, changes.size(), "seed " + seed);
            ann.checkInvariants();
            bob.checkInvariants();
        }
    }

    @Test
    void deletion_hasTheDocumentedBytes() {
        var type = OperationObject.of(OpPnCounter.type());
        var counter = type.create(context(1));
        counter.update(OpPnCounter::increment);
        assertEquals(
                "01" + "00" + "0100" + "63726474346a000100" + "01" + "01" + "000000",
                HexFormat.of().formatHex(CODEC.encode(type.format(), counter.delete())));
    }
}
