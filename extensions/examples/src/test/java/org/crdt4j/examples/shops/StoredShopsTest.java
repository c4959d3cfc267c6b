// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.crdt4j.examples.service.Event;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.released.ReleasedVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The many shops go on with the tables that a release has left. {@link #main} wrote them with the examples of that release, and the file is
 * the output of {@code pg_dump --inserts} without the schema. Never change it.
 */
@Tag("slow")
final class StoredShopsTest {
    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");
    private static final Instant STOP = START.plus(Duration.ofHours(2));

    private volatile Instant now = START;

    /** Takes the URL of an empty database. */
    public static void main(String[] arguments) throws Exception {
        new StoredShopsTest().write(arguments[0]);
    }

    /** Leaves a shop whose order is shipped, a shop that only the table {@code due} wakes, and a shop with waiting events. */
    private void write(String url) throws Exception {
        try (Instance instance = Instance.open(url, () -> now)) {
            Shops shops = instance.shops();
            createWithASale(shops, "shipped", 1);
            work(shops);
            now = STOP;
            createWithASale(shops, "due", 2);
            work(shops);
            assertEquals(Set.of("due", "shipped"), new Mailbox(url).all().keySet());
            createWithASale(shops, "waiting", 4);
        }
    }

    @ParameterizedTest
    @EnumSource(from = "V1_0_0")
    void openOrdersAreShipped_andNoLetterIsSentTwice(ReleasedVersion release) throws Exception {
        assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        String url = PostgresCluster.shared().newSchema();
        try (InputStream dump = new GZIPInputStream(getClass().getResourceAsStream(release + "-tables.sql.gz"))) {
            PostgresCluster.execute(url, new String(dump.readAllBytes(), StandardCharsets.UTF_8));
        }
        now = STOP.plus(Duration.ofMinutes(5));
        try (Instance instance = Instance.open(url, () -> now)) {
            Shops shops = instance.shops();
            work(shops);
            now = STOP.plus(Duration.ofHours(2));
            work(shops);

            assertEquals(
                    Map.of(
                            "due",
                            List.of("order PARCEL {tea=2}"),
                            "waiting",
                            List.of("order PARCEL {tea=4}", "order RECEIPT {}")),
                    new Mailbox(url).all());
            assertEquals(9, shops.checkout("shipped").available("tea"));
            assertEquals(8, shops.checkout("due").available("tea"));
            assertEquals(6, shops.checkout("waiting").available("tea"));
        }
    }

    private void createWithASale(Shops shops, String shop, int units) throws SQLException {
        shops.create(shop);
        shops.inbox(shop).add(new Event.Delivery("tea", "first", 10, now));
        shops.inbox(shop).add(new Event.Order("order", Map.of("tea", units), now));
        shops.inbox(shop).add(new Event.Approval("order", now));
        shops.inbox(shop).add(new Event.Charge("order", "charge", now));
    }

    /** Runs rounds until no shop has work. */
    private void work(Shops shops) throws Exception {
        for (int round = 0; round < 20; round++) {
            assertEquals(0, shops.follower().catchUp().failing());
            if (shops.round() == 0) {
                return;
            }
            now = now.plusSeconds(31);
        }
        throw new AssertionError("some shops stay due");
    }
}
