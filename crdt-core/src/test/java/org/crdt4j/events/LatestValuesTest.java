// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.DAY;
import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Test;

final class LatestValuesTest {
    private final Replicas world = new Replicas();
    private final LatestValues<Object> places = at(world.a);

    private static LatestValues<Object> at(ReplicaObjects objects) {
        return LatestValues.of(objects, "places", LATENESS, Duration.ofMinutes(5));
    }

    @Test
    void eachEvent_getsItsAnswer() {
        assertEquals(Arrival.NEW, places.put("ann", "harbour", world.ago(12)));
        var version = world.a.version();
        assertEquals(Arrival.REPEATED, places.put("ann", "harbour", world.ago(12)));
        assertEquals(Arrival.REPEATED, places.put("ann", "station", world.ago(13)));
        assertEquals(Arrival.TOO_FAR_AHEAD, places.put("ann", "moon", world.ago(-61)));
        assertEquals(Arrival.TOO_FAR_AHEAD, places.remove("ann", Instant.MAX));
        assertEquals(Arrival.TOO_LATE, places.put("bob", "station", world.ago(3601)));
        assertEquals(Arrival.TOO_LATE, places.put("bob", "station", Instant.MIN));
        places.upkeep();
        assertEquals(version, world.a.version());
        assertEquals(
                Map.of("ann", new LatestValues.Reading<>("harbour", world.ago(12), Duration.ofSeconds(12))),
                places.snapshot());
    }

    @Test
    void silentKey_isNotBroughtBack_andLeavesNothing() {
        places.put("ann", "harbour", START);
        at(world.b).put("ann", "station", world.ago(1));
        for (int step = 0; step < 20; step++) {
            world.pass(Duration.ofMinutes(6));
            places.upkeep();
            places.put("ann", "harbour", START);
            assertEquals(Optional.empty(), places.get("ann"));
        }
        world.sync();
        assertEquals(Map.of(), places.snapshot());
        places.upkeep();
        assertEquals(Set.of(), world.a.names());
    }

    @Test
    void valueWithoutEquals_isRecognisedAgain() {
        assertEquals(Arrival.NEW, places.put("ann", new double[] {1, 2}, START));
        world.sync();
        assertEquals(Arrival.REPEATED, at(world.b).put("ann", new double[] {1, 2}, START));
    }

    @Test
    void badInput_changesNothing() {
        assertThrows(IllegalArgumentException.class, () -> places.put("", "harbour", START));
        assertThrows(IllegalArgumentException.class, () -> places.put("ann", new Object(), START));
        assertThrows(NullPointerException.class, () -> places.remove("ann", null));
        assertThrows(IllegalArgumentException.class, () -> Lateness.of(HOUR.negated()));
        assertEquals(Set.of(), world.a.names());
        places.put("ann", "harbour", START);
        assertThrows(
                IncompatibleTypeException.class,
                () -> Feed.of(world.a, "places", LATENESS, DAY).delete("ann", START));
    }

    @Test
    void endlessDurations_doNotOverflow() {
        Duration endless = Duration.ofSeconds(Long.MAX_VALUE);
        var all = LatestValues.of(world.a, "all", new Lateness(endless, endless), endless);
        assertEquals(Arrival.NEW, all.put("ann", 1, Instant.EPOCH));
        all.upkeep();
        assertEquals(1, all.snapshot().size());
    }

    @Test
    void removal_isNotTooLateWhileAValueCouldBeShown() {
        LatestValues<String> parked = LatestValues.of(world.a, "parked", LATENESS, DAY);
        parked.put("ann", "depot", START);
        world.pass(DAY);
        assertEquals(Arrival.TOO_LATE, parked.put("ann", "harbour", START.plusSeconds(1)));
        assertEquals(Arrival.TOO_LATE, parked.remove("bob", START.minusSeconds(1)));
        assertEquals(Arrival.NEW, parked.remove("ann", START));
        assertEquals(Map.of(), parked.snapshot());
        assertEquals(new RefusedEvents(2, 0), parked.refused());
    }

    @Test
    void trueEvent_replacesOneFromTheFuture() {
        world.pass(DAY);
        List.of("ann", "bob").forEach(key -> at(world.b).put(key, "wrong", world.now));
        at(world.b).put("cy", "wrong", world.now);
        world.now = START.plusSeconds(60);
        at(world.b).put("dan", "a little fast", START.plusSeconds(120));
        world.now = START;
        world.sync();
        assertEquals(Arrival.NEW, places.put("ann", "harbour", START));
        assertEquals(Arrival.NEW, places.remove("bob", START));
        assertEquals(Arrival.TOO_LATE, places.put("cy", "harbour", world.ago(3601)));
        assertEquals(Arrival.REPEATED, places.put("dan", "harbour", START));
        world.sync();
        assertEquals(
                List.of("harbour", "a little fast", "wrong"),
                at(world.b).snapshot().values().stream()
                        .map(LatestValues.Reading::value)
                        .toList());
    }

    @Test
    void valueThatOnlyFitsWithoutItsSummary_isRefused() {
        Object value = "deep";
        for (int depth = 0; depth < Limits.defaults().maxDepth() - 2; depth++) {
            value = List.of(value);
        }
        assertEquals(Arrival.NEW, places.put("ann", value, START));
        assertEquals(Arrival.NEW, places.put("bob", "long".repeat(1000), START));
        Object deeper = List.of(value);
        assertThrows(LimitExceededException.class, () -> places.put("cy", deeper, START));
        world.sync();
        assertEquals(Set.of("ann", "bob"), at(world.b).snapshot().keySet());
    }
}
