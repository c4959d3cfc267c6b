// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.replica.ReplicaObjects;

/** Two services answer each payment. Some answers never come, and some rejections follow the shipment. Overdue payments are rejected, and rejected ones refunded. */
public final class Payments implements Application {

    private static final List<String> SERVICES = List.of("bank", "fraud");
    private static final Duration KEEP = Duration.ofDays(4);

    /* Events are near multiples of ten minutes, so the clocks of all nodes end a wait in the same step. */
    private static final Duration TIMEOUT = Duration.ofMinutes(185);

    /* These are the payments of six days. No fault keeps an older one pending. */
    private static final int RECENT = 288;

    private final Queue<String> recent = new ArrayDeque<>();

    private static Cases<Integer> payments(ReplicaObjects replica) {
        return Cases.of(replica, "payments", LATENESS, KEEP);
    }

    @Override
    public void produce(int number, Instant time, Random random, Consumer<Event> queue) {
        String id = "payment-" + number;
        recent.add(id);
        if (recent.size() > RECENT) {
            recent.remove();
        }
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
    public String name() {
        return "payments";
    }

    @Override
    public RefusedEvents refused(ReplicaObjects replica) {
        return payments(replica).refused();
    }

    @Override
    public void delete(ReplicaObjects replica) {
        payments(replica).delete();
    }

    @Override
    public void listen(ReplicaObjects replica, Mirror mirror) {
        payments(replica).onChange(mirror::follow);
    }

    @Override
    public Map<String, ?> read(ReplicaObjects replica, Collection<Event> events) {
        Cases<Integer> payments = payments(replica);
        Map<String, Object> shown = new HashMap<>();
        events.forEach(event -> payments.get(event.id()).ifPresent(payment -> shown.put(payment.id(), payment)));
        return shown;
    }

    @Override
    public void upkeep(Site node, Action<Object> outbox, Traffic traffic) {
        Cases<Integer> payments = payments(node.objects()).withRefunds(outbox);
        Set<String> timedOut = node.hasWrongClock() ? Set.of() : timedOut(node, traffic);
        for (Cases.Case<Integer> rejected : payments.rejectOverdue(TIMEOUT, node.completeAsOf())) {
            assertTrue(timedOut.contains(rejected.id()), () -> node + " has rejected " + rejected);
        }
        /* A peer may have been quicker. The check shows whether all of them are rejected. */
        timedOut.forEach(id -> traffic.record(node, new Event(Event.Kind.REJECTED, id, "timeout", 0, node.now())));
        payments.upkeep(outbox);
    }

    private Set<String> timedOut(Site node, Traffic traffic) {
        Instant limit = node.completeAsOf()
                .minus(LATENESS.late())
                .minus(LATENESS.ahead())
                .minus(TIMEOUT);
        return recent.stream()
                .flatMap(id -> computed(traffic.eventsOf(node, id)).stream())
                .filter(payment -> payment.status() == Cases.Status.PENDING
                        && payment.time().isBefore(limit))
                .map(Cases.Case::id)
                .collect(Collectors.toSet());
    }

    @Override
    public void check(Site node, List<Event> ledger) {
        Cases<Integer> payments = payments(node.objects());
        Instant notAhead = Collections.min(List.of(node.now(), node.rightTime()));
        List<Cases.Case<Integer>> overdue = new ArrayList<>();
        for (Cases.Case<Integer> payment : computed(ledger)) {
            if (payment.time().plus(KEEP).isAfter(node.keptAsOf())) {
                assertEquals(Optional.of(payment), payments.get(payment.id()));
            }
            if (payment.status() == Cases.Status.PENDING
                    && !payment.time().plus(TIMEOUT).isAfter(notAhead)) {
                overdue.add(payment);
            }
        }
        overdue.sort(Comparator.comparing(Cases.Case<Integer>::time).thenComparing(Cases.Case::id));
        assertEquals(overdue, payments.overdue(TIMEOUT));
        checkAnswersWithoutCase(payments, ledger, node.keptAsOf().minus(KEEP), notAhead.minus(TIMEOUT));
    }

    /* If an ID has an event before keptFrom, the upkeep may have dropped its case or some of its answers. */
    private static void checkAnswersWithoutCase(
            Cases<Integer> payments, List<Event> ledger, Instant keptFrom, Instant limit) {
        Set<String> old = new HashSet<>();
        Set<Cases.Answer> expected = new HashSet<>();
        Event.byId(ledger).forEach((id, events) -> {
            List<Instant> times = events.stream().map(Event::time).toList();
            Instant last = Collections.max(times);
            if (Collections.min(times).isBefore(keptFrom)) {
                old.add(id);
            } else if (Event.latest(Event.Kind.OPENED, events).isEmpty() && !last.isAfter(limit)) {
                events.forEach(event ->
                        expected.add(new Cases.Answer(id, event.detail(), last, event.kind() == Event.Kind.CONFIRMED)));
            }
        });
        assertEquals(
                expected,
                payments.answersWithoutCase(TIMEOUT).stream()
                        .filter(answer -> !old.contains(answer.id()))
                        .collect(Collectors.toSet()));
    }

    @Override
    public Set<String> requiredActions(Site node, List<Event> ledger) {
        Set<String> keys = new HashSet<>();
        for (Cases.Case<Integer> payment : computed(ledger)) {
            String prefix = "payments/" + payment.id();
            if (payment.status() == Cases.Status.CONFIRMED) {
                keys.add(prefix + "/confirmed");
            } else if (payment.status() == Cases.Status.REJECTED) {
                keys.add(prefix + "/rejected");
                SERVICES.stream()
                        .filter(service -> !payment.missing().contains(service))
                        .forEach(service -> keys.add(prefix + "/refund/" + service));
            }
        }
        return keys;
    }

    /* A payment with all confirmations may have been shipped before its rejection came. */
    @Override
    public Set<String> allowedActions(Site node, List<Event> ledger) {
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
