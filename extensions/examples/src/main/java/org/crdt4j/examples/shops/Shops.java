// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.events.Arrival;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Inbox;
import org.crdt4j.examples.service.InboxOutages;
import org.crdt4j.examples.service.SqlInbox;
import org.crdt4j.examples.service.SqlOutbox;
import org.crdt4j.jdbc.SpaceFollower;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;

/**
 * One instance of a service for many shops. Each shop has a {@link Checkout} in a space of its own, and a queue in the inbox.
 * A follower notes when each shop is due, so a {@link #round} loads only the spaces that have work. Thread-safe.
 *
 * <p>A round visits the shops that have events, those that are due, and up to ten that have had no visit for a day. A
 * visit locks the row of its shop, records the waiting events, and calls {@code upkeep}. The key of a letter is unique
 * only within its shop. A deleted shop leaves its letters and later events in their tables, so do not use its name
 * again.
 *
 * <ul>
 *   <li>If an instance is killed, the others record its unconfirmed events and take over its actions.
 *   <li>If an instance hangs during a visit, that shop waits for five minutes. If the shop is deleted before the
 *       instance wakes up, repeat the deletion.
 *   <li>If no instance runs, the events wait in the inbox, and then count as punctual.
 *   <li>If a visit fails, the other shops go on, and the next round tries again.
 *   <li>After a long outage of the database, no order times out for one timeout. An instance that starts later does not
 *       know of the outage, so it can cancel an order whose charge is still on its way. That charge is refunded.
 * </ul>
 */
public final class Shops implements AutoCloseable {

    private static final Logger LOGGER = System.getLogger(Shops.class.getName());
    private static final String PREFIX = "shop/";
    private static final int EVENTS_OF_A_VISIT = 500;
    private static final int WAIT_FOR_COMMIT_SECONDS = 30;

    private final Spaces spaces;
    private final Checkout.Times times;
    private final Duration margin;
    private final InstantSource clock;
    private final Database database;
    private final SqlOutbox outbox;
    private final ShopTables tables;
    private final SpaceFollower follower;
    private final InboxOutages outages;
    private volatile Round lastRound = new Round(Instant.EPOCH, Set.of());

    /** What a round has found. The queues of all other shops were empty, which the table of the shops does not record. */
    private record Round(Instant complete, Set<String> withWork) {

        Instant completeOf(String shop, Instant recorded) {
            return withWork.contains(shop) || recorded.isAfter(complete) ? recorded : complete;
        }
    }

    /**
     * Creates the tables if they are missing, and starts the follower. Give all instances the same times and margin.
     *
     * @param pool connections to PostgreSQL; at least six if the spaces use the same pool
     * @param margin the longest outage of the database, during which no event can reach its queue
     * @param clock the clock of the spaces
     */
    public Shops(Spaces spaces, DataSource pool, Checkout.Times times, Duration margin, InstantSource clock)
            throws SQLException {
        if (margin.isNegative()) {
            throw new IllegalArgumentException("the margin must not be negative: " + margin);
        }
        this.spaces = spaces;
        this.times = times;
        this.margin = margin;
        this.clock = clock;
        outages = new InboxOutages(margin.plus(times.lateness().late()), times.timeout(), clock);
        database = new Database(pool);
        outbox = new SqlOutbox(database, clock);
        outbox.find(""); // the first use creates the inbox too, which each round reads
        tables = new ShopTables(pool);
        follower = SpaceFollower.builder("due", spaces, pool).prefix(PREFIX).start((space, connection) -> {
            String shop = space.name().substring(PREFIX.length());
            ShopTables.setDue(connection, shop, checkout(shop).nextUpkeep());
        });
    }

    /**
     * Creates a shop unless it exists. Do not use the name of a deleted shop again, since the outbox keeps its decisions.
     *
     * @throws IllegalArgumentException if no space can have that name
     */
    public void create(String shop) throws SQLException {
        space(shop); // this checks the name
        tables.add(shop, clock.instant().minus(margin));
    }

    /** Deletes a shop as {@link #delete(String, Consumer)} does, and logs a warning for each open order. */
    public void delete(String shop) throws SQLException {
        delete(shop, line -> LOGGER.log(Level.WARNING, line));
    }

    /**
     * Deletes a shop with its stock and its orders, even paid ones that are not shipped yet. Repeat the call if it fails.
     *
     * @param dropped gets a line of text for each open order, before the orders are deleted
     */
    public void delete(String shop, Consumer<String> dropped) throws SQLException {
        Space space = space(shop);
        tables.remove(shop);
        space.refresh();
        Checkout checkout = checkout(shop);
        Set<String> owed = Set.copyOf(tables.owedOrders(shop)); // an order can be decided and still lack its letter
        Set<String> open = new TreeSet<>(checkout.openOrders());
        open.addAll(owed);
        for (String id : open) {
            String payment = owed.contains(id) || checkout.isCharged(id) ? "paid" : "unpaid";
            String lines = checkout.orders()
                    .get(id)
                    .map(order -> " " + new TreeMap<>(order.value()))
                    .orElse("");
            dropped.accept("the shop " + shop + " drops the " + payment + " order " + id + lines);
        }
        space.delete();
    }

    /** {@return the queue of a shop} Its events stay there while the shop does not exist. */
    public SqlInbox inbox(String shop) {
        return new SqlInbox(database, shop);
    }

    /** {@return the checkout of a shop, for reading} Give events to the {@link #inbox}. */
    public Checkout checkout(String shop) {
        return checkout(shop, clock);
    }

    private Checkout checkout(String shop, InstantSource consumed) {
        return new Checkout(space(shop), times, outbox.of(shop), clock, consumed);
    }

    private Space space(String shop) {
        return spaces.space(PREFIX + shop);
    }

    /**
     * Records the waiting events, and does the upkeep of the shops that are due. Call it about every second at each instance.
     * A shop that fails is logged, and holds up no others.
     *
     * @return how many shops had work
     */
    public int round() throws SQLException, InterruptedException {
        Round before = lastRound;
        List<String> shops = findWork();
        Collections.shuffle(shops); // so that the instances seldom want the same lock
        for (String shop : shops) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            try {
                // A time is committed before the upkeep settles by it, so that no event is booked before it after a
                // crash.
                tables.ifFree(shop, complete -> consume(shop, before.completeOf(shop, complete)));
                tables.ifFree(shop, complete -> upkeep(shop, complete));
            } catch (SQLException | IOException | RuntimeException failure) {
                LOGGER.log(
                        Level.WARNING,
                        "the visit of the shop " + shop + " has failed, and will be tried again",
                        failure);
            }
        }
        return shops.size();
    }

    private List<String> findWork() throws SQLException {
        Instant asked = clock.instant();
        try {
            List<String> shops = tables.withWork(asked.minus(margin));
            outages.answered();
            lastRound = new Round(asked.minus(margin), Set.copyOf(shops));
            return shops;
        } catch (SQLException failure) {
            outages.failed(asked);
            throw failure;
        }
    }

    /* The time advances only when the queue is empty, so the events of a backlog count as if they had been punctual. */
    private Instant consume(String shop, Instant complete) throws IOException, InterruptedException {
        for (int count = 0; count < EVENTS_OF_A_VISIT; count++) {
            Instant asked = clock.instant();
            Optional<Inbox.Message> next = inbox(shop).poll(Duration.ZERO);
            if (next.isEmpty()) {
                return asked.minus(margin);
            }
            if (count == 0) {
                space(shop).refresh();
            }
            accept(shop, complete, next.get());
        }
        return complete;
    }

    private void accept(String shop, Instant complete, Inbox.Message message) throws IOException, InterruptedException {
        Arrival arrival;
        CompletableFuture<Void> stored;
        try {
            Arrival[] answer = new Arrival[1];
            stored = space(shop)
                    .confirm(() -> answer[0] = checkout(shop, () -> complete).accept(message.event()));
            arrival = answer[0];
        } catch (IllegalArgumentException | LimitExceededException invalid) { // it would fail each time
            reject(shop, message, String.valueOf(invalid.getMessage()));
            return;
        }
        if (arrival == Arrival.TOO_LATE || arrival == Arrival.TOO_FAR_AHEAD) {
            reject(shop, message, arrival.name());
        } else {
            await(stored);
            message.acknowledge();
        }
    }

    private static void reject(String shop, Inbox.Message message, String reason) throws IOException {
        LOGGER.log(Level.WARNING, "an event of the shop " + shop + " becomes a dead letter: " + reason);
        message.reject(reason);
    }

    private Instant upkeep(String shop, Instant complete) throws SQLException, IOException, InterruptedException {
        Space space = space(shop);
        space.refresh();
        if (!space.names("", "", 1).isEmpty()) { // an upkeep would create a deleted space again
            Checkout checkout = checkout(shop, () -> complete);
            checkout.upkeep(outages.limit(complete, checkout));
            await(space.confirm(() -> {})); // the next visit may be at another instance
        }
        return complete;
    }

    private static void await(CompletableFuture<Void> stored) throws IOException, InterruptedException {
        try {
            stored.get(WAIT_FOR_COMMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("the database has not confirmed the changes", failure);
        }
    }

    /** Passes the unsent letters of all shops to a mailer. Call it periodically, on another thread than the rounds. */
    public void send(SqlOutbox.Mailer mailer) throws SQLException {
        outbox.send(mailer);
    }

    /** {@return the follower, for monitoring} Its lag delays the shipments. */
    public SpaceFollower follower() {
        return follower;
    }

    /** Stops the follower. End the rounds before this call, and close the spaces after it. */
    @Override
    public void close() {
        follower.close();
    }
}
