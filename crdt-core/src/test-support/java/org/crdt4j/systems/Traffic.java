// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.ReplicaObjects;

/** The queue of an application, which delivers late, twice and to any node, and whose consumers are down at times, and the ledger of the events that each node must have. */
public final class Traffic {

    private record Delivery(Instant due, Event event) {}

    final Application application;
    private final Random random;
    private final Queue<Delivery> queue = new PriorityQueue<>(Comparator.comparing(Delivery::due));
    private final Map<Event, Set<Site>> ledger = new LinkedHashMap<>();
    private final List<Set<Site>> spreading = new ArrayList<>();
    private final Map<Arrival, Integer> answers = new TreeMap<>();
    private final Map<String, List<Event>> byId = new HashMap<>();
    private final Map<Site, Mirror> mirrors = new HashMap<>();
    private final Map<Site, Instant> upkeeps = new HashMap<>();
    private int subjects;
    private int stepsUntilOutage;
    private int stepsOfOutage;

    public Traffic(Application application, Random random) {
        stepsUntilOutage = 4 + random.nextInt(8);
        this.application = application;
        this.random = random;
    }

    /** Begins to listen at a node that has started, before it gets any change. */
    public void started(Site node) {
        Mirror mirror = new Mirror(application.read(node.objects(), ledger.keySet()));
        mirrors.put(node, mirror);
        application.listen(node.objects(), mirror);
    }

    /* Times are multiples of ten minutes, so that many are equal, or at the limit of the lateness. */
    public void produce(Instant now) {
        if (--stepsUntilOutage == 0) {
            stepsOfOutage = 3 + random.nextInt(5);
            stepsUntilOutage = 20 + random.nextInt(20);
        }
        for (int count = 0; count < 4; count++) {
            application.produce(subjects++, now.minusSeconds(600L * random.nextInt(12)), random, this::send);
        }
    }

    private void send(Event event) {
        Event stamped = event.shifted(errorOfADevice());
        int delay = random.nextInt(6) == 0 ? random.nextInt(24 * 3600) : 0;
        queue.add(new Delivery(event.time().plusSeconds(delay), stamped));
        if (random.nextInt(6) == 0) {
            queue.add(new Delivery(event.time().plus(Duration.ofHours(1L << random.nextInt(9))), stamped));
        }
    }

    private Duration errorOfADevice() {
        return switch (random.nextInt(100)) {
            case 0 -> Duration.ofDays(365);
            case 1 -> Duration.ofDays(-365);
            default -> Duration.ofSeconds(random.nextInt(4) == 0 ? random.nextInt(-90, 90) : 0);
        };
    }

    public void deliver(Instant now, List<? extends Site> running) {
        if (stepsOfOutage > 0) {
            stepsOfOutage--;
            return;
        }
        while (!queue.isEmpty() && !queue.element().due.isAfter(now)) {
            Event event = queue.remove().event;
            int first = random.nextInt(running.size());
            consume(running.get(first), event);
            if (random.nextInt(8) == 0) {
                consume(running.get((first + 1) % running.size()), event);
            }
        }
    }

    /* The ledger goes by the rule for lateness, and not by the answer. The transaction keeps a peer from bringing the subject meanwhile. */
    private void consume(Site node, Event event) {
        boolean isLate = event.time().isBefore(node.now().minus(Application.LATENESS.late()))
                && !application.countsLate(event, node.now());
        if (isLate) {
            node.atomically(application.name(), tx -> consume(node, tx, event, !application.hasSubject(tx, event)));
        } else {
            consume(node, node.objects(), event, false);
        }
    }

    private void consume(Site node, ReplicaObjects objects, Event event, boolean isTooLate) {
        Arrival expected;
        if (isTooLate) {
            expected = Arrival.TOO_LATE;
        } else if (event.time().isAfter(node.now().plus(Application.LATENESS.ahead()))) {
            expected = Arrival.TOO_FAR_AHEAD;
        } else {
            boolean isForgotten = application.isForgotten(event, eventsOf(node, event.id()), node.rightTime());
            expected = record(node, event) || isForgotten ? Arrival.NEW : Arrival.REPEATED;
        }
        RefusedEvents before = application.refused(objects);
        Arrival answer = application.consume(objects, event);
        assertEquals(
                new RefusedEvents(
                        before.tooLate() + (answer == Arrival.TOO_LATE ? 1 : 0),
                        before.tooFarAhead() + (answer == Arrival.TOO_FAR_AHEAD ? 1 : 0)),
                application.refused(objects));
        answers.merge(answer, 1, Integer::sum);
        /* A peer may just have sent the event or a newer one. The values show whether that was true. */
        if (answer != Arrival.REPEATED && !Warehouse.mayOutliveItsOrder(event)) {
            assertEquals(expected, answer, event::toString);
        }
    }

    /** Notes that a node must have an event, and returns whether that is new. */
    boolean record(Site node, Event event) {
        if (!ledger.containsKey(event)) {
            byId.computeIfAbsent(event.id(), unused -> new ArrayList<>()).add(event);
        }
        Set<Site> holders = ledger.computeIfAbsent(event, unused -> new HashSet<>());
        spreading.add(holders);
        return holders.add(node);
    }

    public void upkeep(Site node, Action<Object> outbox) {
        upkeeps.put(node, node.now());
        application.upkeep(node, outbox, this);
    }

    /** Deletes the object at a node that has all events, and empties the queue. */
    public void delete(Site node) {
        application.delete(node.objects());
        queue.clear();
        ledger.clear();
        byId.clear();
        spreading.clear();
    }

    /** Compares the reads, the listeners and the actions of a node with its ledger. */
    public void check(Site node, Outbox outbox, int step) throws InterruptedException {
        List<Event> events = ledgerOf(node);
        application.check(node, events);
        outbox.checkProgress(node, application.requiredActions(node, events), step);
        if (node.now().equals(upkeeps.get(node))) { // only the upkeep tells of what has become too old
            CountDownLatch told = new CountDownLatch(1);
            HandleInternals.afterListeners(
                    node.objects().object(application.name(), ObservedRemoveMap.of(MultiValueRegister.type())),
                    told::countDown);
            assertTrue(told.await(2, TimeUnit.MINUTES));
            mirrors.get(node).check(application.read(node.objects(), ledger.keySet()));
        }
    }

    /** Notes that some nodes have exchanged all their events. */
    public void exchanged(List<? extends Site> connected) {
        for (Set<Site> holders : spreading) {
            if (!Collections.disjoint(holders, connected)) {
                holders.addAll(connected);
            }
        }
        spreading.removeIf(holders -> holders.size() == mirrors.size());
    }

    List<Event> ledgerOf(Site node) {
        return ledger.entrySet().stream()
                .filter(entry -> entry.getValue().contains(node))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the events with an ID that a node must have. */
    List<Event> eventsOf(Site node, String id) {
        return byId.getOrDefault(id, List.of()).stream()
                .filter(event -> ledger.get(event).contains(node))
                .toList();
    }

    public Map<Arrival, Integer> answers() {
        return answers;
    }

    @Override
    public String toString() {
        return application.name() + ": " + answers;
    }
}
