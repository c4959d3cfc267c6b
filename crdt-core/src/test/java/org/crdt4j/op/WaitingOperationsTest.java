// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;

/** What a joined snapshot does to operations that wait, at the receiver or in the snapshot. */
final class WaitingOperationsTest {

    private final OpReplica<OpPnCounter, OpPnCounter.Add> dublin = counter(1);
    private final OpReplica<OpPnCounter, OpPnCounter.Add> madrid = counter(2);
    private final OpReplica<OpPnCounter, OpPnCounter.Add> reader = counter(9);

    private static OpReplica<OpPnCounter, OpPnCounter.Add> counter(int id) {
        var clock = new HybridClock(() -> Instant.ofEpochSecond(100));
        return new OpReplica<>(OpPnCounter.type(), Codec.standard(), new CausalDelivery<>(ReplicaId.of(id), clock));
    }

    @Test
    void snapshotWithOneWaitingOperation_leavesAnotherWaiterOfThatReplicaDeliverable() {
        var oslo = counter(3);
        var one = dublin.update(it -> it.increment(1));
        var ten = dublin.update(it -> it.increment(10));
        madrid.receive(one);
        oslo.receive(one);
        oslo.receive(ten);
        reader.receive(madrid.update(it -> it.increment(100)));
        reader.receive(oslo.update(it -> it.increment(1_000)));

        reader.join(madrid.snapshot());
        reader.receive(ten);

        assertEquals(1_111, reader.object().value());
    }

    @Test
    void operationThatWaitsInASnapshot_isNewOnlyOnce_andIsDeliveredLater() {
        var one = dublin.update(it -> it.increment(1));
        madrid.receive(dublin.update(it -> it.increment(10)));

        assertTrue(reader.join(madrid.snapshot()));
        assertFalse(reader.join(madrid.snapshot()));
        reader.receive(one);

        assertEquals(11, reader.object().value());
    }

    @Test
    void unknownOwnOperationThatWaitsInASnapshot_showsThatTheIdWasUsedTwice() {
        dublin.update(OpPnCounter::increment);
        madrid.receive(dublin.update(OpPnCounter::increment));

        assertThrows(DuplicateReplicaException.class, () -> counter(1).join(madrid.snapshot()));
    }

    @Test
    void replayedOperation_advancesTheClock_alsoWhileItWaits() {
        dublin.update(OpPnCounter::increment);
        var second = dublin.update(OpPnCounter::increment);
        var clock = new HybridClock(() -> Instant.ofEpochSecond(1));

        new CausalDelivery<OpPnCounter.Add>(ReplicaId.of(9), clock).replay(second);

        assertTrue(clock.next().compareTo(second.time()) > 0);
    }

    @Test
    void invalidOperationThatWaitsInASnapshot_isRefused_andNothingIsJoined() {
        var clock = new HybridClock(() -> Instant.ofEpochSecond(100));
        var unchecked = new CausalDelivery<OpPnCounter.Add>(ReplicaId.of(3), clock);
        var faulty = new OpReplica<>(OpGrowOnlyCounter.type(), Codec.standard(), unchecked);
        dublin.update(OpPnCounter::increment);
        unchecked.receive(dublin.update(it -> it.decrement(1)));
        byte[] snapshot = faulty.snapshot();
        var growing = new OpReplica<>(
                OpGrowOnlyCounter.type(), Codec.standard(), new CausalDelivery<>(ReplicaId.of(4), clock));

        assertThrows(CorruptDataException.class, () -> growing.join(snapshot));

        assertEquals(0, growing.pending());
    }

    @Test
    void twoThousandWaitingOperations_areLoggedOnce() {
        dublin.update(OpPnCounter::increment);
        try (CapturedLog log = new CapturedLog(OpReplica.class.getName())) {
            for (int count = 0; count < 2_001; count++) {
                reader.receive(dublin.update(OpPnCounter::increment));
            }

            assertEquals(1, log.with("have no effect yet").size());
        }
    }
}
