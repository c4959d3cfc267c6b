// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.checkout;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Event;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** One node of the checkout with a storage, on a simulated clock. Each order has one line, and is paid, approved and shipped. */
final class SimulatedShop implements AutoCloseable {
    static final Duration KEEP = Duration.ofDays(30);

    private static final Checkout.Times USUAL = Checkout.Times.USUAL;
    private static final Checkout.Times TIMES =
            new Checkout.Times(USUAL.lateness(), USUAL.timeout(), USUAL.absence(), KEEP);
    private static final Instant OPENING = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration BETWEEN_UPKEEPS = Duration.ofHours(1);
    private static final int UNITS = 1_000_000;
    private static final int FIRST_NUMBER = 10_000_000;

    /** What a shop sells, and for how long. */
    record Sales(int ordersADay, int days, int articles) {

        int orders() {
            return ordersADay * days;
        }

        Instant timeOf(int order) {
            return OPENING.plusMillis(Duration.ofDays(order).toMillis() / ordersADay);
        }

        /** Returns a time at which the last order can be shipped. */
        Instant end() {
            return timeOf(orders()).plus(BETWEEN_UPKEEPS);
        }
    }

    private final Path directory;
    private final Sales sales;
    private final RecentLetters outbox;
    private final Replica replica;
    private final Checkout checkout;
    private volatile Instant now;
    private long largestDirectory;

    private SimulatedShop(Path directory, Sales sales, Instant start) throws IOException {
        this.directory = directory;
        this.sales = sales;
        now = start;
        InstantSource clock = () -> now;
        outbox = new RecentLetters(sales.ordersADay() / 2);
        replica = Replica.builder("shop")
                .time(clock)
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open();
        checkout = new Checkout(replica, TIMES, outbox, clock);
    }

    /** Opens a new shop in an empty directory. */
    static SimulatedShop open(Path directory, Sales sales) throws IOException {
        return new SimulatedShop(directory, sales, OPENING);
    }

    /** Opens the directory of a shop that has made these sales. */
    static SimulatedShop reopen(Path directory, Sales sales) throws IOException {
        return new SimulatedShop(directory, sales, sales.end());
    }

    /** Makes all sales, and checks that each order has its parcel. */
    void sell() throws IOException, SQLException {
        for (int article = 0; article < sales.articles(); article++) {
            checkout.accept(new Event.Delivery("sku-" + article, "opening", UNITS, now));
        }
        SplittableRandom random = new SplittableRandom(1);
        Instant nextUpkeep = now;
        for (int order = 1; order <= sales.orders(); order++) {
            now = sales.timeOf(order);
            int number = FIRST_NUMBER + order;
            // Each event has its own strings, as it has when it comes from a queue.
            checkout.accept(
                    new Event.Order("order-" + number, Map.of("sku-" + random.nextInt(sales.articles()), 1), now));
            checkout.accept(new Event.Charge("order-" + number, "charge-" + number, now));
            checkout.accept(new Event.Approval("order-" + number, now));
            // Shops of all sizes end with the journal of one day, so that their restarts can be compared.
            if (order == sales.orders() - sales.ordersADay()) {
                replica.checkpoint();
            }
            if (!now.isBefore(nextUpkeep)) {
                upkeep();
                largestDirectory = Math.max(largestDirectory, bytesOfFiles(""));
                nextUpkeep = now.plus(BETWEEN_UPKEEPS);
            }
        }
        now = sales.end();
        upkeep();
        checkEqualsOrders(outbox.parcels(), "parcels");
    }

    void upkeep() throws SQLException {
        checkout.upkeep(now);
    }

    /** Checks that the stock lacks one unit for each order. */
    void checkBooks() {
        checkEqualsOrders(
                IntStream.range(0, sales.articles())
                        .mapToLong(article -> UNITS - checkout.available("sku-" + article))
                        .sum(),
                "sold units");
    }

    private void checkEqualsOrders(long count, String what) {
        if (count != sales.orders()) {
            throw new IllegalStateException("there are " + count + " " + what + " for " + sales.orders() + " orders");
        }
    }

    /** Returns the most bytes that the directory had after an upkeep. */
    long largestDirectory() {
        return largestDirectory;
    }

    /** Returns the bytes of the latest snapshot. */
    long snapshotBytes() throws IOException {
        return bytesOfFiles("snapshot");
    }

    /* File.length is 0 for a file that the storage has deleted meanwhile. */
    private long bytesOfFiles(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toFile)
                    .filter(file -> file.getName().startsWith(prefix))
                    .mapToLong(File::length)
                    .sum();
        }
    }

    @Override
    public void close() {
        replica.close();
    }
}
