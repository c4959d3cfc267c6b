// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recorded positions, posts and orders reach two replicas shuffled and repeated, and give the results of a central computation. */
@Tag("long")
final class RecordedEventsTest {

    private static final Duration YEARS = Duration.ofDays(1_000);

    private final long seed = Long.getLong("crdt4j.seed", 1);
    private final Random random = new Random(seed);
    private Instant now = Instant.EPOCH;
    private final List<Replica> replicas = List.of(open("one"), open("two"));
    private final List<Delivery> queue = new ArrayList<>();

    private record Delivery(Instant due, Function<Replica, Arrival> consumer) {}

    private record OrderLine(String id, String article, int change, Instant time) {}

    private Replica open(String name) {
        return Replica.builder(name).time((InstantSource) () -> now).open();
    }

    @AfterEach
    void close() {
        System.out.println("-Dcrdt4j.seed=" + seed);
        replicas.forEach(Replica::close);
    }

    @Test
    void positions_giveTheNewestOfEachVehicle() throws IOException {
        Lateness lateness = Lateness.of(YEARS);
        Function<Replica, LatestValues<String>> positions =
                replica -> LatestValues.of(replica, "positions", lateness, YEARS.multipliedBy(2));
        for (String[] row : read("ride/ride_capmetro", "vehicle", "epoch_s", "lat", "lon")) {
            Instant time = timeOf(row[1]);
            send(time, lateness, replica -> positions.apply(replica).put(row[0], place(row), time));
        }
        deliver(replica -> positions.apply(replica).upkeep());

        Map<String, String> expected = new TreeMap<>();
        for (String[] row : read("ride/ride_sample_last", "vehicle", "last_epoch_s", "lat", "lon")) {
            expected.put(row[0], timeOf(row[1]) + " " + place(row));
        }
        for (Replica replica : replicas) {
            Map<String, String> shown = new TreeMap<>();
            positions
                    .apply(replica)
                    .snapshot()
                    .forEach((vehicle, last) -> shown.put(vehicle, last.time() + " " + last.value()));
            assertIterableEquals(expected.entrySet(), shown.entrySet());
        }
    }

    private static String place(String[] row) {
        return row[2] + " " + row[3];
    }

    @Test
    void posts_areShownOnceAndByTime() throws IOException {
        Lateness lateness = Lateness.of(YEARS);
        Function<Replica, Feed<String>> feeds = replica -> Feed.of(replica, "feed", lateness, YEARS.multipliedBy(3));
        for (String[] row : read("feed/feed_usenet", "post", "epoch_s", "author", "refs")) {
            Instant time = timeOf(row[1]);
            String parent = row[3].substring(row[3].lastIndexOf('|') + 1);
            send(
                    time,
                    lateness,
                    replica -> parent.isEmpty()
                            ? feeds.apply(replica).post(row[0], row[2], time)
                            : feeds.apply(replica).reply(row[0], parent, row[2], time));
        }
        deliver(replica -> feeds.apply(replica).upkeep());

        List<String> expected = new ArrayList<>();
        for (String[] row : read("feed/feed_posts", "post", "epoch_s", "author")) {
            expected.add(row[0] + " " + timeOf(row[1]) + " " + row[2]);
        }
        Collections.reverse(expected);
        for (Replica replica : replicas) {
            List<String> shown = new ArrayList<>();
            List<Feed.Post<String>> page = feeds.apply(replica).newest(50);
            while (!page.isEmpty()) {
                page.forEach(post -> shown.add(post.id() + " " + post.time() + " " + post.value()));
                page = feeds.apply(replica).before(page.get(page.size() - 1).cursor(), 50);
            }
            assertIterableEquals(expected, shown);
        }
    }

    /* The stock is settled and folded while the orders still come. */
    @Test
    void orders_giveTheStocksAndTheOversoldOrders() throws IOException {
        Lateness lateness = Lateness.of(Duration.ofDays(7));
        Function<Replica, Stock> stocks = replica -> Stock.of(replica, "stock", lateness, Duration.ofDays(1));
        Map<String, Long> available = new TreeMap<>();
        Set<String> oversold = new TreeSet<>();
        for (OrderLine line : linesByTime()) {
            send(
                    line.time,
                    lateness,
                    replica -> line.change > 0
                            ? stocks.apply(replica).deliver(line.article, line.id, line.change, line.time)
                            : stocks.apply(replica)
                                    .order(line.article, line.id, -line.change, line.time)
                                    .arrival());
            long left = available.computeIfAbsent(line.article, article -> 0L) + line.change;
            if (left < 0) {
                oversold.add(line.id);
            } else {
                available.put(line.article, left);
            }
        }
        List<String> apologies = new ArrayList<>();
        deliver(replica -> stocks.apply(replica).upkeep(now, (key, order) -> apologies.add(order.id())));

        Collections.sort(apologies);
        assertFalse(oversold.isEmpty());
        assertIterableEquals(oversold, apologies);
        for (Replica replica : replicas) {
            available.forEach((article, units) ->
                    assertEquals(units, stocks.apply(replica).available(article), article));
        }
    }

    /* A recorded cancellation does not name its order, so it is a delivery here. */
    private static List<OrderLine> linesByTime() throws IOException {
        List<OrderLine> lines = new ArrayList<>();
        for (String[] row : read("warehouse/warehouse_sample_oversell", "sku", "opening_stock")) {
            lines.add(
                    new OrderLine("opening", row[0], Integer.parseInt(row[1]), Instant.parse("2010-12-01T00:00:00Z")));
        }
        for (String[] row : read("warehouse/warehouse_online_retail", "seq", "sku", "stock_delta", "ts")) {
            lines.add(new OrderLine(row[0], row[1], Integer.parseInt(row[2]), Instant.parse(row[3] + "Z")));
        }
        lines.removeIf(line -> line.change == 0);
        lines.sort(Comparator.comparing(OrderLine::time)
                .thenComparing(line -> line.change < 0)
                .thenComparing(OrderLine::id));
        return lines;
    }

    /** Queues an event with any delay that the lateness allows. One in ten comes again. */
    private void send(Instant time, Lateness lateness, Function<Replica, Arrival> consumer) {
        do {
            queue.add(new Delivery(
                    time.plusSeconds(random.nextLong(lateness.late().toSeconds())), consumer));
        } while (random.nextInt(10) == 0);
    }

    /** Hands each event to one of the replicas, and lets a quiet month pass. */
    private void deliver(Consumer<Replica> upkeep) {
        queue.sort(Comparator.comparing(Delivery::due));
        for (int index = 0; index < queue.size(); index++) {
            now = queue.get(index).due;
            Arrival answer = queue.get(index).consumer.apply(replicas.get(random.nextInt(2)));
            assertTrue(answer == Arrival.NEW || answer == Arrival.REPEATED, answer::toString);
            if (index % 10_000 == 0) {
                exchangeAndRun(upkeep);
            }
        }
        now = now.plus(Duration.ofDays(30));
        exchangeAndRun(upkeep);
    }

    private void exchangeAndRun(Consumer<Replica> upkeep) {
        for (int index = 0; index < 2; index++) {
            Replica replica = replicas.get(index);
            replicas.get(1 - index).deltasSince(replica.version()).forEach(replica::receive);
            upkeep.accept(replica);
        }
    }

    private static Instant timeOf(String epochSeconds) {
        return Instant.ofEpochSecond(Long.parseLong(epochSeconds));
    }

    /** Returns some columns of a bundled file. No field up to the last of them is quoted. */
    private static List<String[]> read(String file, String... columns) throws IOException {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Main.class.getResourceAsStream(file + ".csv.gz")), StandardCharsets.UTF_8))) {
            List<String> header = List.of(in.readLine().split(",", -1));
            return in.lines()
                    .map(line -> line.split(",", -1))
                    .map(fields -> Stream.of(columns)
                            .map(column -> fields[header.indexOf(column)])
                            .toArray(String[]::new))
                    .toList();
        }
    }
}
