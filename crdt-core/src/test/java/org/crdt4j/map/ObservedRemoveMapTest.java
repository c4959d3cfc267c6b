// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.CountStore;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** Maps of counters; for maps of sets see {@link NestedMapTest}. */
class ObservedRemoveMapTest {

    private static final ReplicaId DUBLIN = ReplicaId.of(1);
    private static final ReplicaId MADRID = ReplicaId.of(2);

    private final ObservedRemoveMap<String, ResettableCounter, CountStore, ValueChange<BigInteger>> dublin =
            map(DUBLIN);
    private final ObservedRemoveMap<String, ResettableCounter, CountStore, ValueChange<BigInteger>> madrid =
            map(MADRID);
    private final ObservedRemoveMap<String, ResettableCounter, CountStore, ValueChange<BigInteger>> tokyo =
            map(ReplicaId.of(3));

    private static ObservedRemoveMap<String, ResettableCounter, CountStore, ValueChange<BigInteger>> map(
            ReplicaId replica) {
        return new ObservedRemoveMap<>(
                ReplicaContext.of(replica, new HybridClock(() -> Instant.EPOCH)), ResettableCounter.type());
    }

    private static Optional<ValueChange<BigInteger>> change(long before, long after) {
        return Optional.of(new ValueChange<>(BigInteger.valueOf(before), BigInteger.valueOf(after)));
    }

    private void exchange() {
        dublin.join(madrid.state());
        madrid.join(dublin.state());
        assertEquals(dublin, madrid);
        dublin.checkInvariants();
        madrid.checkInvariants();
    }

    @Test
    void concurrentUpdates_areJoinedByTheChild() {
        dublin.update("k", counter -> counter.increment(2));
        madrid.update("k", counter -> counter.decrement(5));
        exchange();
        assertEquals(Map.of("k", -3L), dublin.value());
    }

    @Test
    void concurrentUpdateAndRemove_keepsWhatTheUpdateWroteOnly() {
        dublin.update("k", counter -> counter.increment(5));
        exchange();
        dublin.update("k", ResettableCounter::increment);
        madrid.remove("k");
        assertFalse(madrid.containsKey("k"));
        exchange();
        assertEquals(Map.of("k", 1L), madrid.value());
    }

    @Test
    void removalResets_whetherOrNotTheKeyIsAddedAgain() {
        dublin.update("k", counter -> counter.increment(5));
        exchange();
        madrid.remove("k");
        dublin.update("k", counter -> {});
        exchange();
        assertEquals(Map.of("k", 0L), dublin.value());
    }

    @Test
    void keyThatIsAddedAgain_startsAfresh() {
        dublin.update("k", counter -> counter.increment(5));
        exchange();
        madrid.remove("k");
        madrid.update("k", counter -> counter.increment(2));
        exchange();
        assertEquals(Map.of("k", 2L), dublin.value());
        dublin.update("k", ResettableCounter::increment);
        exchange();
        assertEquals(Map.of("k", 3L), madrid.value());
    }

    @Test
    void removalThatComesBeforeItsUpdate_stillRemoves() {
        Causal<DotMap<String, KeyedStore<CountStore>>> update = dublin.update("k", counter -> counter.increment(5));
        Causal<DotMap<String, KeyedStore<CountStore>>> removal = dublin.remove("k");
        madrid.join(removal);
        madrid.join(update);
        assertEquals(Map.of(), madrid.value());
        assertEquals(dublin, madrid);
    }

    /* present on both sides means kept, unless one side has seen and removed it: a known bug of merging key by key */
    @Test
    void updatesThatTwoOthersRemoved_areGoneWhenTheirStatesMeet() {
        dublin.update("k", ResettableCounter::increment);
        madrid.update("k", ResettableCounter::increment);
        tokyo.join(dublin.state());
        dublin.remove("k");
        dublin.join(madrid.state());
        madrid.remove("k");
        dublin.join(tokyo.state());
        madrid.join(dublin.state());
        assertEquals(Map.of(), madrid.value());
        dublin.join(madrid.state());
        assertEquals(Map.of(), dublin.value());
    }

    @Test
    void removalByAThird_doesNotComeBackWithAnOldState() {
        dublin.update("k", counter -> counter.increment(5));
        Causal<DotMap<String, KeyedStore<CountStore>>> old = dublin.state();
        tokyo.join(old);
        tokyo.remove("k");
        madrid.join(tokyo.state());
        assertFalse(madrid.join(old));
        assertEquals(Map.of(), madrid.value());
    }

    /* a replica uses these dots to detect whether another one shows the same value */
    @Test
    void visibleDots_areThoseOfTheKeysThatAreThere() {
        var sets = ObservedRemoveMap.of(AddWinsSet.<String>type())
                .create(ReplicaContext.of(DUBLIN, new HybridClock(() -> Instant.EPOCH)));
        sets.update("k", set -> set.add("a"));
        assertEquals(Set.of(new Dot(DUBLIN, 1), new Dot(DUBLIN, 2)), visibleDots(sets));
        sets.remove("k");
        assertEquals(Set.of(), visibleDots(sets));
    }

    @Test
    void visibleDots_areNoneOfWhatARemovedCounterLeaves() {
        dublin.update("k", counter -> counter.increment(5));
        dublin.remove("k");
        assertFalse(dublin.isStoreEmpty());
        assertEquals(Set.of(), visibleDots(dublin));
    }

    private static Set<Dot> visibleDots(CausalCrdt<?, ?> object) {
        Set<Dot> dots = new HashSet<>();
        object.forEachVisibleDot((replica, number) -> dots.add(new Dot(replica, number)));
        return dots;
    }

    @Test
    void childThatWasEmptied_keepsItsKey() {
        dublin.update("k", counter -> counter.increment(5));
        dublin.update("k", ResettableCounter::reset);
        dublin.update("l", counter -> {});
        exchange();
        assertEquals(Map.of("k", 0L, "l", 0L), madrid.value());
        assertEquals(Set.of("k", "l"), madrid.keys());
        madrid.remove("k");
        madrid.remove("l");
        exchange();
        assertTrue(dublin.isEmpty());
    }

    @Test
    void concurrentUpdateAndClear_keepsWhatTheUpdateWroteOnly() {
        dublin.update("k", counter -> counter.increment(5));
        dublin.update("l", counter -> counter.increment(5));
        exchange();
        dublin.clear();
        madrid.update("k", ResettableCounter::increment);
        exchange();
        assertEquals(Map.of("k", 1L), dublin.value());
    }

    @Test
    void removalOfWhatIsNotThere_saysNothing() {
        assertTrue(dublin.remove("k").isBottom());
        assertTrue(dublin.clear().isBottom());
        dublin.update("k", ResettableCounter::increment);
        dublin.remove("k");
        assertTrue(dublin.remove("k").isBottom());
        assertTrue(dublin.clear().isBottom());
    }

    @Test
    void absentKey_isNotRead() {
        assertFalse(dublin.containsKey("k"));
        assertEquals(Optional.empty(), dublin.read("k", ResettableCounter::value));
        dublin.update("k", counter -> counter.increment(5));
        assertEquals(Optional.of(5L), dublin.read("k", ResettableCounter::value));
        dublin.remove("k");
        assertEquals(Optional.empty(), dublin.read("k", ResettableCounter::value));
    }

    @Test
    void changesWithinAQuery_areRefused() {
        dublin.update("k", counter -> counter.increment(5));
        assertThrows(IllegalStateException.class, () -> dublin.read("k", ResettableCounter::increment));
        assertEquals(Map.of("k", 5L), dublin.value());
        exchange();
        assertEquals(Map.of("k", 5L), madrid.value());
    }

    @Test
    void childThatOutlivesItsUpdate_changesNothingAnyMore() {
        List<ResettableCounter> kept = new ArrayList<>();
        dublin.update("k", counter -> {
            counter.increment(5);
            kept.add(counter);
        });
        assertThrows(IllegalStateException.class, () -> kept.get(0).increment(9));
        assertEquals(Map.of("k", 5L), dublin.value());
    }

    @Test
    void updateThatFails_changesNothing() {
        dublin.update("k", counter -> counter.increment(5));
        assertThrows(
                ArithmeticException.class,
                () -> dublin.update("k", counter -> {
                    counter.increment(2);
                    counter.increment(Long.MAX_VALUE);
                }));
        assertThrows(
                IllegalStateException.class,
                () -> dublin.update("l", counter -> {
                    throw new IllegalStateException("no");
                }));
        assertEquals(Map.of("k", 5L), dublin.value());
        dublin.update("k", ResettableCounter::increment);
        exchange();
        assertEquals(Map.of("k", 6L), madrid.value());
    }

    @Test
    void updateOfAKeyWithinItsOwnUpdate_isRefusedNotLost() {
        assertThrows(
                IllegalStateException.class,
                () -> dublin.update("k", counter -> dublin.update("k", ResettableCounter::increment)));
        assertEquals(Map.of("k", 1L), dublin.value());
        assertThrows(IllegalStateException.class, () -> dublin.update("k", counter -> dublin.remove("k")));
        assertEquals(Map.of(), dublin.value());
        dublin.update("k", counter -> dublin.update("l", ResettableCounter::increment));
        assertEquals(Map.of("k", 0L, "l", 1L), dublin.value());
    }

    @Test
    void nullArguments_areRefusedAndChangeNothing() {
        assertThrows(NullPointerException.class, () -> dublin.update(null, ResettableCounter::increment));
        assertThrows(NullPointerException.class, () -> dublin.update("k", null));
        assertThrows(NullPointerException.class, () -> dublin.remove(null));
        assertTrue(dublin.state().isBottom());
        assertFalse(dublin.containsKey(null));
    }

    @Test
    void removedKey_isNotThereThoughItsCounterLeavesMarks() {
        dublin.update("k", counter -> counter.increment(5));
        dublin.update("l", ResettableCounter::increment);
        assertTrue(dublin.containsKey("k"));
        assertFalse(dublin.isEmpty());
        dublin.remove("k");
        assertFalse(dublin.isStoreEmpty());
        assertEquals(Set.of("l"), dublin.keys());
        dublin.remove("l");
        assertTrue(dublin.isEmpty());
    }

    @Test
    void reports_areExactAndComeOnce() {
        List<MapChange<String, Optional<ValueChange<BigInteger>>>> reports = new ArrayList<>();
        dublin.observe(reports::add);
        dublin.update("k", counter -> counter.increment(5));
        dublin.update("k", counter -> {});
        dublin.update("l", counter -> {});
        madrid.join(dublin.state());
        Causal<DotMap<String, KeyedStore<CountStore>>> update = madrid.update("k", ResettableCounter::increment);
        dublin.join(update);
        dublin.join(update);
        dublin.join(madrid.remove("k"));
        dublin.clear();
        dublin.update("m", ResettableCounter::increment);
        dublin.remove("m");
        assertEquals(
                List.of(
                        new MapChange<>(Map.of("k", change(0, 5)), Map.of(), Map.of()),
                        new MapChange<>(Map.of("l", Optional.empty()), Map.of(), Map.of()),
                        new MapChange<>(Map.of(), Map.of("k", change(5, 6)), Map.of()),
                        new MapChange<>(Map.of(), Map.of(), Map.of("k", change(6, 0))),
                        new MapChange<>(Map.of(), Map.of(), Map.of("l", Optional.empty())),
                        new MapChange<>(Map.of("m", change(0, 1)), Map.of(), Map.of()),
                        new MapChange<>(Map.of(), Map.of(), Map.of("m", change(1, 0)))),
                reports);
    }

    @Test
    void severalUpdates_areOneDelta() {
        Causal<DotMap<String, KeyedStore<CountStore>>> all = dublin.inOneDelta(() -> {
            dublin.update("k", counter -> counter.increment(5));
            dublin.update("l", counter -> counter.increment(2));
            dublin.remove("k");
        });
        madrid.join(all);
        assertEquals(dublin, madrid);
        assertEquals(Map.of("l", 2L), madrid.value());
    }

    @Test
    void deltaSince_isWhatThePeerLacks() {
        dublin.update("k", counter -> counter.increment(5));
        Causal<DotMap<String, KeyedStore<CountStore>>> known = dublin.state();
        dublin.update("l", counter -> counter.increment(2));
        VersionVector seen = known.context().vector();
        Causal<DotMap<String, KeyedStore<CountStore>>> missing = dublin.deltaSince(seen);
        assertEquals(Set.of("l"), missing.store().keys());
        assertEquals(dublin.state().context().minus(known.context()), missing.context());
        madrid.join(known);
        madrid.join(missing);
        assertEquals(dublin, madrid);
        assertTrue(dublin.deltaSince(dublin.state().context().vector()).isBottom());
    }

    @Test
    void compact_dropsWhatRemovedCountersLeave() {
        dublin.update("k", counter -> counter.increment(5));
        exchange();
        madrid.remove("k");
        exchange();
        assertFalse(madrid.isStoreEmpty());
        madrid.compact(VersionVector.empty());
        assertFalse(madrid.isStoreEmpty());
        madrid.compact(madrid.state().context().vector());
        assertTrue(madrid.isStoreEmpty());
        exchange();
        assertTrue(dublin.isStoreEmpty());
    }

    @Test
    void whatWasHandedOut_neverChanges() {
        dublin.update("k", counter -> counter.increment(5));
        Causal<DotMap<String, KeyedStore<CountStore>>> state = dublin.state();
        Map<String, Object> value = dublin.value();
        dublin.update("k", ResettableCounter::increment);
        dublin.join(madrid.update("l", ResettableCounter::increment));
        dublin.remove("k");
        assertEquals(Map.of("k", 5L), value);
        tokyo.join(state);
        assertEquals(Map.of("k", 5L), tokyo.value());
        assertThrows(UnsupportedOperationException.class, () -> value.remove("k"));
    }

    @Test
    void mapsWithTheSameState_areEqualWhereverTheyLive() {
        dublin.update("k", ResettableCounter::increment);
        madrid.update("k", ResettableCounter::increment);
        assertNotEquals(dublin, madrid);
        exchange();
        assertEquals(dublin.hashCode(), madrid.hashCode());
        assertEquals("ObservedRemoveMap{k=2}", madrid.toString());
    }
}
