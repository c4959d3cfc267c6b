// SPDX-License-Identifier: Apache-2.0
package org.crdt4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Method;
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
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.register.LastWriterWinsRegister;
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
}
