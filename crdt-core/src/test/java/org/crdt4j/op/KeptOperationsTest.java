// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.replica.inspect.HeapSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the heap of the operations that an object keeps for its peers. */
final class KeptOperationsTest {

    private static ReplicaContext context(int id) {
        return ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.EPOCH));
    }

    private static void assertBelow20Kilobytes(Object counter) {
        long bytes = HeapSize.ofValue(counter);
        assertTrue(bytes < 20_000, bytes + " bytes");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 20})
    void counter_staysSmall_whileItsWritersTakeTurns(int writers) {
        var type = OperationObject.of(OpPnCounter.type());
        var copies = IntStream.rangeClosed(1, writers)
                .mapToObj(id -> type.create(context(id)))
                .toList();
        for (int step = 0; step < 500; step++) {
            byte[] message =
                    Codec.standard().encode(type, copies.get(step % writers).update(OpPnCounter::increment));
            var delta = Codec.standard().decode(type, message);
            copies.forEach(copy -> copy.join(delta));
        }
        assertEquals(500L, copies.get(0).value());
        assertBelow20Kilobytes(copies.get(0));
    }

    @Test
    void growOnlyCounter_staysSmall_withTheEventsOfALog() {
        var counter = OperationObject.of(OpGrowOnlyCounter.type()).create(context(1));
        for (int offset = 0; offset < 500; offset++) {
            counter.accept(new SourceId("clicks", 0, offset), Instant.EPOCH, OpGrowOnlyCounter::increment);
        }
        assertEquals(500L, counter.value());
        assertBelow20Kilobytes(counter);
    }
}
