// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.events.Arrival;
import org.crdt4j.replica.ReplicaObjects;

/** The queue of an application, which delivers late, twice and to any node, and the ledger of the events that each node must have. */
final class Traffic {

    private record Delivery(Instant due, Event event) {}

    final Application application;
    private final Random random;
    private final Queue<Delivery> queue = new PriorityQueue<>(Comparator.comparing(Delivery::due));
    private final Map<Event, Set<Node>> ledger = new LinkedHashMap<>();
    private final List<Set<Node>> spreading = new ArrayList<>();
    private final Map<Arrival, Integer> answers = new TreeMap<>();
    private int subjects;

    Traffic(Application application, Random random) {
        this.application = application;
        this.random = random;
    }

    /* Times are multiples of ten minutes, so that many are equal, or at the limit of the lateness. */
    void produce(Instant now) {
        for (int count = 0; count < 4; count++) {
            application.produce(subjects++, now.minusSeconds(600L * random.nextInt(12)), random, this::send);
        }
    }

    void send(Event event) {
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

    void deliver(Instant now, List<Node> running) {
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
    private void consume(Node node, Event event) {
        boolean isLate = event.time().isBefore(node.now().minus(Application.LATENESS.late()))
                && !application.countsLate(event, node.now());
        if (isLate) {
            node.replica().update(tx -> consume(node, tx, event, !application.hasSubject(tx, event)));
        } else {
            consume(node, node.replica(), event, false);
        }
    }

    private void consume(Node node, ReplicaObjects objects, Event event, boolean isTooLate) {
        Arrival expected;
        if (isTooLate) {
            expected = Arrival.TOO_LATE;
        } else if (event.time().isAfter(node.now().plus(Application.LATENESS.ahead()))) {
            expected = Arrival.TOO_FAR_AHEAD;
        } else {
            Set<Node> holders = ledger.computeIfAbsent(event, unused -> new HashSet<>());
            expected = holders.add(node) ? Arrival.NEW : Arrival.REPEATED;
            spreading.add(holders);
        }
        Arrival answer = application.consume(objects, event);
        answers.merge(answer, 1, Integer::sum);
        /* A peer may just have sent the event or a newer one. The values show whether that was true. */
        if (answer != Arrival.REPEATED && !Warehouse.mayOutliveItsOrder(event)) {
            assertEquals(expected, answer, event::toString);
        }
    }

    /** Notes that some nodes have exchanged all their events. */
    void exchanged(List<Node> connected) {
        for (Set<Node> holders : spreading) {
            if (!Collections.disjoint(holders, connected)) {
                holders.addAll(connected);
            }
        }
        spreading.removeIf(holders -> holders.size() == Node.NAMES.size());
    }

    List<Event> ledgerOf(Node node) {
        return ledger.entrySet().stream()
                .filter(entry -> entry.getValue().contains(node))
                .map(Map.Entry::getKey)
                .toList();
    }

    Map<Arrival, Integer> answers() {
        return answers;
    }
}
