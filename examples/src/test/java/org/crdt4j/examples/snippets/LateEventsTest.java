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
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The four services of the page on late events. */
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
        LatestValues<String> drivers = LatestValues.of(replica, "drivers", lateness, ofMinutes(5));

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

    @Test
    void payments() {
        for (int run = 0; run < 2; run++) {
            // snippet: events-payments
            Cases<Integer> payments = Cases.of(replica, "payments", lateness, ofDays(7));

            payments.confirm("p-17", "bank", now); // an answer may come before its case
            payments.open("p-17", 4990, Set.of("bank", "fraud"), now.minusSeconds(2));
            payments.confirm("p-17", "fraud", now); // or reject("p-17", "fraud", now)
            var status = payments.get("p-17").orElseThrow().status(); // CONFIRMED
            var overdue = payments.overdue(ofHours(2)); // pending for that long; see missing() of each

            payments.upkeep(outbox); // from a timer; the key is payments/p-17/confirmed
            // end
            assertEquals(Cases.Status.CONFIRMED, status);
            assertEquals(List.of(), overdue);
            assertEquals(List.of("payments/p-17/confirmed"), keys);
        }
    }

    @Test
    void feed() {
        // snippet: events-feed
        Feed<String> feed = Feed.of(replica, "feed", lateness, ofDays(30));

        feed.reply("b", "a", "Yes", now.minusSeconds(10)); // waits for the post "a"
        feed.post("a", "Lunch?", now.minusSeconds(20));
        feed.edit("b", "Yes, at noon", now); // or delete("b", now)
        List<Feed.Post<String>> page = feed.newest(1); // Yes, at noon
        String cursor = page.get(page.size() - 1).cursor(); // for the next request, at any node
        var next = feed.before(cursor, 20); // Lunch?

        feed.upkeep(); // from a timer
        // end
        assertEquals("Yes, at noon", page.get(0).value());
        assertEquals(List.of("Lunch?"), next.stream().map(Feed.Post::value).toList());
    }

    @Test
    void stock() {
        try (GossipNode node = GossipNode.builder(replica).start();
                GossipNode us = GossipNode.builder(open("us"))
                        .seeds(node.address().toString())
                        .start()) {
            us.catchUp(1, ofMinutes(2)).join();
            // snippet: events-stock
            Stock stock = Stock.of(replica, "stock", lateness, ofDays(14));

            stock.deliver("tea", "d-1", 5, now.minusSeconds(60));
            Stock.Answer answer = stock.order("tea", "o-2", 4, now); // isServed() is true, for now
            stock.order("tea", "o-1", 3, now.minusSeconds(30)); // was earlier, so o-2 is oversold
            stock.cancel("tea", "o-1", now.plusSeconds(1)); // its units return at that time
            long left = stock.available("tea"); // 5

            Instant complete = node.completeAsOf(List.of("eu", "us"), ofSeconds(10)); // from a timer
            stock.upkeep(complete, outbox); // after 61 minutes, the key is stock/tea/o-2/oversold
            // end
            assertTrue(answer.isServed());
            assertEquals(5, left);
            assertEquals(List.of(), keys);
            now = now.plus(ofMinutes(61)).plusSeconds(1);
            stock.upkeep(node.completeAsOf(List.of("eu", "us"), ofMinutes(2)), outbox);
            assertEquals(List.of("stock/tea/o-2/oversold"), keys);
        }
    }

    @Test
    void outbox_keepsOneRowOfARepeatedAction(@TempDir Path directory) throws SQLException {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("outbox.db"));
        // snippet: events-outbox
        // create table outbox (id text primary key, subject text, sent timestamp)
        String sql = "insert into outbox (id, subject) values (?, ?) on conflict do nothing";
        Action<Object> outbox = (key, subject) -> { // a Cases.Case or a Stock.Order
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
