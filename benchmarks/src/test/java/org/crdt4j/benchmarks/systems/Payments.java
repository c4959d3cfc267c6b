// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.replica.ReplicaObjects;

/** Two services answer each payment. Some answers never come, some rejections follow the shipment, and overdue payments are rejected. */
final class Payments implements Application {

    private static final List<String> SERVICES = List.of("bank", "fraud");
    private static final Duration KEEP = Duration.ofDays(4);
    private static final Duration OVERDUE = Duration.ofDays(1);

    private static Cases<Integer> payments(ReplicaObjects replica) {
        return Cases.of(replica, "payments", LATENESS, KEEP);
    }

    @Override
    public void produce(int number, Instant time, Random random, Consumer<Event> queue) {
        String id = "payment-" + number;
        queue.accept(new Event(Event.Kind.OPENED, id, "", random.nextInt(10_000), time));
        for (String service : SERVICES) {
            if (random.nextInt(30) > 0) {
                queue.accept(new Event(Event.Kind.CONFIRMED, id, service, 0, time.plusSeconds(random.nextInt(10_000))));
            }
        }
        if (random.nextInt(8) == 0) {
            queue.accept(new Event(Event.Kind.REJECTED, id, "fraud", 0, time.plusSeconds(random.nextInt(40_000))));
        }
    }

    @Override
    public Arrival consume(ReplicaObjects replica, Event event) {
        return switch (event.kind()) {
            case OPENED -> payments(replica).open(event.id(), event.number(), SERVICES, event.time());
            case CONFIRMED -> payments(replica).confirm(event.id(), event.detail(), event.time());
            default -> payments(replica).reject(event.id(), event.detail(), event.time());
        };
    }

    @Override
    public boolean countsLate(Event event, Instant now) {
        return event.kind() != Event.Kind.OPENED && !event.time().plus(KEEP).isBefore(now);
    }

    @Override
    public boolean hasSubject(ReplicaObjects replica, Event event) {
        return event.kind() != Event.Kind.OPENED
                && payments(replica).get(event.id()).isPresent();
    }

    @Override
    public void upkeep(Node node, Action<Object> outbox, Consumer<Event> queue) {
        for (Cases.Case<Integer> payment : payments(node.replica()).overdue(OVERDUE)) {
            queue.accept(new Event(Event.Kind.REJECTED, payment.id(), "timeout", 0, node.now()));
        }
        payments(node.replica()).upkeep(outbox);
    }

    @Override
    public void check(Node node, List<Event> ledger) {
        Cases<Integer> payments = payments(node.replica());
        List<Cases.Case<Integer>> overdue = new ArrayList<>();
        for (Cases.Case<Integer> payment : computed(ledger)) {
            if (payment.time().plus(KEEP).isAfter(node.now())) {
                assertEquals(Optional.of(payment), payments.get(payment.id()));
            }
            if (payment.status() == Cases.Status.PENDING
                    && !payment.time().plus(OVERDUE).isAfter(node.now())) {
                overdue.add(payment);
            }
        }
        overdue.sort(Comparator.comparing(Cases.Case<Integer>::time).thenComparing(Cases.Case::id));
        assertEquals(overdue, payments.overdue(OVERDUE));
    }

    @Override
    public Set<String> requiredActions(Node node, List<Event> ledger) {
        return computed(ledger).stream()
                .filter(payment -> payment.status() != Cases.Status.PENDING)
                .map(payment ->
                        "payments/" + payment.id() + (payment.rejectedBy().isEmpty() ? "/confirmed" : "/rejected"))
                .collect(Collectors.toSet());
    }

    /* A payment with all confirmations may have been shipped before its rejection came. */
    @Override
    public Set<String> allowedActions(Node node, List<Event> ledger) {
        Set<String> keys = new HashSet<>(requiredActions(node, ledger));
        keys.addAll(requiredActions(
                node,
                ledger.stream()
                        .filter(event -> event.kind() != Event.Kind.REJECTED)
                        .toList()));
        return keys;
    }

    private static List<Cases.Case<Integer>> computed(List<Event> ledger) {
        List<Cases.Case<Integer>> payments = new ArrayList<>();
        for (List<Event> events : Event.byId(ledger).values()) {
            Event.latest(Event.Kind.OPENED, events).ifPresent(opening -> payments.add(computed(opening, events)));
        }
        return payments;
    }

    private static Cases.Case<Integer> computed(Event opening, List<Event> events) {
        Set<String> missing = new HashSet<>(SERVICES);
        Set<String> rejected = new HashSet<>();
        for (Event event : events) {
            if (event.kind() == Event.Kind.CONFIRMED) {
                missing.remove(event.detail());
            } else if (event.kind() == Event.Kind.REJECTED) {
                rejected.add(event.detail());
            }
        }
        Cases.Status unlessRejected = missing.isEmpty() ? Cases.Status.CONFIRMED : Cases.Status.PENDING;
        Cases.Status status = rejected.isEmpty() ? unlessRejected : Cases.Status.REJECTED;
        return new Cases.Case<>(opening.id(), opening.number(), opening.time(), status, missing, rejected);
    }
}
