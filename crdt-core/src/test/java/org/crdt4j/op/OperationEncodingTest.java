// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.LimitExceededException;
import org.junit.jupiter.api.Test;

/** An update accepts exactly the operations that can be encoded, and keeps none of their bytes. */
final class OperationEncodingTest {

    private static OpReplica<OpGrowOnlyCounter, OpPnCounter.Add> counter(int id, Limits limits) {
        var clock = new HybridClock(() -> Instant.parse("2026-01-01T00:00:00Z"));
        return new OpReplica<>(
                OpGrowOnlyCounter.type(),
                Codec.standard().with(limits),
                new CausalDelivery<>(new ReplicaId(id, Integer.MAX_VALUE), clock));
    }

    private static OpReplica<OpGrowOnlyCounter, OpPnCounter.Add> after(int peers, Limits limits) {
        var counter = counter(1_000, limits);
        for (int id = 1; id <= peers; id++) {
            counter.receive(counter(id, Limits.defaults()).update(OpCounter::increment));
        }
        return counter;
    }

    private static int bytesOfIncrement(OpReplica<OpGrowOnlyCounter, OpPnCounter.Add> counter) {
        return counter.encode(counter.update(it -> it.increment(Long.MAX_VALUE))).length;
    }

    private static void assertRefused(int peers, Limits limits) {
        var counter = after(peers, limits);
        assertThrows(LimitExceededException.class, () -> counter.update(it -> it.increment(Long.MAX_VALUE)));
        assertEquals(peers, counter.object().value());
        assertEquals(0, counter.delivered().get(counter.replica()));
    }

    @Test
    void incrementBeyondALimit_isRefusedBeforeItTakesEffect() {
        Limits usual = Limits.defaults();
        for (int peers : new int[] {0, 1, 200}) {
            int bytes = bytesOfIncrement(after(peers, usual));
            assertEquals(bytes, bytesOfIncrement(after(peers, usual.withMaxMessageBytes(bytes))));
            assertRefused(peers, usual.withMaxMessageBytes(bytes - 1));
        }
        assertRefused(0, usual.withMaxValueBytes(10));
        assertRefused(200, usual.withMaxReplicas(200));
        assertRefused(200, usual.withMaxItems(200));
    }

    @Test
    void valueThatIsModifiedBeforeItIsEncoded_reachesThePeerAsItsAuthorHasIt() {
        var author = new OpReplica<>(OpLastWriterWinsMap.<String, List<String>>type());
        var peer = new OpReplica<>(OpLastWriterWinsMap.<String, List<String>>type());
        List<String> cart = new ArrayList<>();
        var operation = author.update(map -> map.put("ann", cart));
        cart.add("tea");
        peer.receiveEncoded(author.encode(operation));
        assertEquals(List.of("tea"), peer.object().get("ann").orElseThrow());
        assertEquals(author.object().value(), peer.object().value());
    }
}
