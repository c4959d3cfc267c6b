// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.crdt4j.examples.snippets.RepeatedStory.START;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Letter;
import org.crdt4j.examples.service.Outbox;
import org.crdt4j.examples.snippets.RepeatedStory.Place;
import org.crdt4j.examples.snippets.RepeatedStory.Service;
import org.crdt4j.examples.snippets.RepeatedStory.Surroundings;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each recipe of the pages on late events and of the checkout gives the same result if the queue delivers its event again. */
@Tag("slow")
final class RepeatedRecipesTest {

    private static final Lateness LATENESS = Lateness.of(ofHours(1));
    private static final Duration KEEP = ofDays(45);
    private static final Duration MINUTE = ofMinutes(1);

    private static final class Rides implements Service {
        final LatestValues<String> drivers;
        final ReplicatedMap<String, String> cars;
        private final Map<String, String> markers = new TreeMap<>();

        Rides(Replica replica, Surroundings surroundings) {
            drivers = LatestValues.of(replica, "drivers", LATENESS, ofMinutes(5));
            cars = replica.map("cars");
            LateEventsTest.follow(drivers, markers);
        }

        @Override
        public void timer(Instant now) {
            drivers.upkeep();
        }

        @Override
        public String shown() {
            return markers + " " + new TreeMap<>(cars.snapshot());
        }
    }

    @Test
    void rides_aListener_andAMapWithTimes() throws SQLException {
        String shown = new RepeatedStory<>(Rides::new)
                .event(ZERO, "position", (at, time) -> at.drivers.put("ann", "Harbour", time))
                .event(ZERO, "older position", (at, time) -> at.drivers.put("ann", "Station", time.minusSeconds(40)))
                .event(ZERO, "other driver", (at, time) -> at.drivers.put("bob", "Park", time))
                .event(ZERO, "car", (at, time) -> at.cars.put("bob", "van", time))
                .event(MINUTE, "sign-off", (at, time) -> at.drivers.remove("bob", time))
                .decided(ZERO, "car is removed", (at, time) -> {
                    at.cars.remove("bob");
                    return any -> {};
                })
                .event(MINUTE, "sign-on", (at, time) -> at.drivers.put("bob", "Airport", time))
                .pass(ofMinutes(4))
                .pass(ofHours(2))
                .event(ZERO, "first in a second", (at, time) -> at.drivers.put("ann", "Bridge", time.plusNanos(1)))
                .event(ZERO, "next in a second", (at, time) -> at.drivers.put("ann", "Tower", time.plusNanos(2)))
                .check();
        assertEquals("{ann=Tower} {}", shown);
    }

    private static final class Payments implements Service {
        final Cases<Integer> cases;
        private final List<Object> sent;

        Payments(Replica replica, Surroundings surroundings) {
            sent = surroundings.outbox();
            cases = Cases.<Integer>of(replica, "payments", LATENESS, KEEP).withRefunds((key, refund) -> {
                if (refund.service().equals("bank")
                        && !refund.rejected().rejectedBy().contains("chargeback")) {
                    sent.add(key);
                }
            });
        }

        void open(String id, Instant time) {
            cases.open(id, 4990, Set.of("bank", "fraud"), time);
        }

        @Override
        public void timer(Instant now) {
            cases.rejectOverdue(ofHours(2), now);
            LateEventsTest.refundChargesWithoutOrder(cases, LATENESS, now, now);
            cases.upkeep((key, payment) -> sent.add(key));
        }

        @Override
        public String shown() {
            return cases.overdue(ZERO) + " " + cases.answersWithoutCase(ZERO) + " " + sent;
        }
    }

    @Test
    void payments_timeouts_refunds_andChargebacks() throws SQLException {
        String shown = new RepeatedStory<>(Payments::new)
                .event(ZERO, "charge before its order", (at, time) -> at.cases.confirm("a", "bank", time))
                .event(MINUTE, "order", (at, time) -> at.open("a", time))
                .event(MINUTE, "approval", (at, time) -> at.cases.confirm("a", "fraud", time))
                .event(MINUTE, "unpaid order", (at, time) -> at.open("b", time))
                .event(MINUTE, "declined order", (at, time) -> at.open("c", time))
                .event(MINUTE, "decline", (at, time) -> at.cases.reject("c", "bank", time))
                .event(MINUTE, "charge after a decline", (at, time) -> at.cases.confirm("c", "bank", time))
                .pass(ofHours(4))
                .event(MINUTE, "charge after the timeout", (at, time) -> at.cases.confirm("b", "bank", time))
                .event(ofDays(30), "chargeback", (at, time) -> at.cases.reject("a", "chargeback", time))
                .pass(ofDays(16))
                .pass(KEEP)
                .check();
        assertEquals(
                "[] [] [payments/a/confirmed, payments/c/rejected, payments/c/refund/bank, payments/b/rejected,"
                        + " payments/b/refund/bank, payments/a/rejected]",
                shown);
    }

    @Test
    void chargesWithoutAnOrder() throws SQLException {
        String shown = new RepeatedStory<>(Payments::new)
                .event(ZERO, "charge", (at, time) -> at.cases.confirm("a", "bank", time))
                .event(MINUTE, "approval", (at, time) -> at.cases.confirm("a", "fraud", time))
                .event(MINUTE, "disputed charge", (at, time) -> at.cases.confirm("b", "bank", time))
                .event(MINUTE, "chargeback", (at, time) -> at.cases.reject("b", "chargeback", time))
                .event(MINUTE, "approval alone", (at, time) -> at.cases.confirm("c", "fraud", time))
                .pass(ofHours(1))
                .pass(ofDays(3))
                .event(MINUTE, "order after the refund", (at, time) -> at.open("a", time))
                .pass(KEEP)
                .pass(ofDays(1))
                .check();
        assertEquals("[] [] [payments/a/rejected, payments/b/rejected, payments/a/refund/bank]", shown);
    }

    private static final class Feeds implements Service {
        private final Replica replica;

        Feeds(Replica replica, Surroundings surroundings) {
            this.replica = replica;
        }

        Feed<String> of(String user) {
            return named("feed/" + user);
        }

        private Feed<String> named(String name) {
            return Feed.<String>of(replica, name, LATENESS, KEEP).withReplyWait(ofMinutes(5));
        }

        @Override
        public void timer(Instant now) {
            replica.names("feed/").forEach(name -> named(name).upkeep());
        }

        @Override
        public String shown() {
            return Stream.of(of("ann"), of("bob"))
                    .map(feed -> feed.after(Feed.cursorAt(START), 20).stream()
                            .map(Feed.Post::value)
                            .toList())
                    .toList()
                    .toString();
        }
    }

    @Test
    void feeds() throws SQLException {
        String shown = new RepeatedStory<>(Feeds::new)
                .event(ZERO, "forgotten post", (at, time) -> at.of("ann").post("old", "Hello", time))
                .event(ofDays(30), "reply", (at, time) -> at.of("ann").reply("b", "a", "Yes", time))
                .event(ZERO, "post", (at, time) -> at.of("ann").post("a", "Lunch?", time.minusSeconds(10)))
                .event(MINUTE, "revision 1", (at, time) -> at.of("ann").edit("b", "At one", time.plusNanos(1)))
                .event(ZERO, "revision 2", (at, time) -> at.of("ann").edit("b", "At noon", time.plusNanos(2)))
                .event(MINUTE, "deletion", (at, time) -> at.of("ann").delete("a", time))
                .event(
                        MINUTE,
                        "reply to a lost post",
                        (at, time) -> at.of("ann").reply("c", "lost", "Why?", time))
                .event(
                        MINUTE,
                        "reply to another feed",
                        (at, time) -> at.of("ann").post("d", "Me too", time))
                .decided(MINUTE, "closed account", (source, time) -> {
                    source.of("bob").post("e", "Goodbye", time);
                    return at -> at.of("bob").delete();
                })
                .pass(ofMinutes(10))
                .pass(ofDays(16))
                .check();
        assertEquals("[[At noon, Why?, Me too], []]", shown);
    }

    private static final class Warehouse implements Service {
        final Stock stock;
        final Stock forOldEvents;
        private final List<Object> sent;

        Warehouse(Replica replica, Surroundings surroundings) {
            sent = surroundings.outbox();
            stock = Stock.of(replica, "stock", LATENESS, KEEP).withShipments((key, order) -> sent.add(key));
            forOldEvents = Stock.of(replica, "stock", Lateness.of(KEEP), KEEP);
        }

        void turnAwayOrOrder(String id, int units, Instant time) {
            if (stock.get("tea", id).isEmpty() && stock.available("tea") < units) {
                sent.add(id + " is turned away");
            } else {
                stock.order("tea", id, units, time);
            }
        }

        @Override
        public void timer(Instant now) {
            stock.upkeep(now, (key, order) -> sent.add(key));
        }

        @Override
        public String shown() {
            return stock.available("tea") + " " + stock.unsettled(Instant.MAX, "", 20) + " " + sent;
        }
    }

    private static RepeatedStory<Warehouse> withOpeningStock(int units) {
        return new RepeatedStory<>(Warehouse::new)
                .event(
                        ZERO,
                        "opening stock",
                        (at, time) -> at.forOldEvents.deliver("tea", "d-0", units, time.minus(ofDays(9))));
    }

    /* The shelf also has the units of the served orders that have not left. */
    private static int difference(Stock stock, int counted) {
        int waiting = stock.unsettled(Instant.MAX, "", 20).stream()
                .filter(Stock.Order::isServed)
                .mapToInt(Stock.Order::units)
                .sum();
        return (int) (counted - stock.available("tea") - waiting);
    }

    private static Consumer<Warehouse> count(Warehouse source, String id, int counted, Instant time) {
        int units = difference(source.stock, counted);
        return at -> at.stock.adjust("tea", id, units, time);
    }

    @Test
    void orders_changes_andReturns() throws SQLException {
        String shown = withOpeningStock(5)
                .event(MINUTE, "order", (at, time) -> at.stock.order("tea", "a", 5, time))
                .event(ZERO, "smaller order in the same second", (at, time) -> {
                    at.stock.cancel("tea", "a", time.plusNanos(1));
                    at.stock.order("tea", "b", 3, time.plusNanos(2));
                })
                .event(MINUTE, "oversold order", (at, time) -> at.stock.order("tea", "c", 3, time))
                .event(MINUTE, "delivery", (at, time) -> at.stock.deliver("tea", "d-1", 10, time))
                .event(MINUTE, "second order", (at, time) -> at.stock.order("tea", "d", 4, time))
                .event(MINUTE, "third order", (at, time) -> at.stock.order("tea", "e", 2, time))
                .pass(ofMinutes(30))
                .event(ofMinutes(40), "partial return", (at, time) -> at.stock.deliver("tea", "r-1", 1, time))
                .event(MINUTE, "whole return", (at, time) -> at.stock.cancel("tea", "d", time))
                .event(KEEP, "late return", (at, time) -> at.stock.deliver("tea", "r-2", 2, time))
                .pass(ofDays(1))
                .pass(KEEP)
                .check();
        assertEquals("13 [] [stock/tea/c/oversold, stock/tea/b/served, stock/tea/d/served, stock/tea/e/served]", shown);
    }

    @Test
    void counts_losses_andDeadLetters() throws SQLException {
        String shown = withOpeningStock(20)
                .event(MINUTE, "order", (at, time) -> at.stock.order("tea", "a", 2, time))
                .decided(MINUTE, "right count", (source, time) -> count(source, "c-1", 20, time))
                .decided(MINUTE, "low count", (source, time) -> count(source, "c-2", 17, time))
                .event(MINUTE, "order of the rest", (at, time) -> at.stock.order("tea", "b", 15, time))
                .decided(MINUTE, "loss before the orders", (source, time) -> {
                    Instant first = source.stock.unsettled(time, "", 1).get(0).time();
                    return at -> at.stock.adjust("tea", "broken", -1, first.minusSeconds(1));
                })
                .event(MINUTE, "delivery", (at, time) -> at.stock.deliver("tea", "d-1", 100, time))
                .event(
                        ofHours(2),
                        "dead delivery",
                        (at, time) -> at.forOldEvents.deliver("tea", "d-2", 7, time.minus(ofMinutes(90))))
                .event(MINUTE, "dead order", (at, time) -> {
                    if (at.stock.available("tea") >= 50) {
                        at.forOldEvents.order("tea", "c", 50, time.minus(ofMinutes(90)));
                    }
                })
                .pass(KEEP)
                .pass(ofDays(1))
                .check();
        assertEquals("71 [] [stock/tea/b/oversold, stock/tea/a/served, stock/tea/c/served]", shown);
    }

    @Test
    void countWhoseDifferenceIsComputedAgain_changesNothingAtANodeThatHasIt() throws SQLException {
        String shown = withOpeningStock(20)
                .event(
                        MINUTE,
                        "right count",
                        (at, time) -> count(at, "c-1", 20, time).accept(at))
                .event(
                        MINUTE,
                        "low count",
                        (at, time) -> count(at, "c-2", 17, time).accept(at))
                .event(MINUTE, "delivery", (at, time) -> at.stock.deliver("tea", "d-1", 100, time))
                .check(Place.SAME_NODE, Place.RESTARTED_NODE);
        assertEquals("117 [] []", shown);
    }

    @Test
    void customer_isTurnedAwayBeforeTheQueue_sinceAConsumerWouldAcceptTheCopy() throws SQLException {
        String shown = withOpeningStock(1)
                .event(MINUTE, "request for the last unit", (at, time) -> at.turnAwayOrOrder("a", 1, time))
                .decided(MINUTE, "request without stock", (source, time) -> {
                    source.turnAwayOrOrder("b", 1, time);
                    return any -> {};
                })
                .event(MINUTE, "delivery", (at, time) -> at.stock.deliver("tea", "d-1", 5, time))
                .pass(ofHours(2))
                .check(Place.SAME_NODE, Place.RESTARTED_NODE);
        assertEquals("5 [] [b is turned away, stock/tea/a/served]", shown);

        RepeatedStory<Warehouse> inTheConsumer = withOpeningStock(1)
                .event(MINUTE, "order", (at, time) -> {
                    if (at.stock.available("tea") >= 2) {
                        at.stock.order("tea", "b", 2, time);
                    }
                })
                .event(MINUTE, "delivery", (at, time) -> at.stock.deliver("tea", "d-1", 5, time));
        assertThrows(AssertionError.class, () -> inTheConsumer.check(Place.values()));
    }

    private static final class Shop implements Service, Outbox {
        final Checkout checkout;
        private final List<Object> letters;

        Shop(Replica replica, Surroundings surroundings) {
            letters = surroundings.outbox();
            checkout = new Checkout(replica, Checkout.Times.USUAL, this, surroundings.clock());
        }

        private Stream<Letter> letters() {
            return letters.stream().map(Letter.class::cast);
        }

        @Override
        public Letter add(Letter letter) {
            if (find(letter.key()).isEmpty()) {
                letters.add(letter);
            }
            return find(letter.key()).orElseThrow();
        }

        @Override
        public Optional<Letter> find(String key) {
            return letters().filter(letter -> letter.key().equals(key)).findFirst();
        }

        @Override
        public void timer(Instant now) throws SQLException {
            checkout.upkeep(now);
        }

        @Override
        public String shown() {
            return checkout.available("tea") + " "
                    + letters()
                            .collect(Collectors.groupingBy(
                                    Letter::order,
                                    TreeMap::new,
                                    Collectors.mapping(Letter::kind, Collectors.toList())));
        }
    }

    private static BiConsumer<Shop, Instant> send(Function<Instant, Event> event) {
        return (at, time) -> at.checkout.accept(event.apply(time));
    }

    private static RepeatedStory<Shop> withPaidOrder() {
        return new RepeatedStory<>(Shop::new)
                .event(ZERO, "delivery", send(time -> new Event.Delivery("tea", "d-1", 5, time)))
                .event(MINUTE, "charge", send(time -> new Event.Charge("a", "c-1", time)))
                .event(ZERO, "order", send(time -> new Event.Order("a", Map.of("tea", 3), time)))
                .event(ZERO, "approval", send(time -> new Event.Approval("a", time)));
    }

    @Test
    void checkout_shipsCountsAndTakesReturns() throws SQLException {
        String shown = withPaidOrder()
                .event(MINUTE, "second charge", send(time -> new Event.Charge("a", "c-2", time)))
                .decided(MINUTE, "count", (source, time) -> {
                    int units = difference(source.checkout.stock(), 4);
                    return at -> at.checkout.stock().adjust("tea", "count", units, time);
                })
                .event(MINUTE, "next delivery", send(time -> new Event.Delivery("tea", "d-2", 10, time)))
                .pass(ofMinutes(15))
                .event(ofDays(1), "cancellation", send(time -> new Event.Cancellation("a", "customer", time)))
                .event(ofDays(1), "return", send(time -> new Event.Return("a", "1", Map.of("tea", 1), time)))
                .event(MINUTE, "large return", send(time -> new Event.Return("a", "2", Map.of("tea", 3), time)))
                .event(ofDays(29), "late return", send(time -> new Event.Return("a", "3", Map.of("tea", 2), time)))
                .event(MINUTE, "chargeback", send(time -> new Event.Chargeback("a", "c-1", time)))
                .pass(ofHours(1))
                .pass(ofDays(31))
                .pass(ofHours(1))
                .check();
        assertEquals(
                "14 {a=[RECEIPT, REFUND, PARCEL, RECALL, RETURN, REFUND, UNMATCHED_RETURN, RETURN, REFUND, DISPUTE]}",
                shown);
    }

    @Test
    void checkout_cancelsAndRefunds() throws SQLException {
        String shown = withPaidOrder()
                .event(MINUTE, "change of the order", send(time -> new Event.Cancellation("a", "changed", time)))
                .event(MINUTE, "new order", send(time -> new Event.Order("b", Map.of("tea", 2), time)))
                .event(ZERO, "new charge", send(time -> new Event.Charge("b", "c-2", time)))
                .event(MINUTE, "refund in the dashboard", send(time -> new Event.Chargeback("b", "c-2", time)))
                .event(MINUTE, "sold out", send(time -> new Event.Order("c", Map.of("tea", 1, "cups", 1), time)))
                .event(MINUTE, "unpaid order", send(time -> new Event.Order("d", Map.of("tea", 1), time)))
                .event(MINUTE, "charge without an order", send(time -> new Event.Charge("e", "c-3", time)))
                .event(MINUTE, "early cancellation", send(time -> new Event.Cancellation("f", "fraud", time)))
                .event(MINUTE, "cancelled order", send(time -> new Event.Order("f", Map.of("tea", 1), time)))
                .pass(ofMinutes(15))
                .pass(ofMinutes(30))
                .event(MINUTE, "charge after the timeout", send(time -> new Event.Charge("d", "c-4", time)))
                .pass(ofDays(31))
                .pass(ofHours(1))
                .check();
        assertEquals(
                "5 {a=[RECEIPT, CANCELLATION, REFUND], b=[RECEIPT, CHARGEBACK, CANCELLATION], c=[CANCELLATION],"
                        + " d=[CANCELLATION, RECEIPT, REFUND], e=[RECEIPT, CANCELLATION, REFUND], f=[CANCELLATION]}",
                shown);
    }
}
