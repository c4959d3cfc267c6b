// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpReplica;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedLog;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedRegister;
import org.crdt4j.replica.ReplicatedReservations;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.Test;

/** Related types offer the same methods. */
class UniformMethodsTest {

    private static ReplicaContext at(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.ofEpochSecond(100)));
    }

    @Test
    void everyMethodThatTakesATimestamp_alsoTakesAnInstant() {
        List<Method> lacking = new ArrayList<>();
        for (Class<?> type : List.of(
                LastWriterWinsMap.class,
                LastWriterWinsSet.class,
                LastWriterWinsRegister.class,
                CausalLog.class,
                Reservations.class,
                OpLastWriterWinsMap.class,
                OpLastWriterWinsRegister.class,
                OpCausalLog.class,
                ReplicatedMap.class,
                ReplicatedRegister.class,
                ReplicatedLog.class,
                ReplicatedReservations.class)) {
            for (Method method : type.getMethods()) {
                Class<?>[] withInstant = Arrays.stream(method.getParameterTypes())
                        .map(parameter -> parameter == HybridTimestamp.class ? Instant.class : parameter)
                        .toArray(Class<?>[]::new);
                try {
                    if (method.getDeclaringClass() == type && !method.isBridge()) {
                        assertEquals(
                                method.getReturnType(),
                                type.getMethod(method.getName(), withInstant).getReturnType());
                    }
                } catch (NoSuchMethodException e) {
                    lacking.add(method);
                }
            }
        }
        assertEquals(List.of(), lacking);
    }

    @Test
    void writesWithAnInstant_areOrderedByIt() {
        var places = new LastWriterWinsMap<String, String>(at(1));
        places.put("bus", "depot", Instant.ofEpochSecond(20));
        places.put("bus", "bridge", Instant.ofEpochSecond(10));
        places.remove("bus", Instant.ofEpochSecond(15));
        assertEquals(Map.of("bus", "depot"), places.value());
        places.remove("bus", Instant.ofEpochSecond(25));
        assertEquals(Map.of(), places.value());
    }

    @Test
    void sets_addAndRemoveSeveralElementsInOneDelta() {
        List<String> all = List.of("a", "b", "c");
        List<String> some = List.of("a", "c", "unknown");

        var addWins = new AddWinsSet<String>(at(1));
        var addWinsPeer = new AddWinsSet<String>(at(2));
        addWinsPeer.join(addWins.addAll(all));
        addWinsPeer.join(addWins.removeAll(some));
        assertEquals(addWins, addWinsPeer);
        assertEquals(Set.of("b"), addWinsPeer.value());

        var timed = new LastWriterWinsSet<String>(at(1));
        var timedPeer = new LastWriterWinsSet<String>(at(2));
        timedPeer.join(timed.addAll(all));
        timedPeer.join(timed.removeAll(some));
        assertEquals(timed, timedPeer);
        assertEquals(Set.of("b"), timedPeer.value());

        var twoPhase = new TwoPhaseSet<String>(at(1));
        var twoPhasePeer = new TwoPhaseSet<String>(at(2));
        twoPhasePeer.join(twoPhase.addAll(all));
        twoPhasePeer.join(twoPhase.removeAll(some));
        assertEquals(twoPhase, twoPhasePeer);
        assertEquals(Set.of("b"), twoPhasePeer.value());
    }

    @Test
    void removeAll_takesTheLiveElementsOfTheSameSet_andRefusesNullBeforeAnyChange() {
        var set = new AddWinsSet<String>(at(1));
        set.addAll(List.of("a", "b"));
        assertThrows(NullPointerException.class, () -> set.removeAll(Arrays.asList("a", null)));
        assertEquals(Set.of("a", "b"), set.value());
        set.removeAll(set.elements());
        assertEquals(Set.of(), set.value());
    }

    @Test
    void boundedCounter_countsByOne() {
        var seats = new BoundedCounter(at(1));
        seats.increment();
        seats.increment();
        seats.decrement();
        assertEquals(1, seats.value());
    }

    @Test
    void objectsOfDifferentTypes_areNotEqual_althoughTheirStatesAre() {
        var set = new LastWriterWinsSet<String>(at(1));
        var map = new LastWriterWinsMap<String, Boolean>(at(1));
        set.add("a");
        map.put("a", true);
        assertEquals(set.state(), map.state());
        assertNotEquals((Object) set, map);
    }

    @Test
    void maps_tellPresentKeysFromRemovedOnes() {
        var timed = new LastWriterWinsMap<String, Integer>();
        var leased = new ExpiringMap<String, Integer>();
        var multi = new MultiMap<String, Integer>();
        var counts = new CounterMap<String>();
        var nested = ObservedRemoveMap.create(String.class, ResettableCounter.type());
        var opTimed = new OpReplica<>(OpLastWriterWinsMap.<String, Integer>type());
        var opCounts = new OpReplica<>(OpCounterMap.<String>type());
        for (String key : List.of("kept", "gone")) {
            timed.put(key, 1);
            leased.put(key, 1, Duration.ofDays(1));
            multi.put(key, 1);
            counts.increment(key);
            nested.update(key, ResettableCounter::increment);
            opTimed.update(map -> map.put(key, 1));
        }
        timed.remove("gone");
        leased.remove("gone");
        multi.remove("gone", 1);
        counts.remove("gone");
        nested.remove("gone");
        opTimed.update(map -> map.remove("gone"));
        opCounts.update(map -> map.increment("kept"));
        var seven = new ResettableCounter();
        seven.increment(7);
        for (String key : List.of("kept", "gone", "unknown")) {
            int expected = key.equals("kept") ? 1 : 7;
            assertEquals(expected, timed.getOrDefault(key, 7));
            assertEquals(expected, leased.getOrDefault(key, 7));
            assertEquals(Set.of(expected), multi.getOrDefault(key, Set.of(7)));
            assertEquals(expected, counts.getOrDefault(key, 7));
            assertEquals(expected, nested.getOrDefault(key, seven).value());
            assertEquals(expected, opTimed.object().getOrDefault(key, 7));
            assertEquals(expected, opCounts.object().getOrDefault(key, 7));
            assertEquals(expected == 1, timed.containsKey(key));
            assertEquals(expected == 1, leased.containsKey(key));
            assertEquals(expected == 1, opTimed.object().containsKey(key));
        }
        assertEquals(1, nested.size());
    }

    @Test
    void sets_canBeChangedWhileTheyAreIterated() {
        var from = new AddWinsSet<Integer>();
        from.addAll(List.of(1, 2, 3));
        var to = new OpReplica<>(OpAddWinsSet.<Integer>type());
        for (int element : from) {
            from.remove(element);
            to.update(set -> set.add(element));
        }
        to.object().forEach(element -> from.add(-element));
        assertEquals(Set.of(-1, -2, -3), from.value());
    }

    @Test
    void valueOfAHandle_isASnapshot() {
        try (Replica replica = Replica.builder("dublin").open()) {
            List<Object> values = new ArrayList<>();
            for (int element : List.of(1, 2)) {
                replica.set("set").add(element);
                replica.list("list").add(element);
                replica.causalLog("log").append(element);
                replica.map("map").put("key", element);
                values.add(List.of(
                        replica.set("set").value(),
                        replica.list("list").value(),
                        replica.causalLog("log").value(),
                        replica.map("map").value()));
            }
            assertEquals(List.of(Set.of(1), List.of(1), List.of(1), Map.of("key", 1)), values.get(0));
        }
    }
}
