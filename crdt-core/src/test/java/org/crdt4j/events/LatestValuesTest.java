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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.error.IncompatibleTypeException;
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
}
