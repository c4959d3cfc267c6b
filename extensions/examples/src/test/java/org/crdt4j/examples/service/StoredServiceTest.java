// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.crdt4j.house.Scale;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The service goes on with the tables and the directory that a release has left. {@link #main} wrote them with the examples of that
 * release. For PostgreSQL, {@code tables.sql} is the output of {@code pg_dump --inserts} without the schema. Never change the files.
 */
@Tag("slow")
final class StoredServiceTest {
    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");
    private static final Instant STOP = START.plus(Duration.ofHours(1));

    private volatile Instant now = START;

    /** Takes the directory of the replica and the URL of an empty database. */
    public static void main(String[] arguments) throws SQLException {
        try (Database database = new Database(arguments[1])) {
            new StoredServiceTest().write(Path.of(arguments[0]), database);
        }
    }

    /** Leaves sent and unsent letters, a dead letter, waiting events, and orders in each state. */
    private void write(Path directory, Database database) throws SQLException {
        SqlInbox inbox = new SqlInbox(database, "shop");
        try (Service service = start(directory, database)) {
            inbox.add("no JSON");
            inbox.add(new Event.Delivery("tea", "first", 100, now));
            inbox.add(new Event.Post("news", Optional.empty(), "Tea is back", now));
            order(inbox, "shipped", 2);
            inbox.add(new Event.Charge("shipped", "first", now));
            awaitLetters(database, 1);
            now = STOP;
            awaitLetters(database, 2);
            assertEquals(List.of("PARCEL shipped", "RECEIPT shipped"), send(database));

            inbox.add(new Event.Position("bus", new Place(30.25, -97), now));
            order(inbox, "paid", 4);
            order(inbox, "paying", 8);
            order(inbox, "unpaid", 16);
            inbox.add(new Event.Charge("paid", "second", now));
            awaitLetters(database, 3);
            assertEquals(70, service.shop().checkout().available("tea"));
        }
        inbox.add(new Event.Charge("shipped", "first", START));
        inbox.add(new Event.Charge("paying", "third", now));
        inbox.add(new Event.Return("shipped", "damaged", Map.of("tea", 1), now));
    }

    /* Short of a full build, the older releases take turns with the two databases. */
    static Stream<String> recordings() {
        List<ReleasedVersion> releases = ReleasedVersion.since(ReleasedVersion.V0_10_0);
        List<String> databases = List.of("sqlite", "postgresql");
        return releases.stream()
                .flatMap(release -> databases.stream()
                        .filter(database -> Scale.isFull()
                                || release.equals(releases.getLast())
                                || databases.indexOf(database) == releases.indexOf(release) % 2)
                        .map(database -> release + "-" + database));
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void openOrdersAreFinished_andNoLetterIsSentTwice(String recording, @TempDir Path directory) throws Exception {
        now = STOP.plusSeconds(1);
        try (Database database = unpack(recording, directory)) {
            try (Service service = start(directory.resolve("data"), database)) {
                Shop shop = service.shop();
                assertEquals(1, shop.feed().newest(5).size());
                assertEquals(1, shop.rides().snapshot().size());
                awaitLetters(database, 6);
                // A copied directory has a new identity, which takes over the actions only while the clock advances.
                AtomicInteger seconds = new AtomicInteger();
                Await.until("all orders are decided", () -> {
                    now = STOP.plus(Duration.ofHours(2)).plusSeconds(seconds.incrementAndGet());
                    return count(database, "outbox") >= 9;
                });
                Await.until(
                        "the unpaid and returned units are free",
                        () -> shop.checkout().available("tea") == 87);
            }
            assertEquals(
                    List.of(
                            "CANCELLATION unpaid",
                            "PARCEL paid",
                            "PARCEL paying",
                            "RECEIPT paid",
                            "RECEIPT paying",
                            "REFUND shipped",
                            "RETURN shipped"),
                    send(database));
            assertEquals(1, count(database, "inbox"));
            assertEquals(1, count(database, "inbox where event = 'no JSON' and refused is not null"));
        }
    }

    private Service start(Path directory, Database database) {
        Settings.Times times = new Settings.Times(Checkout.Times.USUAL, Duration.ofMinutes(5), Duration.ofMillis(50));
        Settings settings =
                new Settings("main", List.of("main"), directory, Settings.Network.local(0, List.of()), 0, times);
        return new Service(settings, new SqlInbox(database, "shop"), new SqlOutbox(database, () -> now), () -> now);
    }

    private void order(SqlInbox inbox, String id, int units) throws SQLException {
        inbox.add(new Event.Order(id, Map.of("tea", units), now));
        inbox.add(new Event.Approval(id, now));
    }

    private List<String> send(Database database) throws SQLException {
        List<String> sent = new ArrayList<>();
        new SqlOutbox(database, () -> now).send((shop, letter) -> sent.add(letter.kind() + " " + letter.order()));
        return sent.stream().sorted().toList();
    }

    private static void awaitLetters(Database database, int letters) {
        Await.until("the inbox is consumed", () -> count(database, "inbox where refused is null") == 0);
        Await.until("the outbox has " + letters + " letters", () -> count(database, "outbox") >= letters);
    }

    private static int count(Database database, String rows) throws SQLException {
        return database.first("select count(*) from " + rows, row -> row.getInt(1))
                .orElseThrow();
    }

    private static Database unpack(String recording, Path directory) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(StoredServiceTest.class.getResourceAsStream(recording + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
        if (recording.endsWith("sqlite")) {
            return new Database("jdbc:sqlite:" + directory.resolve("shop.db"));
        }
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        PostgresCluster.execute(url, Files.readString(directory.resolve("tables.sql")));
        return new Database(url);
    }
}
