// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.RefusedEvents;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.ReplicaObjects;

/** Orders exceed the deliveries, and counts correct the stock. Some orders are cancelled, in time or too late. A partition lasts longer than an order is kept. */
public final class Warehouse implements Application {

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
        if (random.nextInt(6) == 0) {
            queue.accept(new Event(Event.Kind.ADJUSTED, "count-" + number, article, random.nextInt(-4, 5), time));
        }
    }

    @Override
    public Arrival consume(ReplicaObjects replica, Event event) {
        Stock stock = stock(replica);
        return switch (event.kind()) {
            case DELIVERED -> stock.deliver(event.detail(), event.id(), event.number(), event.time());
            case ADJUSTED -> stock.adjust(event.detail(), event.id(), event.number(), event.time());
            case ORDERED ->
                stock.order(event.detail(), event.id(), event.number(), event.time())
                        .arrival();
            default -> stock.cancel(event.detail(), event.id(), event.time());
        };
    }

    @Override
    public String name() {
        return "stock";
    }

    @Override
    public RefusedEvents refused(ReplicaObjects replica) {
        return stock(replica).refused();
    }

    @Override
    public void delete(ReplicaObjects replica) {
        stock(replica).delete();
    }

    @Override
    public void listen(ReplicaObjects replica, Mirror mirror) {
        stock(replica).onChange(mirror::follow);
        stock(replica)
                .onAvailable((article, units) ->
                        mirror.set(article, Optional.of(units).filter(any -> units != 0)));
    }

    @Override
    public Map<String, ?> read(ReplicaObjects replica, Collection<Event> events) {
        Stock stock = stock(replica);
        Map<String, Object> shown = new HashMap<>();
        events.forEach(event -> stock.get(event.detail(), event.id()).ifPresent(order -> shown.put(order.id(), order)));
        ARTICLES.stream()
                .filter(article -> stock.available(article) != 0)
                .forEach(article -> shown.put(article, stock.available(article)));
        return shown;
    }

    @Override
    public void upkeep(Site node, Action<Object> outbox, Traffic traffic) {
        Action<Stock.Order> ship = (key, order) -> {
            boolean isCancelled =
                    replay(traffic.eventsOf(node, order.id())).orders.stream().anyMatch(Stock.Order::isCancelled);
            outbox.run(isCancelled ? key + " after its cancellation" : key, order);
        };
        Instant settled = stock(node.objects()).withShipments(ship).upkeep(node.completeAsOf(), outbox);
        assertEquals(closedBefore(node.hasWrongClock() ? Instant.EPOCH : node.completeAsOf()), settled);
    }

    private static Instant closedBefore(Instant time) {
        return time.minus(LATENESS.late()).minus(LATENESS.ahead());
    }

    @Override
    public void check(Site node, List<Event> ledger) {
        Stock stock = stock(node.objects());
        Books books = replay(ledger);
        books.available.forEach((article, units) -> assertEquals(units, stock.available(article), article));
        for (Stock.Order order : books.orders) {
            if (order.time().plus(KEEP).isAfter(node.keptAsOf())) {
                assertEquals(Optional.of(order), stock.get(order.article(), order.id()));
            }
        }
        checkPages(node, ledger, books);
    }

    /* The clocks differ by seconds, so a peer may have settled the orders of the oldest minute. */
    private static void checkPages(Site node, List<Event> ledger, Books books) {
        Stock stock = stock(node.objects());
        Instant open = node.rightTime().minus(LATENESS.late());
        List<Stock.Order> expected = books.orders.stream()
                .filter(order -> !order.isCancelled() && order.time().isAfter(open))
                .sorted(Comparator.comparing(Stock.Order::time)
                        .thenComparing(order -> order.article() + "/" + order.id() + "/"))
                .toList();
        List<Stock.Order> read =
                Application.allPages(cursor -> stock.unsettled(node.completeAsOf(), cursor, 7), Stock.Order::cursor);
        assertEquals(
                expected,
                read.stream().filter(order -> order.time().isAfter(open)).toList());
        Instant settled = settledBefore(node);
        assertEquals(
                List.of(),
                read.stream()
                        .filter(order -> order.time().isBefore(settled.minus(LATENESS.ahead())))
                        .toList());

        Set<String> required = new TreeSet<>();
        expected.forEach(order -> required.add(order.article()));
        ledger.stream()
                .filter(event -> event.kind() == Event.Kind.DELIVERED)
                .forEach(event -> required.add(event.detail()));
        List<String> articles = Application.allPages(after -> stock.articles(after, 2), article -> article);
        required.addAll(articles);
        assertEquals(List.copyOf(required), articles);
        assertTrue(books.available.keySet().containsAll(articles), articles::toString);
    }

    /* The peers of a node with a wrong clock settle for it. */
    private static Instant settledBefore(Site node) {
        return closedBefore(node.hasWrongClock() ? node.rightTime() : node.completeAsOf());
    }

    @Override
    public Set<String> requiredActions(Site node, List<Event> ledger) {
        return actions(node, ledger, order -> !order.isServed() || !order.isCancelled());
    }

    /* An order may be cancelled after its shipment. The action itself notes a cancellation that came before. */
    @Override
    public Set<String> allowedActions(Site node, List<Event> ledger) {
        return actions(node, ledger, order -> true);
    }

    private static Set<String> actions(Site node, List<Event> ledger, Predicate<Stock.Order> hasAction) {
        Instant settled = settledBefore(node);
        return replay(ledger).orders.stream()
                .filter(order -> order.time().isBefore(settled) && hasAction.test(order))
                .map(order ->
                        "stock/" + order.article() + "/" + order.id() + (order.isServed() ? "/served" : "/oversold"))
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
            if (event.kind() == Event.Kind.DELIVERED || event.kind() == Event.Kind.ADJUSTED) {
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
