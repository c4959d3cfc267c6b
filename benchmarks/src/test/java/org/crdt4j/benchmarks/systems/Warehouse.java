// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.ReplicaObjects;

/** Orders exceed the deliveries. Some are cancelled, in time or too late. A partition lasts longer than an order is kept. */
final class Warehouse implements Application {

    private static final Duration KEEP = Duration.ofDays(1);
    private static final List<String> ARTICLES = List.of("tea", "coffee", "cocoa");

    private record Books(Map<String, Long> available, List<Stock.Order> orders) {}

    private static Stock stock(ReplicaObjects replica) {
        return Stock.of(replica, "stock", LATENESS, KEEP);
    }

    /** Such a cancellation is too late while its order is kept, and new once the order is forgotten. It changes no stock in either case. */
    static boolean mayOutliveItsOrder(Event event) {
        return event.kind() == Event.Kind.CANCELLED && event.number() >= KEEP.toHours();
    }

    @Override
    public void produce(int number, Instant time, Random random, Consumer<Event> queue) {
        String article = ARTICLES.get(random.nextInt(ARTICLES.size()));
        queue.accept(new Event(Event.Kind.ORDERED, "order-" + number, article, 1 + random.nextInt(5), time));
        if (random.nextInt(4) == 0) {
            int hours = 1 + random.nextInt(30);
            queue.accept(new Event(
                    Event.Kind.CANCELLED, "order-" + number, article, hours, time.plus(Duration.ofHours(hours))));
        }
        if (number % 5 == 0) {
            queue.accept(new Event(Event.Kind.DELIVERED, "delivery-" + number, article, 8, time));
        }
    }

    @Override
    public Arrival consume(ReplicaObjects replica, Event event) {
        Stock stock = stock(replica);
        return switch (event.kind()) {
            case DELIVERED -> stock.deliver(event.detail(), event.id(), event.number(), event.time());
            case ORDERED ->
                stock.order(event.detail(), event.id(), event.number(), event.time())
                        .arrival();
            default -> stock.cancel(event.detail(), event.id(), event.time());
        };
    }

    @Override
    public void upkeep(Node node, Action<Object> outbox, Consumer<Event> queue) {
        stock(node.replica()).upkeep(node.completeAsOf(), outbox);
    }

    @Override
    public void check(Node node, List<Event> ledger) {
        Stock stock = stock(node.replica());
        Books books = replay(ledger);
        books.available.forEach((article, units) -> assertEquals(units, stock.available(article), article));
        for (Stock.Order order : books.orders) {
            if (order.time().plus(KEEP).isAfter(node.now())) {
                assertEquals(Optional.of(order), stock.get(order.article(), order.id()));
            }
        }
    }

    @Override
    public Set<String> requiredActions(Node node, List<Event> ledger) {
        Instant settled = node.completeAsOf().minus(LATENESS.late()).minus(LATENESS.ahead());
        return replay(ledger).orders.stream()
                .filter(order -> !order.isServed() && order.time().isBefore(settled))
                .map(order -> "stock/" + order.article() + "/" + order.id() + "/oversold")
                .collect(Collectors.toSet());
    }

    private static Books replay(List<Event> ledger) {
        List<Event> sorted = new ArrayList<>(ledger);
        sorted.sort(Comparator.comparing(Event::time).thenComparing(Event::kind).thenComparing(Event::id));
        Map<String, Long> available = new HashMap<>();
        Map<String, Stock.Order> orders = new HashMap<>();
        for (Event event : sorted) {
            String article = event.detail();
            long units = available.getOrDefault(article, 0L);
            Stock.Order order = orders.get(event.id());
            if (event.kind() == Event.Kind.DELIVERED) {
                units += event.number();
            } else if (event.kind() == Event.Kind.ORDERED) {
                boolean isServed = units >= event.number();
                orders.put(
                        event.id(),
                        new Stock.Order(article, event.id(), event.number(), event.time(), isServed, false));
                units -= isServed ? event.number() : 0;
            } else if (order != null && !event.time().isAfter(order.time().plus(KEEP))) {
                orders.put(
                        event.id(),
                        new Stock.Order(article, order.id(), order.units(), order.time(), order.isServed(), true));
                units += order.isServed() ? order.units() : 0;
            }
            available.put(article, units);
        }
        return new Books(available, List.copyOf(orders.values()));
    }
}
