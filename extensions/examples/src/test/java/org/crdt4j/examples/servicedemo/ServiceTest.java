// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.crdt4j.examples.servicedemo.Fixtures.awaitEmpty;
import static org.crdt4j.examples.servicedemo.Fixtures.awaitEqual;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Inbox;
import org.crdt4j.examples.service.Letter;
import org.crdt4j.examples.service.Service;
import org.crdt4j.examples.service.Settings;
import org.crdt4j.examples.service.SqlOutbox;
import org.crdt4j.house.Scale;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The consumer, the timer and the stop of real nodes. */
@Tag("slow")
@Timeout(300)
final class ServiceTest {

    private static final Letter RECEIPT = new Letter("receipt/o", Letter.Kind.RECEIPT, "o", "c", Map.of(), "");

    @TempDir
    Path directory;

    private final Fixtures.SteppedClock clock = new Fixtures.SteppedClock();
    private final Instant now = clock.instant();
    private final MemoryQueue queue = new MemoryQueue();
    private final List<Letter> letters = new ArrayList<>();
    private Database database;
    private SqlOutbox outbox;

    @BeforeEach
    void openOutbox() {
        database = new Database("jdbc:sqlite:" + directory.resolve("outbox.db"));
        outbox = new SqlOutbox(database, clock);
    }

    @AfterEach
    void closeOutbox() throws SQLException {
        database.close();
    }

    @Test
    void refusedAndInvalidEvents_becomeDeadLetters_andTheConsumerGoesOn() throws Exception {
        List<Event> bad = List.of(
                new Event.Delivery("tea", "old", 1, now.minus(Duration.ofDays(2))),
                new Event.Delivery("tea", "early", 2, now.plusSeconds(2)),
                new Event.Order("empty", Map.of("tea", 1, "water", 0), now),
                new Event.Order(null, Map.of("tea", 1), now),
                new Event.Position("bus", null, now),
                new Event.Post("huge", Optional.empty(), "x".repeat(2 << 20), now));
        bad.forEach(queue::add);
        queue.add(new Event.Delivery("tea", "good", 4, now));
        try (Service service = start(queue)) {
            awaitEmpty(queue);
            assertEquals(4, service.shop().checkout().available("tea"));
            assertEquals(List.of(), service.shop().feed().newest(1));
        }
        assertEquals(
                bad,
                queue.deadLetters().stream().map(MemoryQueue.DeadLetter::event).toList());
        assertEquals(
                List.of("TOO_LATE", "TOO_FAR_AHEAD", "units must be positive: 0", "id is missing", "place is missing"),
                queue.deadLetters().stream()
                        .map(MemoryQueue.DeadLetter::reason)
                        .limit(5)
                        .toList());
    }

    @Test
    void anEventWhoseAcknowledgementFails_comesAgain_andCountsOnce() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        queue.add(new Event.Delivery("tea", "d-1", 4, now));
        try (Service service = start(beforeAcknowledging(() -> {
            if (attempts.incrementAndGet() == 1) {
                throw new IOException("the broker is away");
            }
        }))) {
            awaitEmpty(queue);
            assertEquals(2, attempts.get());
            assertEquals(4, service.shop().checkout().available("tea"));
        }
    }

    @Test
    void close_finishesThePresentEvent_andTheNextStartHasIt() throws Exception {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        queue.add(new Event.Delivery("tea", "d-1", 4, now));
        Service first = start(beforeAcknowledging(() -> {
            reached.complete(null);
            released.join();
        }));
        reached.join();
        Thread closing = new Thread(first::close);
        closing.start();
        awaitEqual(Thread.State.WAITING, closing::getState, "close waits");
        assertFalse(first.node().isClosed());
        released.complete(null);
        closing.join();

        assertTrue(queue.awaitEmpty(Duration.ZERO));
        try (Service second = start(queue)) {
            assertEquals(4, second.shop().checkout().available("tea"));
        }
    }

    @Test
    void aCardThatIsDeclinedAndThenCharged_isRefunded() throws Exception {
        queue.add(new Event.Delivery("tea", "d", 1, now));
        order("o");
        queue.add(new Event.Cancellation("o", "bank", now));
        try (Service service = start(queue)) {
            awaitEqual(1L, () -> count(Letter.Kind.CANCELLATION), "cancellations");
            queue.add(new Event.Charge("o", "c", now));
            awaitEqual(1L, () -> count(Letter.Kind.REFUND), "refunds");
            assertEquals(1, service.shop().checkout().available("tea"));
        }
    }

    @Test
    @Tag("long")
    void afterFiveHoursWithoutTheBroker_eachPaidOrderIsShipped() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean();
        AtomicInteger failures = new AtomicInteger();
        Inbox broker = wait -> {
            if (isDown.get()) {
                failures.incrementAndGet();
                throw new IOException("the broker is away");
            }
            return queue.poll(wait);
        };
        int orders = Scale.isFull() ? 65 : 15;
        queue.add(new Event.Delivery("tea", "d", orders, now));
        for (int number = 0; number < 5; number++) {
            order("o-" + number);
        }
        try (Service service = start(broker)) {
            awaitEmpty(queue);
            isDown.set(true);
            awaitEqual(true, () -> failures.get() > 0, "the outage");
            for (int number = 0; number < orders; number++) {
                if (number >= 5) {
                    clock.advance(Duration.ofHours(5).toSeconds() / (orders - 5));
                    order("o-" + number);
                }
                queue.add(new Event.Charge("o-" + number, "c", clock.instant()));
            }
            clock.advance(60);
            for (long round = 1; round <= 2; round++) { // each of these letters shows that an upkeep has run
                service.shop().checkout().accept(new Event.Chargeback("other-" + round, "c", now));
                awaitEqual(round, () -> count(Letter.Kind.CHARGEBACK), "upkeeps");
            }
            isDown.set(false);
            awaitEqual((long) orders, () -> count(Letter.Kind.PARCEL), "parcels");
            assertEquals(0, count(Letter.Kind.REFUND));
            assertEquals(List.of(), queue.deadLetters());
        }
    }

    @Test
    void withCopies_anEventIsAcknowledgedOnlyWhenAPeerHasIt() throws Exception {
        queue.add(new Event.Delivery("tea", "d", 4, now));
        AtomicInteger polls = new AtomicInteger();
        Inbox counted = wait -> {
            polls.incrementAndGet();
            return queue.poll(wait);
        };
        try (Service west = start("west", TwoNodes.NAMES, List.of(), counted)) {
            awaitEqual(true, () -> polls.get() > 1, "a second attempt");
            assertFalse(queue.awaitEmpty(Duration.ZERO));
            try (Service east =
                    start("east", TwoNodes.NAMES, List.of(west.node().address().toString()), new MemoryQueue())) {
                awaitEmpty(queue);
                assertEquals(4, east.shop().checkout().available("tea"));
            }
        }
    }

    @Test
    void ordersThatReachARepairedInboxBeforeItsConsumer_getTheirWholeTimeout() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        AtomicInteger failures = new AtomicInteger();
        try (Service service = start(wait -> {
            if (isDown.get()) {
                failures.incrementAndGet();
                throw new IOException("the database is down");
            }
            return queue.poll(wait);
        })) {
            Await.until("the outage", () -> failures.get() > 0);
            queue.add(new Event.Delivery("tea", "d", 2, now));
            order("paid");
            order("unpaid");
            clock.advance(5 * 3_600);
            isDown.set(false);
            Await.until(
                    "an empty queue",
                    () -> service.node().replica().map("queues").get("only").isPresent());
            clock.advance(Fixtures.TIMES.checkout().timeout().toSeconds() - 1);
            queue.add(new Event.Charge("paid", "c", now));
            awaitEqual(1L, () -> count(Letter.Kind.RECEIPT), "receipts");
            assertEquals(0, count(Letter.Kind.CANCELLATION));
            clock.advance(1);
            awaitEqual(1L, () -> count(Letter.Kind.PARCEL), "parcels");
            awaitEqual(1L, () -> count(Letter.Kind.CANCELLATION), "cancellations");
            assertEquals(0, count(Letter.Kind.REFUND));
        }
    }

    @Test
    void anEmptyDirectoryOnAUsedOutbox_isRefusedEachTime_untilTheNodeStartsAnew() throws Exception {
        outbox.add(RECEIPT);
        queue.add(new Event.Delivery("tea", "counted", 4, now));
        order("o");
        queue.add(new Event.Charge("o", "c", now));
        clock.advance(3_600);
        for (int attempt = 0; attempt < 2; attempt++) {
            String reason = assertThrows(IllegalStateException.class, () -> start(queue))
                    .getMessage();
            assertTrue(reason.contains(directory.resolve("only").toString()) && reason.contains("anew=true"), reason);
        }
        Settings.Network network = Settings.Network.local(0, List.of());
        Settings anew =
                new Settings("only", List.of("only"), directory.resolve("only"), network, 0, Fixtures.TIMES, true);
        try (Service service = new Service(anew, queue, outbox, clock)) {
            awaitEqual(1L, () -> count(Letter.Kind.PARCEL), "parcels");
            assertEquals(3, service.shop().checkout().available("tea"));
        }
        try (CapturedLog log = new CapturedLog(Service.class.getPackageName())) {
            start(queue).close();
            new Service(anew, queue, outbox, clock).close();
            assertEquals(1, log.with("remove anew=true").size());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyNodeThatStartsBeforeItsDatabase_isCheckedWhenThatAnswers(boolean isUsed) throws Exception {
        Path prepared = Files.createDirectory(directory.resolve("prepared"));
        try (Database earlier = new Database("jdbc:sqlite:" + prepared.resolve("outbox.db"))) {
            new SqlOutbox(earlier, clock).of(isUsed ? "" : "another shop").add(RECEIPT);
        }
        database = new Database("jdbc:sqlite:" + directory.resolve("later/outbox.db"));
        outbox = new SqlOutbox(database, clock);
        queue.add(new Event.Delivery("tea", "d", 4, now));
        try (CapturedLog log = new CapturedLog(Service.class.getPackageName());
                Service service = start(queue)) {
            Files.move(prepared, directory.resolve("later"));
            if (isUsed) {
                assertTrue(log.await("the outbox has letters"));
                assertThrows(IllegalStateException.class, service::throwIfRefused);
            } else {
                awaitEmpty(queue);
            }
            assertEquals(1, log.with("takes no events").size());
        }
        if (isUsed) {
            assertThrows(IllegalStateException.class, () -> start(queue));
            assertFalse(queue.awaitEmpty(Duration.ZERO));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyNodeOfTwo_warnsOnlyIfItsPeerIsEmptyToo(boolean peerHasData) throws Exception {
        outbox.add(RECEIPT);
        try (CapturedLog log = new CapturedLog(Service.class.getPackageName());
                Replica west = Replica.builder("west").time(clock).open();
                GossipNode peer = GossipNode.builder(west)
                        .cluster("shop")
                        .listen("127.0.0.1", 0)
                        .start()) {
            if (peerHasData) {
                west.map("queues").put("west", now);
            }
            start("east", TwoNodes.NAMES, List.of(peer.address().toString()), queue)
                    .close();
            assertEquals(peerHasData ? 0 : 1, log.with("the outbox has letters").size(), log::toString);
        }
    }

    private void order(String id) {
        queue.add(new Event.Order(id, Map.of("tea", 1), clock.instant()));
        queue.add(new Event.Approval(id, clock.instant()));
    }

    private long count(Letter.Kind kind) throws SQLException {
        outbox.send((shop, letter) -> letters.add(letter));
        return letters.stream().filter(letter -> letter.kind() == kind).count();
    }

    private Service start(Inbox inbox) {
        return start("only", List.of("only"), List.of(), inbox);
    }

    private Service start(String name, List<String> nodes, List<String> seeds, Inbox inbox) {
        Settings.Network network = Settings.Network.local(0, seeds);
        Settings settings =
                new Settings(name, nodes, directory.resolve(name), network, nodes.size() - 1, Fixtures.TIMES);
        return new Service(settings, inbox, outbox, clock);
    }

    private interface Hook {
        void run() throws IOException;
    }

    private Inbox beforeAcknowledging(Hook hook) {
        return wait -> queue.poll(wait).map(message -> new Inbox.Message() {
            @Override
            public Event event() {
                return message.event();
            }

            @Override
            public void acknowledge() throws IOException {
                hook.run();
                message.acknowledge();
            }

            @Override
            public void reject(String reason) throws IOException {
                message.reject(reason);
            }
        });
    }
}
