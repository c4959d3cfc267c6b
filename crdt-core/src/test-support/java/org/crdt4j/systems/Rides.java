// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.events.ViewChange;
import org.crdt4j.replica.ReplicaObjects;

/** Drivers report for about two days, sign off or fall silent, and are replaced by new ones. */
public final class Rides implements Application {

    private static final Duration SILENCE = Duration.ofHours(8);

    private static LatestValues<Integer> positions(ReplicaObjects replica) {
        return LatestValues.of(replica, "positions", LATENESS, SILENCE);
    }

    @Override
    public void produce(int number, Instant time, Random random, Consumer<Event> queue) {
        for (int report = 0; report < 2; report++) {
            Event.Kind kind = random.nextInt(8) == 0 ? Event.Kind.SIGNED_OFF : Event.Kind.MOVED;
            queue.accept(new Event(kind, "driver-" + (number / 8 + random.nextInt(12)), "", random.nextInt(), time));
        }
    }

    @Override
    public Arrival consume(ReplicaObjects replica, Event event) {
        return event.kind() == Event.Kind.MOVED
                ? positions(replica).put(event.id(), event.number(), event.time())
                : positions(replica).remove(event.id(), event.time());
    }

    @Override
    public String name() {
        return "positions";
    }

    @Override
    public RefusedEvents refused(ReplicaObjects replica) {
        return positions(replica).refused();
    }

    @Override
    public void delete(ReplicaObjects replica) {
        positions(replica).delete();
    }

    @Override
    public void listen(ReplicaObjects replica, Mirror mirror) {
        positions(replica)
                .onChange(change -> mirror.follow(new ViewChange<>(
                        change.id(),
                        change.before().map(Rides::ageless),
                        change.after().map(Rides::ageless))));
    }

    @Override
    public Map<String, ?> read(ReplicaObjects replica, Collection<Event> events) {
        Map<String, Object> shown = new HashMap<>();
        positions(replica).snapshot().forEach((driver, reading) -> shown.put(driver, ageless(reading)));
        return shown;
    }

    private static String ageless(LatestValues.Reading<Integer> reading) {
        return reading.value() + " at " + reading.time();
    }

    @Override
    public void upkeep(Site node, Action<Object> outbox, Traffic traffic) {
        positions(node.objects()).upkeep();
    }

    @Override
    public void check(Site node, List<Event> ledger) {
        Map<String, Instant> expected = new TreeMap<>();
        Map<String, List<Event>> drivers = Event.byId(ledger);
        drivers.forEach((driver, events) -> {
            Instant left =
                    Event.latest(Event.Kind.SIGNED_OFF, events).map(Event::time).orElse(Instant.MIN);
            Event.latest(Event.Kind.MOVED, events)
                    .map(Event::time)
                    .filter(time -> time.isAfter(left) && !time.plus(SILENCE).isBefore(node.now()))
                    .ifPresent(time -> expected.put(driver, time));
        });
        Map<String, Instant> shown = new TreeMap<>();
        positions(node.objects()).snapshot().forEach((driver, reading) -> {
            shown.put(driver, reading.time());
            assertTrue(
                    drivers.get(driver)
                            .contains(new Event(Event.Kind.MOVED, driver, "", reading.value(), reading.time())),
                    driver);
        });
        expected.entrySet()
                .removeIf(
                        it -> it.getValue().plus(SILENCE).isBefore(node.keptAsOf()) && !shown.containsKey(it.getKey()));
        assertEquals(expected, shown);
    }
}
