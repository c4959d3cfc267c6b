// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.crdt4j.examples.process.ChildProcess;
import org.crdt4j.examples.service.Event;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program of extensions/docs/spaces/shops.md. */
@Tag("slow")
@Timeout(900)
final class ShopsTest {

    private static final long SEED = 7;

    private final String url = PostgresCluster.shared().newSchema();
    private final Mailbox mailbox = new Mailbox(url);
    private volatile Instant now = Instant.parse("2026-03-02T09:00:00Z");
    private Instance instance;
    private Shops shops;

    @BeforeAll
    static void needsPostgres() {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        System.out.println("seed " + SEED);
    }

    @BeforeEach
    void open() throws SQLException {
        instance = Instance.open(url, () -> now);
        shops = instance.shops();
    }

    @AfterEach
    void close() {
        instance.close();
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }

    /** Runs rounds until no shop has work. */
    private void work() throws Exception {
        for (int round = 0; round < 20; round++) {
            assertEquals(0, shops.follower().catchUp().failing());
            if (shops.round() == 0) {
                return;
            }
            pass(Duration.ofSeconds(31));
        }
        throw new AssertionError("some shops stay due");
    }

    private CentralBooks createWithASale(String shop) throws SQLException {
        shops.create(shop);
        CentralBooks books = new CentralBooks(new Random(SEED));
        books.deliver("tea", 5, now);
        books.sell(Map.of("tea", 2), now);
        send(shop, books);
        return books;
    }

    private void send(String shop, CentralBooks books) throws SQLException {
        for (Event event : books.takeEvents()) {
            shops.inbox(shop).add(event);
        }
    }

    private void assertAgrees(String shop, CentralBooks books) throws SQLException {
        assertEquals(books.letters(), mailbox.of(shop));
        assertEquals(books.state(), CentralBooks.stateOf(shops.checkout(shop)));
    }

    @Test
    @Tag("long")
    void round_loadsOnlyTheShopsThatAreDue() throws Exception {
        CentralBooks books = createWithASale("early");
        pass(ofMinutes(40));
        for (int number = 0; number < 5; number++) {
            createWithASale("s" + number);
        }
        work();
        close();
        open();
        pass(ofMinutes(25)); // the lateness is over, but the margin is not
        assertEquals(0, shops.round());
        assertEquals(0, instance.spaces().stats().loads());
        pass(ofMinutes(10));
        work();
        assertEquals(1, instance.spaces().stats().loads());
        assertAgrees("early", books);
    }

    @Test
    void start_doesNotWaitForTheOpenTransactionOfAnotherInstance() throws Exception {
        createWithASale("ann");
        close();
        try (var other = DriverManager.getConnection(url);
                var statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("insert into shops values ('uncommitted', 0)");
            open();
            assertEquals(1, shops.round());
        }
    }

    @Test
    @Tag("long")
    void backlogThatTakesSeveralVisits_countsAsPunctual() throws Exception {
        CentralBooks books = createWithASale("ann");
        books.wave(6, now);
        List<Event> events = books.takeEvents();
        for (Event event : events.stream().filter(Event.Order.class::isInstance).toList()) {
            shops.inbox("ann").add(event);
        }
        PostgresCluster.execute(
                url,
                "insert into inbox (queue, event) select queue, event"
                        + " from (select * from inbox order by seq desc limit 1) repeated, generate_series(1, 500)");
        for (Event event : events) {
            shops.inbox("ann").add(event);
        }
        pass(ofHours(5));
        work();
        assertEquals(books.letters(), mailbox.of("ann"));
        pass(ofMinutes(11)); // the checkout keeps a note of each old event for the margin
        work();
        assertAgrees("ann", books);
    }

    @Test
    @Tag("long")
    void twoInstances_serveTwoThousandShops_andAnIdleRoundLoadsNone() throws Exception {
        CentralBooks books = createWithASale("s0");
        PostgresCluster.execute(
                url,
                "insert into shops select 's' || n, complete from shops, generate_series(1, 1999) n;"
                        + "insert into inbox (queue, event) select 's' || n, event from inbox, generate_series(1, 1999) n; analyze");
        try (Instance other = Instance.open(url, () -> now)) {
            FutureTask<Integer> round = new FutureTask<>(other.shops()::round);
            new Thread(round).start();
            shops.round();
            round.get();
        }
        work();
        close();
        open();
        for (int round = 0; round < 5; round++) {
            assertEquals(0, shops.round());
        }
        assertEquals(0, instance.spaces().stats().loads());
        pass(ofHours(2));
        work();
        Map<String, List<String>> letters = mailbox.all();
        assertEquals(2_000, letters.size());
        letters.forEach((shop, sent) -> {
            assertEquals(books.letters(), sent, shop);
            assertEquals(books.state(), CentralBooks.stateOf(shops.checkout(shop)), shop);
        });
    }

    @Test
    void deletedShops_areNotCreatedAgain() throws Exception {
        CentralBooks books = createWithASale("ann");
        createWithASale("bob");
        work();
        shops.follower().close(); // both stay in the table of the due shops
        try (Instance other = Instance.open(url, () -> now)) {
            other.shops().follower().close();
            other.shops().delete("ann");
            other.spaces().space("shop/bob").delete();
        }
        books.sell(Map.of("tea", 1), now);
        send("ann", books);
        pass(ofDays(2));
        assertEquals(1, shops.round());
        close();
        open();
        work();
        assertEquals(List.of(), instance.spaces().list("", "", 10));
        assertTrue(shops.inbox("ann").poll(Duration.ZERO).isPresent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void lateOrderOfAnIdleShop_getsItsWholeTimeout(boolean inboxFails) throws Exception {
        Instant placed = now;
        shops.create("ann");
        shops.inbox("ann").add(new Event.Delivery("tea", "d", 5, placed));
        work();
        if (inboxFails) {
            PostgresCluster.execute(url, "alter table inbox rename to away");
            assertThrows(SQLException.class, shops::round);
            pass(ofHours(5));
            PostgresCluster.execute(url, "alter table away rename to inbox");
        } else {
            pass(ofHours(5));
            assertEquals(0, shops.round());
        }
        for (String id : List.of("paid", "unpaid")) {
            shops.inbox("ann").add(new Event.Order(id, Map.of("tea", 1), placed));
            shops.inbox("ann").add(new Event.Approval(id, placed));
        }
        assertEquals(1, shops.round());
        pass(Instance.TIMES.timeout().minusSeconds(1));
        shops.inbox("ann").add(new Event.Charge("paid", "c", placed));
        assertEquals(1, shops.round());
        assertEquals(3, shops.checkout("ann").available("tea"));
        pass(ofHours(1));
        work();
        assertEquals(List.of("paid PARCEL {tea=1}", "paid RECEIPT {}", "unpaid CANCELLATION {}"), mailbox.of("ann"));
    }

    @Test
    void deletion_namesTheOpenOrders_andNoFinishedOnes() throws Exception {
        CentralBooks books = createWithASale("ann");
        shops.inbox("ann").add(new Event.Order("refunded", Map.of("cup", 1), now));
        shops.inbox("ann").add(new Event.Charge("refunded", "c", now));
        pass(ofHours(2));
        work();
        PostgresCluster.execute(url, "alter table outbox add check (kind <> 'PARCEL') not valid");
        String withoutItsParcel = books.sell(Map.of("tea", 1), now);
        send("ann", books);
        pass(ofHours(2));
        String waiting = books.sell(Map.of("tea", 2), now);
        send("ann", books);
        shops.inbox("ann").add(new Event.Order("ahead", Map.of("cup", 3), now.plusSeconds(1)));
        shops.inbox("ann").add(new Event.Charge("unknown", "c", now));
        assertEquals(1, shops.round());
        List<String> dropped = new ArrayList<>();
        shops.delete("ann", dropped::add);
        shops.delete("never created", dropped::add);
        assertEquals(
                List.of(
                        "the shop ann drops the unpaid order ahead {cup=3}",
                        "the shop ann drops the paid order " + withoutItsParcel + " {tea=1}",
                        "the shop ann drops the paid order " + waiting + " {tea=2}",
                        "the shop ann drops the paid order unknown"),
                dropped);
        assertEquals(List.of(), instance.spaces().list("", "", 10));
    }

    @Test
    void deletion_waitsForARunningVisit() throws Exception {
        createWithASale("ann");
        FutureTask<Integer> round = new FutureTask<>(shops::round);
        FutureTask<Boolean> deletion = new FutureTask<>(() -> {
            shops.delete("ann");
            return true;
        });
        try (Connection blocker = DriverManager.getConnection(url);
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("lock table inbox in share mode");
            startUntilBlocked(round, "delete from inbox");
            startUntilBlocked(deletion, "delete from shops");
        }
        assertEquals(1, round.get());
        assertTrue(deletion.get());
        pass(ofDays(2));
        work();
        assertEquals(List.of(), instance.spaces().list("", "", 10));
    }

    private static void startUntilBlocked(Runnable task, String sql) {
        new Thread(task).start();
        PostgresCluster.shared()
                .await("exists (select from pg_stat_activity where wait_event_type = 'Lock' and query like '" + sql
                        + "%')");
    }

    @Test
    void badEventsAndAFailingShop_holdUpNothingElse() throws Exception {
        String odd = "o'neil/%; --";
        assertThrows(IllegalArgumentException.class, () -> shops.create("x".repeat(5_000)));
        shops.inbox(odd).add("no JSON");
        shops.inbox(odd).add(new Event.Order("bad", Map.of("tea", 1, "cup", 0), now));
        shops.inbox(odd).add(new Event.Order("ahead", Map.of("tea", 1), now.plus(ofDays(9))));
        CentralBooks books = createWithASale(odd);
        createWithASale("failing");
        PostgresCluster.execute(url, "alter table outbox add constraint broken check (shop <> 'failing')");
        pass(ofHours(2));
        assertEquals(2, shops.round());
        assertEquals(books.letters(), mailbox.of(odd));
        assertEquals(List.of(), mailbox.of("failing"));
        PostgresCluster.execute(url, "alter table outbox drop constraint broken");
        pass(ofMinutes(11));
        work();
        assertAgrees(odd, books);
        assertAgrees("failing", books);
    }

    @Test
    void dailyVisit_dropsTheOldOrdersOfAnIdleShop() throws Exception {
        CentralBooks books = createWithASale("ann");
        pass(ofHours(2));
        work();
        assertTrue(shops.checkout("ann").orders().get("o1").isPresent());
        pass(ofDays(32));
        work();
        assertTrue(shops.checkout("ann").orders().get("o1").isEmpty());
        assertAgrees("ann", books);
    }

    @Test
    @Tag("long")
    void commandsOfThePage_printALetter(@TempDir Path folder) throws Exception {
        String own = PostgresCluster.shared().newSchema();
        Main.main(new String[] {"create", own, "ann"});
        String page = Files.readString(Path.of("../docs/spaces/shops.md"));
        int sql = page.indexOf("insert into inbox");
        PostgresCluster.execute(own, page.substring(sql, page.indexOf("```", sql)));
        ChildProcess process =
                ChildProcess.start("shops", Deployment.JVM, Main.class, List.of("run", own), folder.resolve("log"));
        try {
            String line = process.receive(Deployment.LIMIT);
            assertTrue(line.startsWith("ann: ") && line.contains("RECEIPT"), line);
        } finally {
            process.kill();
        }
        Main.main(new String[] {"delete", own, "ann"});
        try (Instance later = Instance.open(own, InstantSource.system())) {
            assertEquals(List.of(), later.spaces().list("", "", 10));
        }
    }
}
