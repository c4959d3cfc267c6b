// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.crdt4j.examples.service.Event;

/**
 * Plays the recordings at a pace that a visitor can follow, and begins them again at their ends. It generates the payments, the deliveries,
 * the cancellations and the orders of teapots. Some events arrive late or twice. The same seed gives the same events. Not thread-safe.
 */
final class Traffic {

    /** The most seconds from the time of an event to its last arrival. */
    static final int LONGEST_DELAY = 5;

    private static final int POSITION_EVERY = 2;
    private static final int POST_EVERY = 3;
    private static final int ORDER_EVERY = 4;
    private static final int TEAPOT_EVERY = 8;
    private static final int ORDERS_PER_DELIVERY = 4;

    /* The last bus reports only in these first seconds of each minute. */
    private static final int LAST_BUS_REPORTS = 12;

    private final Recordings recordings;
    private final SplittableRandom random;
    private final Map<Long, List<Arrival>> underWay = new HashMap<>();
    private long second;
    private long orders;

    /**
     * An event that reaches a queue.
     *
     * @param node the number of the node, 0 or 1
     */
    record Arrival(int node, Event event) {}

    Traffic(Recordings recordings, long seed) {
        this.recordings = recordings;
        random = new SplittableRandom(seed);
    }

    /** Plays the next second, and returns what arrives in it. */
    List<Arrival> next(Instant now) {
        reportPositions(now);
        if (second % TEAPOT_EVERY < 2) {
            orderTeapot(now);
        }
        if (second % POST_EVERY == 0) {
            post(second / POST_EVERY, now);
        }
        if (second % ORDER_EVERY == 2) {
            order(second / ORDER_EVERY, now);
        }
        return Objects.requireNonNullElse(underWay.remove(second++), List.of());
    }

    private void reportPositions(Instant now) {
        List<String> buses = Recordings.BUSES;
        for (int number = 0; number < buses.size(); number++) {
            boolean isSilent = number == buses.size() - 1 && second % 60 >= LAST_BUS_REPORTS;
            if ((second + number) % POSITION_EVERY == 0 && !isSilent) {
                String bus = buses.get(number);
                Event position = new Event.Position(
                        bus, at(Objects.requireNonNull(recordings.places().get(bus)), second / POSITION_EVERY), now);
                send(number % 2, 0, position, 0.1);
            }
        }
    }

    /* Each teapot has a buyer at either node, and the nodes take turns in being first. So a cut link sells it twice. */
    private void orderTeapot(Instant now) {
        long number = second / TEAPOT_EVERY;
        if (second % TEAPOT_EVERY == 0) {
            deliver(new Event.Delivery("teapot", "delivery-" + number, 1, now));
        }
        int node = (int) ((number + second) % 2);
        String id = "order-" + ++orders;
        send(node, 0, new Event.Order(id, Map.of("teapot", 1), now), 0);
        send(node, 0, new Event.Approval(id, now), 0.1);
        send(node, 1, new Event.Charge(id, "charge-" + orders, now.plusSeconds(1)), 0.1);
    }

    private void deliver(Event.Delivery delivery) {
        arrive(0, 0, delivery);
        arrive(1, 0, delivery);
    }

    private void post(long number, Instant now) {
        Recordings.Post post = at(recordings.posts(), number);
        long first = number - number % recordings.posts().size();
        Optional<String> parent = post.parent().map(position -> "post-" + (first + position + 1));
        String text = post.author() + ", " + post.lines() + " lines";
        send((int) (number % 2), 0, new Event.Post("post-" + (number + 1), parent, text, now), 0.3);
    }

    /* The articles take turns, and so do the nodes for each article. A delivery covers three quarters of the next orders. */
    private void order(long number, Instant now) {
        String article = at(Recordings.ARTICLES, number);
        List<Integer> sales = Objects.requireNonNull(recordings.sales().get(article));
        long line = number / Recordings.ARTICLES.size();
        if (line % ORDERS_PER_DELIVERY == 0) {
            int demand = 0;
            for (int next = 0; next < ORDERS_PER_DELIVERY; next++) {
                demand += at(sales, line + next);
            }
            deliver(new Event.Delivery(article, "delivery-" + line, demand * 3 / 4, now));
        }
        Map<String, Integer> lines = new HashMap<>(Map.of(article, at(sales, line)));
        if (number % 3 == 2) {
            lines.put(at(Recordings.ARTICLES, number + 1), 1);
        }
        String id = "order-" + ++orders;
        int node = (int) ((number + line) % 2);
        send(node, 0, new Event.Order(id, lines, now), 0.2);
        pay(id, node, now);
    }

    /* Some customers never pay. The bank answers some at the other node, and these orders need the link. */
    private void pay(String id, int node, Instant now) {
        Instant checked = now.plusSeconds(1);
        String reason = at(List.of("fraud", "declined", "customer"), random.nextInt(3));
        boolean ends = random.nextDouble() < 0.2;
        send(node, 1, ends ? new Event.Cancellation(id, reason, checked) : new Event.Approval(id, checked), 0.1);
        if (random.nextDouble() >= 0.15) {
            int after = random.nextInt(1, 7);
            Event charge = new Event.Charge(id, "charge-" + orders, now.plusSeconds(after));
            send(random.nextDouble() < 0.3 ? 1 - node : node, after, charge, 0.1);
        }
    }

    /**
     * Lets an event arrive, and one in ten a second time.
     *
     * @param after in how many seconds it happens
     * @param lateShare the probability that it arrives late
     */
    private void send(int node, int after, Event event, double lateShare) {
        arrive(node, after + (random.nextDouble() < lateShare ? LONGEST_DELAY - 1 : 0), event);
        if (random.nextDouble() < 0.1) {
            arrive(node, after + LONGEST_DELAY, event);
        }
    }

    private void arrive(int node, int after, Event event) {
        underWay.computeIfAbsent(second + after, key -> new ArrayList<>()).add(new Arrival(node, event));
    }

    private static <T> T at(List<T> repeating, long position) {
        return repeating.get((int) (position % repeating.size()));
    }
}
