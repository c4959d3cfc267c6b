// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Place;

/** The results of one process that has each event once and in order, after all waits have ended. It uses nothing of the library. */
final class Central {

    /** Each letter as its kind and its key. */
    final Set<String> letters = new TreeSet<>();

    final Map<String, String> orders = new TreeMap<>();
    final Map<String, Long> available = new TreeMap<>();

    /** The oldest first. */
    final List<Event.Post> posts;

    private final List<Event> events;

    Central(Collection<Event> arrived) {
        events = new ArrayList<>(new HashSet<>(arrived));
        events.sort(Comparator.comparing(Event::time).thenComparing(Central::rank));
        posts = all(Event.Post.class);
        keepStock();
        all(Event.Charge.class).forEach(this::account);
    }

    /* The traffic has no two orders or posts with one time. */
    private static int rank(Event event) {
        return event instanceof Event.Delivery ? 0 : 1;
    }

    private <T> List<T> all(Class<T> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    Map<String, Place> places(Instant now, Duration silence) {
        Map<String, Place> places = new TreeMap<>();
        for (Event.Position position : all(Event.Position.class)) {
            if (!position.time().isBefore(now.minus(silence))) {
                places.put(position.bus(), position.place());
            }
        }
        return places;
    }

    private void keepStock() {
        Duration timeout = Fixtures.TIMES.checkout().timeout();
        Deque<Event.Order> unpaid = new ArrayDeque<>();
        for (Event event : events) {
            while (!unpaid.isEmpty() && !unpaid.getFirst().time().plus(timeout).isAfter(event.time())) {
                book(unpaid.removeFirst(), 1);
            }
            if (event instanceof Event.Delivery delivery) {
                available.merge(delivery.article(), (long) delivery.units(), Long::sum);
            } else if (event instanceof Event.Order order) {
                String status = decide(order);
                orders.put(order.id(), status);
                letters.add((status.equals("[]") ? "PARCEL" : "CANCELLATION") + " order/" + order.id());
                if (status.equals("[]") || status.equals("[timeout]")) {
                    book(order, -1);
                }
                if (status.equals("[timeout]")) {
                    unpaid.add(order);
                }
            }
        }
        unpaid.forEach(order -> book(order, 1));
    }

    /** Returns the reasons for which an order is not shipped. */
    private String decide(Event.Order order) {
        for (Event.Cancellation cancellation : all(Event.Cancellation.class)) {
            if (cancellation.order().equals(order.id())) {
                return "[" + cancellation.reason() + "]";
            }
        }
        if (order.lines().entrySet().stream()
                .anyMatch(line -> available.getOrDefault(line.getKey(), 0L) < line.getValue())) {
            return "[sold out]";
        }
        boolean isPaid = all(Event.Charge.class).stream()
                        .map(Event.Charge::order)
                        .anyMatch(order.id()::equals)
                && all(Event.Approval.class).stream().map(Event.Approval::order).anyMatch(order.id()::equals);
        return isPaid ? "[]" : "[timeout]";
    }

    private void book(Event.Order order, long sign) {
        order.lines().forEach((article, units) -> available.merge(article, sign * units, Long::sum));
    }

    private void account(Event.Charge charge) {
        letters.add("RECEIPT receipt/" + charge.order());
        if (!letters.contains("PARCEL order/" + charge.order())) {
            letters.add("CANCELLATION order/" + charge.order());
            letters.add("REFUND money/" + charge.order() + "/" + charge.id());
        }
    }
}
