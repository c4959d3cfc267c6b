// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Subscription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The four services of the pages on late events. */
final class LateEventsTest {

    private volatile Instant now = Instant.parse("2026-03-02T09:00:00Z");
    private final Replica replica = open("eu");
    private final Lateness lateness = Lateness.of(ofHours(1));
    private final List<String> keys = new ArrayList<>();
    private final Action<Object> outbox = (key, subject) -> keys.add(key);

    private Replica open(String name) {
        return Replica.builder(name).time((InstantSource) () -> now).open();
    }

    @Test
    void ride() {
        // snippet: events-ride
        Lateness lateness = Lateness.of(ofHours(1));
        Duration silence = ofMinutes(5);
        LatestValues<String> drivers = LatestValues.of(replica, "drivers", lateness, silence);

        drivers.put("ann", "Harbour", now.minusSeconds(12));
        Arrival older = drivers.put("ann", "Station", now.minusSeconds(40)); // REPEATED: it changes nothing
        drivers.remove("bob", now); // Bob signs off
        var ann = drivers.get("ann").orElseThrow(); // snapshot() has all drivers
        String shown = ann.value() + ", " + ann.age().toSeconds() + " s ago"; // Harbour, 12 s ago

        drivers.upkeep(); // from a timer
        // end
        assertEquals(Arrival.REPEATED, older);
        assertEquals("Harbour, 12 s ago", shown);
    }

    static Subscription follow(LatestValues<String> drivers, Map<String, String> markers) {
        // snippet: events-listener
        Subscription subscription = drivers.onChange(change -> {
            synchronized (markers) {
                markers.remove(change.id());
                change.after().ifPresent(reading -> markers.put(change.id(), reading.value()));
            }
        });
        synchronized (markers) { // the read must not overwrite a newer change
            drivers.snapshot().forEach((id, reading) -> markers.put(id, reading.value()));
        }
        // end
        return subscription;
    }

    @Test
    void listener() {
        LatestValues<String> drivers = LatestValues.of(replica, "drivers", lateness, ofMinutes(5));
        Map<String, String> markers = new HashMap<>();
        Subscription subscription = follow(drivers, markers);
        drivers.put("ann", "Harbour", now);
        assertEquals(Map.of("ann", "Harbour"), markers);
        now = now.plus(ofMinutes(6));
        drivers.upkeep();
        assertEquals(Map.of(), markers);
        subscription.close();
    }

    static Stock deliverAgain(Replica replica, Lateness lateness, Duration keep, Instant deliveredAt) {
        // snippet: events-dead-letter
        Stock forOldEvents = Stock.of(replica, "stock", new Lateness(keep, lateness.ahead()), keep);
        forOldEvents.deliver("tea", "d-1", 1000, deliveredAt); // the time that the event carries
        // end
        return forOldEvents;
    }

    @Test
    void deadLetter_countsAtItsOwnTime() {
        Stock stock = Stock.of(replica, "stock", lateness, ofDays(45));
        Instant deliveredAt = now;
        now = now.plus(ofMinutes(90));
        assertEquals(Arrival.TOO_LATE, stock.deliver("tea", "d-1", 1000, deliveredAt));
        stock.order("tea", "o-1", 50, now.minus(ofMinutes(55)));
        for (int run = 0; run < 2; run++) {
            deliverAgain(replica, lateness, ofDays(45), deliveredAt);
            now = now.plus(ofHours(2));
            stock.upkeep(now, outbox);
            assertEquals(List.of(), keys);
            assertEquals(950, stock.available("tea"));
        }
    }

    @Test
    void payments() {
        for (int run = 0; run < 2; run++) {
            // snippet: events-payments
            Duration keep = ofDays(180);
            Cases<Integer> payments = Cases.of(replica, "payments", lateness, keep);

            payments.confirm("p-17", "bank", now); // an answer may come before its case
            payments.open("p-17", 4990, Set.of("bank", "fraud"), now.minusSeconds(2));
            payments.confirm("p-17", "fraud", now); // or reject("p-17", "fraud", now)
            var status = payments.get("p-17").orElseThrow().status(); // CONFIRMED

            payments.upkeep(outbox); // from a timer; the key is payments/p-17/confirmed
            // end
            assertEquals(Cases.Status.CONFIRMED, status);
            assertEquals(List.of("payments/p-17/confirmed"), keys);
        }
    }

    @Test
    void timeout_waitsForTheQueue_andALaterChargeIsRefunded() {
        Cases<Integer> payments = Cases.of(replica, "payments", lateness, ofDays(180));
        Instant start = now;
        payments.open("paid", 990, Set.of("bank"), start);
        payments.open("slow", 990, Set.of("bank"), start);
        try (GossipNode node = GossipNode.builder(replica).start();
                GossipNode us = GossipNode.builder(open("us"))
                        .seeds(node.address().toString())
                        .start()) {
            us.catchUp(1, ofMinutes(2)).join();
            Runnable timer = () -> {
                node.completeAsOf(List.of("eu", "us"), ofMinutes(2));
                Instant complete = node.completeAsOf(List.of("eu", "us"), ofSeconds(10)); // from a timer
                payments.rejectOverdue(ofHours(2), complete); // rejects after 2 hours plus the lateness
                payments.withRefunds(outbox).upkeep(outbox);
            };
            now = start.plus(ofMinutes(175));
            timer.run();
            payments.confirm("paid", "bank", start.plus(ofMinutes(119)));
            now = start.plus(ofMinutes(182));
            timer.run();
            payments.confirm("slow", "bank", now);
            timer.run();
            timer.run();
        }
        assertEquals(List.of("payments/paid/confirmed", "payments/slow/rejected", "payments/slow/refund/bank"), keys);
    }

    static void refundChargesWithoutOrder(Cases<Integer> payments, Lateness lateness, Instant complete, Instant now) {
        // snippet: events-no-order
        Duration backdating = ofDays(2); // the most by which your bank dates a charge before its order
        Duration wait = backdating.plus(lateness.late()).plus(lateness.ahead());
        Duration age = Duration.between(complete, now).plus(wait).plusHours(1); // with an hour to spare
        for (Cases.Answer answer : payments.answersWithoutCase(age)) {
            if (answer.isConfirmation() && answer.service().equals("bank")) {
                payments.reject(answer.id(), "no order", now); // first, or open would confirm the case
                payments.open(answer.id(), 0, Set.of("bank"), now);
            }
        }
        // end
    }

    @Test
    void chargeWithoutOrder_waitsForAllNodes_andIsRefundedOnce_evenIfItsOrderComesAfterwards() {
        Replica us = open("us");
        Cases<Integer> here =
                Cases.<Integer>of(replica, "payments", lateness, ofDays(180)).withRefunds(outbox);
        Cases<Integer> there =
                Cases.<Integer>of(us, "payments", lateness, ofDays(180)).withRefunds(outbox);
        Instant start = now;
        here.upkeep(outbox);
        List.of("lost", "paid").forEach(id -> here.confirm(id, "bank", start));
        there.open("paid", 990, Set.of("bank"), start);
        now = start.plus(ofDays(9));
        refundChargesWithoutOrder(here, lateness, start, now); // the other node is away
        here.upkeep(outbox);
        assertEquals(List.of(), keys);
        for (int round = 0; round < 3; round++) {
            us.deltasSince(replica.version()).forEach(replica::receive);
            replica.deltasSince(us.version()).forEach(us::receive);
            for (Cases<Integer> payments : List.of(here, there)) {
                now = now.plusSeconds(1);
                refundChargesWithoutOrder(payments, lateness, now, now);
                payments.upkeep(outbox);
            }
        }
        Cases.of(replica, "payments", Lateness.of(ofDays(180)), ofDays(180)).open("lost", 990, Set.of("bank"), start);
        here.upkeep(outbox);
        assertEquals(List.of("payments/paid/confirmed", "payments/lost/rejected", "payments/lost/refund/bank"), keys);
        assertEquals(List.of(), there.answersWithoutCase(Duration.ZERO));
    }

    @Test
    void feed() {
        // snippet: events-feed
        Duration keep = ofDays(30);
        Feed<String> feed = Feed.of(replica, "feed", lateness, keep);

        feed.reply("b", "a", "Yes", now.minusSeconds(10)); // waits for the post "a"
        feed.post("a", "Lunch?", now.minusSeconds(20));
        feed.edit("b", "Yes, at noon", now); // or delete("b", now)
        List<Feed.Post<String>> page = feed.newest(1); // Yes, at noon
        String cursor = page.get(page.size() - 1).cursor(); // for the next request, at any node
        var older = feed.before(cursor, 20); // Lunch?
        var newer = feed.after(cursor, 20); // none yet
        var replies = feed.replies("a", "", 20); // Yes, at noon; "" asks for the first page
        String date = Feed.cursorAt(now.minusSeconds(15));
        var untilThen = feed.before(date, 20); // Lunch?
        var fromThen = feed.after(date, 20); // Yes, at noon

        feed.upkeep(); // from a timer
        // end
        assertEquals("Yes, at noon", page.get(0).value());
        assertEquals(List.of("Lunch?"), older.stream().map(Feed.Post::value).toList());
        assertEquals(List.of(), newer);
        assertEquals(page, replies);
        assertEquals(older, untilThen);
        assertEquals(page, fromThen);
    }

    @Test
    void stock() {
        try (GossipNode node = GossipNode.builder(replica).start();
                GossipNode us = GossipNode.builder(open("us"))
                        .seeds(node.address().toString())
                        .start()) {
            us.catchUp(1, ofMinutes(2)).join();
            Duration keep = ofDays(45);
            Stock stock = Stock.of(replica, "stock", lateness, keep).withShipments(outbox);

            stock.deliver("tea", "d-1", 5, now.minusSeconds(60));
            Stock.Answer answer = stock.order("tea", "o-2", 4, now); // isServed() is true, for now
            stock.order("tea", "o-1", 3, now.minusSeconds(30)); // was earlier, so o-2 is oversold
            stock.adjust("tea", "broken-1", -1, now); // a loss
            long left = stock.available("tea"); // 1

            Instant complete = node.completeAsOf(List.of("eu", "us"), ofSeconds(10)); // from a timer
            stock.upkeep(complete, outbox); // after the lateness: stock/tea/o-2/oversold and stock/tea/o-1/served
            assertTrue(answer.isServed());
            assertEquals(1, left);
            assertEquals(List.of(), keys);
            now = now.plus(ofMinutes(61)).plusSeconds(1);
            stock.upkeep(node.completeAsOf(List.of("eu", "us"), ofMinutes(2)), outbox);
            assertEquals(List.of("stock/tea/o-2/oversold", "stock/tea/o-1/served"), keys);
        }
    }

    @Test
    void outbox_keepsOneRowOfARepeatedAction(@TempDir Path directory) throws SQLException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("outbox.db"));
        // snippet: events-outbox
        // create table outbox (id text primary key, subject text, sent timestamp)
        String sql = "insert into outbox (id, subject) values (?, ?) on conflict do nothing";
        Action<Object> outbox = (key, subject) -> { // a case, a refund or an order
            try (var connection = database.getConnection();
                    var insert = connection.prepareStatement(sql)) {
                insert.setString(1, key);
                insert.setString(2, subject.toString());
                insert.executeUpdate();
            }
        };
        // end
        try (Connection connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("create table outbox (id text primary key, subject text, sent timestamp)");
            for (Replica side : List.of(replica, open("us"))) {
                Cases<Integer> payments = Cases.of(side, "payments", lateness, ofDays(7));
                payments.open("p-17", 4990, Set.of("bank"), now);
                payments.confirm("p-17", "bank", now);
                payments.upkeep(outbox);
                assertEquals(0, payments.dueActions());
            }
            try (var rows = statement.executeQuery("select count(*) from outbox")) {
                assertTrue(rows.next());
                assertEquals(1, rows.getInt(1));
            }
        }
    }
}
