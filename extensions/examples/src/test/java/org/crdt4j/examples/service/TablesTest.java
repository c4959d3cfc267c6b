// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The inbox and the outbox on both databases. */
@Tag("slow")
@Timeout(600)
final class TablesTest {

    private static final String ODD = "é'); -- \"/%\\";

    @TempDir
    Path directory;

    private Instant now = Instant.parse("2026-03-02T09:00:00.123456789Z");

    private Database open(String product) throws Exception {
        if (product.equals("sqlite")) {
            return new Database("jdbc:sqlite:" + directory.resolve("shop.db"));
        }
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        return new Database(PostgresCluster.shared().newSchema());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void eachEvent_comesInOrder_untilItIsAcknowledged(String product) throws Exception {
        List<Event> events = List.of(
                new Event.Position(ODD, new Place(30.25, -97), now),
                new Event.Post("a", Optional.empty(), "\0\n", now),
                new Event.Post("b", Optional.of("a"), ODD, now),
                new Event.Delivery(ODD, "d", 1, now),
                new Event.Order("o", Map.of(ODD, 1, "tea", 2), now),
                new Event.Charge("o", "c", now),
                new Event.Approval("o", now),
                new Event.Cancellation("o", "fraud", now),
                new Event.Chargeback("o", "c", now),
                new Event.Return("o", "r", Map.of("tea", 1), now));
        try (Database database = open(product)) {
            SqlInbox inbox = new SqlInbox(database, "eu");
            new SqlInbox(database, "us").add("for another node");
            for (Event event : events) {
                inbox.add(event);
            }
            for (Event event : events) {
                assertEquals(event, next(inbox).event());
                next(inbox).acknowledge();
            }
            assertEquals(Optional.empty(), inbox.poll(Duration.ZERO));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void aRowThatIsNoEvent_staysAsADeadLetter_andCanBeCorrected(String product) throws Exception {
        Event order = new Event.Order("o", Map.of("tea", 7), now);
        String good = Json.of(order);
        List<String> bad =
                new ArrayList<>(List.of("", "{", "null", "[".repeat(5_000), good + good, good + " ".repeat(250_000)));
        Stream.of("1.5", "\"1\"", "null", "4294967297", "1,\"tea\":2", "1,\"\\u0000\":1,\"\\u0000\":1")
                .forEach(units -> bad.add(good.replace(":7", ":" + units)));
        Stream.of("id", "order", "lines", "Z").forEach(word -> bad.add(good.replace(word, "x")));
        try (Database database = open(product)) {
            SqlInbox inbox = new SqlInbox(database, "shop");
            for (String json : bad) {
                inbox.add(json);
                Inbox.Message message = next(inbox);
                message.reject(assertThrows(IllegalArgumentException.class, message::event, json)
                        .getMessage());
            }
            assertEquals(Optional.empty(), inbox.poll(Duration.ZERO));
            assertEquals(bad.size(), database.update("update inbox set event = ?, refused = null", good));
            assertEquals(order, next(inbox).event());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void theFirstLetterOfAKeyAndShopStays_andOneSenderGetsIt(String product) throws Exception {
        try (Database database = open(product)) {
            SqlOutbox outbox = new SqlOutbox(database, () -> now);
            Letter parcel = letter(ODD, Letter.Kind.PARCEL);
            Letter cancellation = letter(ODD, Letter.Kind.CANCELLATION);
            assertEquals(parcel, outbox.add(parcel));
            assertEquals(cancellation, outbox.of("b").add(cancellation));
            List<String> sent = new ArrayList<>();
            outbox.send((shop, letter) -> {
                sent.add(shop + letter.kind());
                outbox.send((otherShop, other) -> sent.add(otherShop + other.kind()));
            });
            assertEquals(parcel, outbox.add(cancellation));
            now = now.plusSeconds(3_600);
            outbox.send((shop, letter) -> sent.add("again"));
            assertEquals(List.of("PARCEL", "bCANCELLATION"), sent);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    @Tag("long")
    void aFailingLetter_holdsUpNoOther_andIsTriedAgainAfterAPause(String product) throws Exception {
        List<String> tried = new ArrayList<>();
        SqlOutbox.Mailer mailer = (shop, letter) -> {
            tried.add(letter.key());
            if (letter.kind() == Letter.Kind.REFUND) {
                throw new IOException("the account is closed");
            }
        };
        try (Database database = open(product)) {
            SqlOutbox outbox = new SqlOutbox(database, () -> now);
            outbox.add(letter("refund", Letter.Kind.REFUND));
            for (String key : List.of("a", "b", "c", "d")) {
                outbox.add(letter(key, Letter.Kind.PARCEL));
                outbox.send(mailer);
                now = now.plusSeconds(1);
            }
        }
        assertEquals(List.of("refund", "a", "b", "refund", "c", "d", "refund"), tried);
    }

    @Test
    void aDatabaseThatIsAwayAtTheStart_isNoEmptyQueue_andIsUsedLater() throws Exception {
        try (Database database = new Database("jdbc:sqlite:" + directory.resolve("later/shop.db"))) {
            SqlInbox inbox = new SqlInbox(database, "shop");
            assertThrows(IOException.class, () -> inbox.poll(Duration.ZERO));
            Files.createDirectory(directory.resolve("later"));
            assertEquals(Optional.empty(), inbox.poll(Duration.ZERO));
        }
    }

    @Test
    void aStart_doesNotWaitForTheOpenTransactionOfAProducer() throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        Event first = new Event.Approval("o", now);
        try (Database earlier = new Database(url);
                Database restarted = new Database(url);
                var producer = DriverManager.getConnection(url);
                var insert = producer.createStatement()) {
            new SqlInbox(earlier, "shop").add(first);
            producer.setAutoCommit(false);
            insert.execute("insert into inbox (event) values ('uncommitted')");

            assertEquals(first, next(new SqlInbox(restarted, "shop")).event());
        }
    }

    private static Inbox.Message next(Inbox inbox) throws Exception {
        return inbox.poll(Duration.ZERO).orElseThrow();
    }

    private static Letter letter(String key, Letter.Kind kind) {
        return new Letter(key, kind, ODD, "c", Map.of(ODD, 2), "");
    }
}
