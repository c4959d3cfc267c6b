// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.events.Cases.Status.CONFIRMED;
import static org.crdt4j.events.Cases.Status.PENDING;
import static org.crdt4j.events.Cases.Status.REJECTED;
import static org.crdt4j.released.EventsProgram.END;
import static org.crdt4j.released.EventsProgram.HOLDER;
import static org.crdt4j.released.EventsProgram.PEER;
import static org.crdt4j.released.EventsProgram.SERVICES;
import static org.crdt4j.released.EventsProgram.TEA;
import static org.crdt4j.released.EventsProgram.at;
import static org.crdt4j.released.EventsProgram.drivers;
import static org.crdt4j.released.EventsProgram.news;
import static org.crdt4j.released.EventsProgram.payments;
import static org.crdt4j.released.EventsProgram.stock;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Cases.Case;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Feed.Post;
import org.crdt4j.events.LatestValues.Reading;
import org.crdt4j.events.Stock;
import org.crdt4j.events.Stock.Order;
import org.crdt4j.released.EventsProgram.Position;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the directories that {@link EventsProgram} wrote with the jars of 0.8.0; never change them. The expected results are those of that
 * release. If this test fails, users lose events, or an action runs again under another key.
 */
final class StoredEventsTest {
    private static final Map<String, Case<Long>> DUE_PAYMENTS = Map.of(
            "payments/revoked/rejected", new Case<>("revoked", 10L, at(100), REJECTED, Set.of(), Set.of("fraud")),
            "payments/due%2F5%25/confirmed", new Case<>("due/5%", 30L, at(105), CONFIRMED, Set.of(), Set.of()),
            "payments/refused/rejected", new Case<>("refused", 40L, at(107), REJECTED, SERVICES, Set.of("bank")));
    private static final Order DUE_ORDER = new Order(TEA, "due/5%", 30, at(5), false, false);
    private static final Order UNSETTLED_ORDER = new Order(TEA, "unsettled", 40, at(110), false, false);

    private EventsProgram program;

    @BeforeEach
    void unpack(@TempDir Path directory) throws IOException {
        Recordings.unzip("0.8.0-events.zip", directory);
        program = new EventsProgram(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {HOLDER, PEER})
    void objects_haveTheirValues_alsoAfterANewSnapshot(String name) {
        for (int opened = 1; opened <= 2; opened++) {
            try (Replica replica = program.open(name, 1)) {
                assertEquals(
                        Map.of("moved", reading(2, 101), "concurrent", reading(4, 104), "tied", reading(6, 105)),
                        drivers(replica).snapshot());
                assertPayments(payments(replica));
                assertNews(news(replica));
                assertStock(stock(replica));
                replica.checkpoint();
            }
        }
    }

    private static Reading<Position> reading(int place, int minute) {
        return new Reading<>(new Position(place, place), at(minute), Duration.ofMinutes(END - minute));
    }

    private static void assertPayments(Cases<Long> payments) {
        DUE_PAYMENTS.values().forEach(due -> assertEquals(Optional.of(due), payments.get(due.id())));
        assertEquals(
                Optional.of(new Case<>("handled", 10L, at(100), CONFIRMED, Set.of(), Set.of())),
                payments.get("handled"));
        assertEquals(
                List.of(new Case<>("pending", 20L, at(103), PENDING, Set.of("fraud"), Set.of())),
                payments.overdue(Duration.ZERO));
        assertEquals(Optional.empty(), payments.get("overtaken"));
        assertEquals(DUE_PAYMENTS.size(), payments.dueActions());
    }

    private static void assertNews(Feed<String> news) {
        List<Post<String>> posts = List.of(
                new Post<>("edited", "Final", at(102), Optional.empty(), Optional.of(at(103))),
                new Post<>("answer", "Welcome", at(101), Optional.of("plain"), Optional.empty()),
                new Post<>("plain", "Hello", at(100), Optional.empty(), Optional.empty()),
                new Post<>("released", "Where is it?", at(0), Optional.of("lost"), Optional.empty()));
        assertEquals(posts, news.newest(10));
        assertEquals(posts.subList(2, 4), news.before("1577842860.0.answer", 10));
    }

    private static void assertStock(Stock stock) {
        assertEquals(3, stock.available(TEA));
        for (Order order : List.of(
                new Order(TEA, "served", 5, at(1), true, false),
                new Order(TEA, "returned", 2, at(2), true, true),
                new Order(TEA, "handled", 20, at(4), false, false),
                DUE_ORDER,
                UNSETTLED_ORDER)) {
            assertEquals(Optional.of(order), stock.get(TEA, order.id()));
        }
        assertEquals(Optional.empty(), stock.get(TEA, "folded"));
        assertEquals(1, stock.dueActions());
    }

    @Test
    void holder_runsTheDueActionsOnce_underTheirKeys() {
        try (Replica holder = program.open(HOLDER, 1)) {
            assertEquals(DUE_PAYMENTS, paymentActions(holder));
            assertEquals(Map.of(), paymentActions(holder));
            assertEquals(Map.of("stock/tea%2Fgreen/due%2F5%25/oversold", DUE_ORDER), stockActions(holder, END));

            program.setMinute(200);
            assertEquals(Map.of("stock/tea%2Fgreen/unsettled/oversold", UNSETTLED_ORDER), stockActions(holder, 200));
        }
    }

    @Test
    void peer_takesOverWhenItsStoredWaitHasEnded() {
        try (Replica peer = program.open(PEER, 1)) {
            assertEquals(Map.of(), paymentActions(peer));
            program.setMinute(END + 1);
            assertEquals(DUE_PAYMENTS, paymentActions(peer));
        }
    }

    @Test
    void storedEvents_areRecognisedWhenTheyComeAgain() {
        try (Replica replica = program.open(HOLDER, 1)) {
            assertEquals(Arrival.REPEATED, drivers(replica).put("signed off", new Position(0, 0), at(101)));
            assertEquals(Arrival.REPEATED, drivers(replica).put("tied", new Position(5, 5), at(105)));
            assertEquals(Arrival.REPEATED, drivers(replica).put("tied", new Position(6, 6), at(105)));
            assertEquals(Arrival.REPEATED, payments(replica).confirm("handled", "bank", at(101)));
            assertEquals(Arrival.REPEATED, news(replica).post("deleted", "Mistake", at(104)));
            assertEquals(Arrival.REPEATED, stock(replica).deliver(TEA, "second", 2, at(0)));
            assertPayments(payments(replica));
            assertNews(news(replica));
            assertStock(stock(replica));
        }
    }

    @Test
    void eventsThatCameEarly_countWhenTheFirstEventArrives() {
        try (Replica replica = program.open(HOLDER, 1)) {
            payments(replica).open("overtaken", 50L, Set.of("bank"), at(109));
            assertEquals(
                    new Case<>("overtaken", 50L, at(109), CONFIRMED, Set.of(), Set.of()),
                    paymentActions(replica).get("payments/overtaken/confirmed"));

            news(replica).post("overtaken", "Original", at(106));
            assertEquals(
                    List.of("Agreed", "Corrected"),
                    news(replica).newest(2).stream().map(Post::value).toList());

            stock(replica).order(TEA, "overtaken", 1, at(114));
            assertEquals(
                    Optional.of(new Order(TEA, "overtaken", 1, at(114), true, true)),
                    stock(replica).get(TEA, "overtaken"));
            assertEquals(3, stock(replica).available(TEA));
        }
    }

    private static Map<String, Case<Long>> paymentActions(Replica replica) {
        Map<String, Case<Long>> actions = new HashMap<>();
        payments(replica).upkeep(actions::put);
        return actions;
    }

    private static Map<String, Order> stockActions(Replica replica, int minute) {
        Map<String, Order> actions = new HashMap<>();
        stock(replica).upkeep(at(minute), actions::put);
        return actions;
    }
}
