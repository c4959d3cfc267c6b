// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.crdt.ValueChange;
import org.junit.jupiter.api.Test;

final class OpCounterMapTest {

    private static final BigInteger TWO = BigInteger.valueOf(2);

    private final OpReplica<OpCounterMap<String>, OpCounterMap.Add<String>> a = replica(1);
    private final OpReplica<OpCounterMap<String>, OpCounterMap.Add<String>> b = replica(2);

    private static OpReplica<OpCounterMap<String>, OpCounterMap.Add<String>> replica(long id) {
        HybridClock clock = new HybridClock(() -> Instant.ofEpochMilli(1_000_000));
        return new OpReplica<>(new OpCounterMap<>(), ReplicaId.of(id), clock);
    }

    @Test
    void fragmentsOfOnePart_joinToAllItsKeys() {
        var tea = new KeyedSums.Part<>(2, Map.of("tea", BigInteger.ONE));
        var milk = new KeyedSums.Part<>(2, Map.of("milk", BigInteger.TWO));

        assertEquals(
                Map.of("tea", BigInteger.ONE, "milk", BigInteger.TWO),
                tea.join(milk).sums());
    }

    @Test
    void concurrentCountsOfAKey_allCount_andOtherKeysAreAtZero() {
        Tagged<OpCounterMap.Add<String>> up = a.update(map -> map.increment("tea", 5));
        Tagged<OpCounterMap.Add<String>> down = b.update(map -> map.decrement("tea", 2));
        a.receive(down);
        b.receive(up);
        b.receive(up);
        assertEquals(3, b.object().get("tea"));
        assertEquals(0, b.object().get("rum"));
        assertEquals(1, b.object().size());
        assertEquals(a.object(), b.object());
        assertEquals("OpCounterMap{tea=3}", b.object().toString());
    }

    @Test
    void operation_countsSeveralKeysOrNone() {
        a.update(map -> map.incrementAll(Map.of("tea", 2L, "rum", -1L)));
        a.update(map -> map.incrementAll(Map.of()));
        a.update(map -> map.decrement("tea"));
        assertEquals(
                Map.of("tea", BigInteger.ONE, "rum", BigInteger.valueOf(-1)),
                a.object().value());
        a.object().checkInvariants();
    }

    @Test
    void countBeyondLong_isKept() {
        a.update(map -> map.increment("tea", Long.MAX_VALUE));
        a.update(map -> map.increment("tea"));
        assertEquals(BigInteger.ONE.shiftLeft(63), a.object().bigValue("tea"));
        assertThrows(ArithmeticException.class, () -> a.object().get("tea"));
        assertThrows(ArithmeticException.class, () -> a.object().decrement("tea", Long.MIN_VALUE));
    }

    @Test
    void state_doesNotChangeWithLaterCounts_andIsJoinedOnce() {
        a.update(map -> map.increment("tea", 2));
        KeyedSums<String> early = a.object().state();
        a.update(map -> map.increment("tea", 3));
        assertEquals(Map.of("tea", TWO), early.totals());
        OpCounterMap<String> joined = new OpCounterMap<>();
        assertTrue(joined.join(a.object().state()));
        assertFalse(joined.join(early));
        assertFalse(joined.join(a.object().state()));
        assertEquals(5, joined.get("tea"));
        joined.checkInvariants();
    }

    @Test
    void firstCountOfAReplica_thatIsTakenBack_leavesNothingInTheState() {
        b.update(map -> map.increment("tea"));
        a.object().join(b.object().state());
        a.update(map -> map.increment("milk"));

        assertTrue(a.object().revertTo(b.object(), ReplicaId.of(1), 1));

        assertEquals(b.object().state(), a.object().state());
    }

    @Test
    void observer_isToldOfEachChange() {
        List<MapChange<String, ValueChange<BigInteger>>> changes = new ArrayList<>();
        a.object().observe(changes::add);
        a.update(map -> map.increment("tea"));
        a.update(map -> map.increment("tea", 0));
        b.update(map -> map.increment("tea"));
        a.object().join(b.object().state());
        assertEquals(
                List.of(
                        new MapChange<>(
                                Map.of("tea", new ValueChange<>(BigInteger.ZERO, BigInteger.ONE)), Map.of(), Map.of()),
                        new MapChange<>(Map.of(), Map.of("tea", new ValueChange<>(BigInteger.ONE, TWO)), Map.of())),
                changes);
    }

    @Test
    void operationsOfAJoinedState_areInEffect_upToTheLastOne() {
        var joined = a.update(map -> map.increment("tea", 5));
        b.object().join(a.object().state());
        var later = a.update(map -> map.increment("tea", 5));

        assertTrue(b.object().isInEffect(joined.dot()));
        assertFalse(b.object().isInEffect(later.dot()));
    }

    @Test
    void fragmentOfALaterPart_leavesTheValueThatTheStateHas() {
        OpCounterMap<String> map = new OpCounterMap<>();
        ReplicaId author = ReplicaId.of(1);
        map.join(KeyedSums.of(Map.of(author, new KeyedSums.Part<>(1, Map.of("tea", BigInteger.ONE)))));

        map.join(KeyedSums.of(Map.of(author, new KeyedSums.Part<>(2, Map.of("milk", TWO)))));

        assertEquals(map.state().totals(), map.value());
    }
}
