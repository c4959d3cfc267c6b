// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stories of the page on the checkout, at one node with the usual times. Each event comes twice. */
final class CheckoutTest {

    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");

    private Instant now = START;
    private Instant consumed = START;
    private final InstantSource clock = () -> now;
    private final Replica replica = Replica.builder("eu").time(clock).open();
    private final MemoryOutbox outbox = new MemoryOutbox();
    private final Checkout checkout = new Checkout(replica, Checkout.Times.USUAL, outbox, clock, () -> consumed);
    private int seen;

    @BeforeEach
    void deliver() {
        send(new Event.Delivery("tea", "d", 3, now));
    }

    @Test
    void aDeclinedOrder_freesItsUnitsAtOnce_andItsLateChargeGoesBack() throws SQLException {
        send(order("a", 3, now), new Event.Cancellation("a", "declined", now));
        buy(order("b", 3, now.plusSeconds(1)));
        expectAfter(Duration.ZERO, "RECEIPT b c", "CANCELLATION a declined");
        assertTrue(checkout.stock().get("tea", "b").orElseThrow().isServed());
        expectAfter(ofMinutes(12), "PARCEL b {tea=3}");
        send(new Event.Charge("a", "c", now));
        expectAfter(Duration.ZERO, "RECEIPT a c", "REFUND a c declined");
    }

    @Test
    void ofTwoCharges_oneIsRefunded_andItsChargebackStopsNoParcel() throws SQLException {
        buy(order("a", 1, now));
        send(new Event.Charge("a", "d", now));
        expectAfter(Duration.ZERO, "RECEIPT a c", "REFUND a d paid twice");
        send(new Event.Chargeback("a", "d", now));
        expectAfter(ofMinutes(12), "DISPUTE a d", "PARCEL a {tea=1}");
    }

    @Test
    void aChargeback_endsItsOrder_andIsNotRefunded() throws SQLException {
        buy(order("a", 1, now));
        send(new Event.Chargeback("a", "c", now));
        expectAfter(ofHours(1), "CHARGEBACK a c", "RECEIPT a c", "CANCELLATION a chargeback");
        assertEquals(3, checkout.available("tea"));
    }

    @Test
    void anOrderWithOneWrongLine_booksNothing_andItsChargeGoesBack() throws SQLException {
        var before = replica.version();
        for (String article : List.of("", "x".repeat(201), "a\0b", "\ud800")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> send(new Event.Order("a", Map.of("tea", 1, article, 1), now)));
        }
        assertThrows(
                IllegalArgumentException.class, () -> send(new Event.Order("a", Map.of("tea", 1, "water", 0), now)));
        assertEquals(Arrival.TOO_FAR_AHEAD, checkout.accept(order("a", 1, Instant.MAX)));
        assertEquals(Arrival.TOO_LATE, checkout.accept(order("a", 1, Instant.MIN)));
        assertEquals(before, replica.version());

        send(new Event.Charge("a", "c", now));
        assertEquals(Optional.of(START.plus(ofMinutes(41))), checkout.nextUpkeep());
        expectAfter(ofMinutes(41));
        expectAfter(ofMinutes(1), "RECEIPT a c", "CANCELLATION a unknown order", "REFUND a c unknown order");
        buy(order("a", 1, START)); // the corrected dead letter comes too late
        expectAfter(ofHours(1));
        assertEquals(3, checkout.available("tea"));
        assertEquals(Optional.empty(), checkout.nextUpkeep());
    }

    @Test
    void aKnownIdWithOtherLines_isRefused() {
        send(order("a", 1, now));
        assertThrows(IllegalArgumentException.class, () -> send(order("a", 2, now)));
        assertEquals(2, checkout.available("tea"));
    }

    @Test
    void onlyReturnsUndoAParcel_alsoAfterKeep_andInventNoUnits() throws SQLException {
        buy(order("a", 3, now));
        expectAfter(ofHours(1), "RECEIPT a c", "PARCEL a {tea=3}");
        send(new Event.Cancellation("a", "customer", now), giveBack("a", "1", 1));
        expectAfter(Duration.ZERO, "RECALL a customer", "RETURN a {tea=1} return 1", "REFUND a c {tea=1} return 1");
        expectAfter(ofDays(31));
        assertEquals(Optional.empty(), checkout.orders().get("a"));
        assertEquals(Arrival.TOO_LATE, checkout.accept(new Event.Delivery("tea", "d", 3, START)));
        send(new Event.Charge("a", "c", START), giveBack("a", "2", 2));
        expectAfter(ofHours(1), "RETURN a {tea=2} return 2", "REFUND a c {tea=2} return 2");
        send(giveBack("a", "3", 1), giveBack("b", "1", 1));
        expectAfter(ofHours(1), "UNMATCHED_RETURN a {tea=1} return 3", "UNMATCHED_RETURN b {tea=1} return 1");
        assertEquals(3, checkout.available("tea"));
    }

    @Test
    void inABacklog_declinedShortAndUnpaidOrders_leaveTheirUnitsToALaterOne() throws SQLException {
        now = START.plus(ofHours(5));
        send(order("a", 3, START), new Event.Cancellation("a", "declined", START));
        send(new Event.Order("b", Map.of("tea", 3, "cups", 1), START.plusSeconds(1)));
        send(order("c", 3, START.plusSeconds(2)));
        buy(order("d", 3, START.plus(ofMinutes(31))));
        expectAfter(
                Duration.ZERO,
                "RECEIPT d c",
                "CANCELLATION a declined",
                "CANCELLATION b sold out",
                "CANCELLATION c timeout",
                "PARCEL d {tea=3}");
    }

    @Test
    void aLateOrder_getsItsWholeTimeout_andARepetitionDoesNotExtendIt() throws SQLException {
        expectAfter(ofHours(5));
        send(order("paid", 1, START), order("unpaid", 2, START));
        expectAfter(ofMinutes(30));
        assertEquals(Optional.of(now.plus(ofMinutes(1))), checkout.nextUpkeep());
        buy(order("paid", 1, START));
        send(order("unpaid", 2, START));
        expectAfter(ofMinutes(1), "RECEIPT paid c", "PARCEL paid {tea=1}");
        expectAfter(ofMinutes(1), "CANCELLATION unpaid timeout");
        assertEquals(2, checkout.available("tea"));
    }

    @Test
    void withoutTheOutbox_allEventsAreTaken() throws SQLException {
        outbox.isDown = true;
        send(new Event.Chargeback("x", "c", now), giveBack("x", "1", 1));
        buy(order("a", 1, now));
        assertThrows(SQLException.class, () -> expectAfter(ofHours(5)));
        outbox.isDown = false;
        checkout.upkeep(now);
        assertEquals(Letter.Kind.PARCEL, outbox.letters.get("order/a").kind());
    }

    @Test
    void whileANodeIsAway_onlyParcelsGoOn_andItsBacklogTakesNoShippedUnits() throws SQLException {
        send(order("unpaid", 1, now));
        buy(order("a", 2, now.plusSeconds(30)));
        buy(new Event.Order("short", Map.of("cups", 1), now));
        expectWhileAway(ofMinutes(41), "RECEIPT a c", "RECEIPT short c");
        expectWhileAway(ofMinutes(1), "PARCEL a {tea=2}");
        expectWhileAway(ofHours(5));

        Checkout returned = new Checkout(replica, Checkout.Times.USUAL, outbox, clock, () -> START);
        returned.accept(new Event.Delivery("cups", "d", 1, START));
        returned.accept(order("b", 2, START.plusSeconds(1)));
        expectAfter(Duration.ZERO, "CANCELLATION b sold out", "CANCELLATION unpaid timeout", "PARCEL short {cups=1}");
    }

    @Test
    void anEarlyParcelOfAnotherArticle_leavesAnOrderOfABacklogItsPlace() throws SQLException {
        now = START.plus(ofHours(1));
        send(order("unpaid", 3, now), new Event.Delivery("cups", "d", 1, now));
        buy(new Event.Order("b", Map.of("cups", 1), now.plusSeconds(30)));
        expectWhileAway(ofHours(4), "RECEIPT b c", "PARCEL b {cups=1}");

        consumed = START;
        buy(order("a", 3, START));
        expectAfter(Duration.ZERO, "RECEIPT a c", "CANCELLATION unpaid sold out", "PARCEL a {tea=3}");
    }

    @Test
    void aCancellationAfterKeep_recallsTheParcel() throws SQLException {
        buy(order("a", 1, now));
        expectAfter(ofHours(1), "RECEIPT a c", "PARCEL a {tea=1}");
        expectAfter(ofDays(31));
        send(new Event.Cancellation("a", "fraud", now));
        expectAfter(Duration.ZERO, "RECALL a fraud");
        assertEquals(2, checkout.available("tea"));
    }

    @Test
    void aCancellationBeforeItsOrder_stopsTheParcelOfANodeThatIsCutOff() throws SQLException {
        Checkout away = new Checkout(Replica.builder("us").time(clock).open(), Checkout.Times.USUAL, outbox, clock);
        away.accept(new Event.Cancellation("a", "fraud", now));
        away.upkeep(START);
        buy(order("a", 1, now));
        expectWhileAway(ofHours(1), "CANCELLATION a fraud", "RECEIPT a c");
        expectWhileAway(ofMinutes(1), "REFUND a c cancelled");
        assertEquals(3, checkout.available("tea"));
    }

    @Test
    void anOrderFromTheBacklogOfAPeer_waitsForTheRestOfThatBacklog() throws SQLException {
        expectWhileAway(ofHours(5));
        Checkout peer = new Checkout(replica, Checkout.Times.USUAL, outbox, clock, () -> START);
        Stream.of(order("a", 1, START), new Event.Approval("a", START), new Event.Charge("a", "c", START))
                .forEach(peer::accept);
        expectWhileAway(ofMinutes(29), "RECEIPT a c");
        expectWhileAway(ofMinutes(2), "PARCEL a {tea=1}");
    }

    @Test
    void anOrderThatIsDisplacedBeforeItsEarlyParcelLeaves_isRefunded() throws SQLException {
        buy(order("b", 3, START.plusSeconds(1)));
        expectWhileAway(Duration.ZERO, "RECEIPT b c");
        outbox.isDown = true;
        expectWhileAway(ofHours(1));
        outbox.isDown = false;
        Stock.of(replica, "stock", Lateness.of(ofDays(1)), ofDays(30)).order("tea", "of a peer", 3, START);
        expectWhileAway(ofMinutes(1));
        expectAfter(ofMinutes(1), "CANCELLATION b sold out", "REFUND b c sold out");
    }

    private static Event.Order order(String id, int units, Instant time) {
        return new Event.Order(id, Map.of("tea", units), time);
    }

    private Event giveBack(String order, String id, int units) {
        return new Event.Return(order, id, Map.of("tea", units), now);
    }

    private void buy(Event.Order order) {
        send(new Event.Charge(order.id(), "c", order.time()), order, new Event.Approval(order.id(), order.time()));
    }

    private void send(Event... events) {
        Stream.of(events).forEach(checkout::accept);
        Stream.of(events).forEach(checkout::accept);
    }

    private void expectAfter(Duration time, String... letters) throws SQLException {
        expect(time, now.plus(time), letters);
    }

    private void expectWhileAway(Duration time, String... letters) throws SQLException {
        expect(time, START, letters);
    }

    private void expect(Duration time, Instant complete, String... expected) throws SQLException {
        now = now.plus(time);
        consumed = now;
        checkout.upkeep(complete);
        assertEquals(
                List.of(expected),
                outbox.letters.values().stream()
                        .skip(seen)
                        .map(CheckoutTest::describe)
                        .toList());
        seen = outbox.letters.size();
    }

    private static String describe(Letter letter) {
        return Stream.of(
                        letter.kind().name(),
                        letter.order(),
                        letter.charge(),
                        letter.lines().toString(),
                        letter.reason())
                .filter(part -> !part.isEmpty() && !part.equals("{}"))
                .collect(Collectors.joining(" "));
    }
}
