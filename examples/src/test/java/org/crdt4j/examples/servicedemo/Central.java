// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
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

    final Map<String, String> payments = new TreeMap<>();
    final Map<String, Long> available = new TreeMap<>();

    /** The oldest first. */
    final List<Event.Post> posts;

    private final List<Event> events;

    Central(Collection<Event> arrived) {
        events = new ArrayList<>(new HashSet<>(arrived));
        events.sort(Comparator.comparing(Event::time).thenComparing(Central::rank));
        posts = all(Event.Post.class);
        all(Event.Payment.class).forEach(payment -> decide(payment.id()));
        keepStock();
    }

    /* The traffic has no two orders or posts with one time. */
    private static int rank(Event event) {
        return event instanceof Event.Delivery ? 0 : event instanceof Event.Cancellation ? 1 : 2;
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

    private void decide(String id) {
        Map<String, Boolean> answers = new HashMap<>();
        all(Event.Answer.class).stream()
                .filter(answer -> answer.payment().equals(id))
                .forEach(answer -> answers.put(answer.service(), answer.isConfirmed()));
        boolean isCharged = answers.getOrDefault("bank", false);
        if (isCharged && answers.getOrDefault("fraud", false)) {
            payments.put(id, "CONFIRMED []");
            letters.add("receipt payments/" + id + "/confirmed");
            return;
        }
        answers.values().removeIf(isConfirmed -> isConfirmed);
        payments.put(id, "REJECTED " + (answers.isEmpty() ? "[timeout]" : new TreeSet<>(answers.keySet())));
        letters.add("rejection payments/" + id + "/rejected");
        if (isCharged) {
            letters.add("refund payments/" + id + "/refund/bank");
        }
    }

    private void keepStock() {
        Set<String> cancelled = new HashSet<>();
        all(Event.Cancellation.class).forEach(cancellation -> cancelled.add(cancellation.order()));
        Map<String, Long> taken = new HashMap<>();
        for (Event event : events) {
            if (event instanceof Event.Delivery delivery) {
                available.merge(delivery.article(), (long) delivery.units(), Long::sum);
            } else if (event instanceof Event.Cancellation cancellation) {
                available.merge(cancellation.article(), taken.getOrDefault(cancellation.order(), 0L), Long::sum);
            } else if (event instanceof Event.Order order) {
                boolean isServed = available.getOrDefault(order.article(), 0L) >= order.units();
                if (isServed) {
                    taken.put(order.id(), (long) order.units());
                    available.merge(order.article(), (long) -order.units(), Long::sum);
                }
                String key = "stock/" + order.article() + "/" + order.id();
                if (!cancelled.contains(order.id())) {
                    letters.add(isServed ? "shipment " + key + "/served" : "apology " + key + "/oversold");
                }
            }
        }
    }
}
