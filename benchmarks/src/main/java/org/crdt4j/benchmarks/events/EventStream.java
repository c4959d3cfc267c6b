// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.events;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Punctual events, one in each millisecond of virtual time. The upkeep between two batches keeps the number of live entries constant. */
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // JMH calls the setup first
public abstract class EventStream {

    static final int BATCH = 100;

    private static final Lateness PUNCTUAL = new Lateness(Duration.ZERO, Duration.ZERO);
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    /** The number of live entries. */
    @Param({"1000", "100000"})
    public int size;

    private long count;
    Replica replica;

    /** Takes the handle, which keeps its entries for a time. */
    abstract void open(Duration keep);

    abstract Object record(long number, Instant time);

    /** Runs before each batch, and is not measured. */
    abstract void upkeep();

    final Instant now() {
        return Instant.ofEpochMilli(START + count);
    }

    /** Records the next event, and returns its answer. */
    final Object next() {
        count++;
        return record(count, now());
    }

    int eventsOfAnEntry() {
        return 1;
    }

    /** Creates the live entries. */
    @Setup
    public void fill() {
        replica = Replica.builder("events").time((InstantSource) this::now).open();
        int events = size * eventsOfAnEntry();
        open(Duration.ofMillis(events));
        while (count < events) {
            next();
            if (count % BATCH == 0) {
                upkeep();
            }
        }
    }

    /** Drops as many entries as the last batch has added. */
    @Setup(Level.Invocation)
    public void trim() {
        upkeep();
    }

    /** Closes the replica. */
    @TearDown
    public void close() {
        replica.close();
    }

    /** The keys and values of {@link Positions} in a map of the replica. */
    public static class Puts extends EventStream {
        private ReplicatedMap<String, Long> map;

        @Override
        void open(Duration keep) {
            map = replica.map("positions");
        }

        @Override
        Object record(long number, Instant time) {
            map.put("driver-" + number % size, number);
            return map;
        }

        @Override
        void upkeep() {}
    }

    /** Drivers who report in turn. */
    public static class Positions extends EventStream {
        private LatestValues<Long> positions;

        @Override
        void open(Duration keep) {
            positions = LatestValues.of(replica, "positions", PUNCTUAL, keep);
        }

        @Override
        Object record(long number, Instant time) {
            return positions.put("driver-" + number % size, number, time);
        }

        @Override
        void upkeep() {
            positions.upkeep();
        }
    }

    /** Payments that are opened and then confirmed. */
    public static class Payments extends EventStream {
        private static final Set<String> SERVICES = Set.of("bank");

        private Cases<Long> payments;

        @Override
        int eventsOfAnEntry() {
            return 2;
        }

        @Override
        void open(Duration keep) {
            payments = Cases.of(replica, "payments", PUNCTUAL, keep);
        }

        @Override
        Object record(long number, Instant time) {
            String id = "payment-" + (number + 1) / 2;
            return number % 2 == 1 ? payments.open(id, number, SERVICES, time) : payments.confirm(id, "bank", time);
        }

        @Override
        void upkeep() {
            payments.upkeep((key, payment) -> {});
        }
    }

    /** Posts of one feed. */
    public static class Posts extends EventStream {
        private Feed<Long> feed;

        @Override
        void open(Duration keep) {
            feed = Feed.of(replica, "feed", PUNCTUAL, keep);
        }

        @Override
        Object record(long number, Instant time) {
            return feed.post("post-" + number, number, time);
        }

        @Override
        void upkeep() {
            feed.upkeep();
        }

        List<Feed.Post<Long>> page() {
            return feed.newest(20);
        }
    }

    /** Deliveries of one article. */
    public static class Deliveries extends EventStream {
        Stock stock;

        @Override
        void open(Duration keep) {
            stock = Stock.of(replica, "stock", PUNCTUAL, keep);
            stock.deliver("tea", "opening", Integer.MAX_VALUE, now());
        }

        @Override
        Object record(long number, Instant time) {
            return stock.deliver("tea", "delivery-" + number, 1, time);
        }

        @Override
        void upkeep() {
            stock.upkeep(now(), (key, order) -> {});
        }
    }

    /** Orders of one article, so that each answer depends on all live entries. */
    public static class Orders extends Deliveries {
        @Override
        Object record(long number, Instant time) {
            return stock.order("tea", "order-" + number, 1, time);
        }
    }
}
