// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.crdt4j.jdbc.FollowerTables.Waiting;
import org.crdt4j.spaces.store.QuietFollower.Backlog;
import org.crdt4j.spaces.store.Store;

/**
 * Fills a follower's table of waiting spaces from the feed, and decides when a space that has failed is tried again. Thread-safe.
 *
 * <p>A space waits from the time of its change, which the store knows. But a new follower has not kept the spaces waiting that were changed
 * before it existed. So the spaces of its first page wait from now. A follower collects the whole feed before it handles a space, and a page
 * waits no longer than the spaces before it in the table, which carries that time on to the further pages at any process.
 *
 * <p>After a restore or a failover, the feed reports all spaces again. Those that have not changed since are old, and wait behind the others.
 */
final class FollowerQueue {

    /** How many spaces are read at once. */
    static final int PAGE = 500;

    /* If spaces change faster than they are collected, the handler gets its turn after so many pages. */
    private static final int MAX_PAGES_IN_A_ROW = 1_000;

    /* A follower that never runs out of new changes has to finish the old spaces too. */
    static final int MAX_NEW_IN_A_ROW = 20;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** The database of a follower. A failure is thrown as a {@code StoreException}. */
    interface Steps {
        /** Runs work in a transaction. */
        <R> R write(Session.Work<R> work);

        /** Runs work that has only queries. */
        <R> R read(Session.Work<R> work);
    }

    /** Writes the row of a space that waits since a time of the database. */
    interface Entry {
        void add(Session session, String space, long since) throws SQLException;
    }

    /** How a step has ended. */
    enum Progress {
        DONE,

        /** The step has more to do, or has to be repeated. */
        AGAIN,

        /** Another thread or process has the lock of the follower. */
        BUSY
    }

    /** The spaces with the prefix up to a position of the feed. */
    private record Page(List<String> spaces, long end, boolean isFull) {}

    private final String name;
    private final String prefix;
    private final FollowerTables tables;
    private final Steps steps;
    private final Supplier<Store> store;
    private final long created = System.nanoTime();
    private final AtomicInteger pagesInARow = new AtomicInteger();
    private final AtomicInteger newInARow = new AtomicInteger();

    /** Registers the follower in the database. */
    FollowerQueue(String name, String prefix, FollowerTables tables, Steps steps, Supplier<Store> store) {
        this.name = name;
        this.prefix = prefix;
        this.tables = tables;
        this.steps = steps;
        this.store = store;
        String stored = steps.read(tables::findPrefix) // on SQLite, a write would wait for a running handler
                .orElseGet(() -> steps.write(session -> tables.register(session, prefix)));
        if (!stored.equals(prefix)) {
            throw new IllegalStateException("the follower '" + name + "' has followed the prefix '" + stored
                    + "', so it would miss earlier changes under '" + prefix + "': give it a new name");
        }
    }

    SpaceFollower.Lag lag() {
        record Stored(long position, SpaceFollower.Lag lag) {}
        Stored stored = steps.read(session -> {
            while (true) { // a page that is collected meanwhile would count twice
                long position = tables.position(session);
                SpaceFollower.Lag lag = tables.lag(session);
                if (tables.position(session) == position) {
                    return new Stored(position, lag);
                }
            }
        });
        Backlog rest = store.get().backlog(prefix, stored.position, Long.MAX_VALUE);
        Duration delay = stored.lag.delay();
        if (stored.lag.waiting() == 0) {
            delay = stored.position == 0
                    ? shorter(rest.delay(), Duration.ofNanos(System.nanoTime() - created))
                    : rest.delay();
        }
        long fewer = Math.min(stored.lag.waiting(), rest.waiting());
        long inBoth = fewer == 0 ? 0 : Math.min(fewer, changedAgain(stored.position)); // both may have grown since
        return new SpaceFollower.Lag(stored.lag.waiting() + rest.waiting() - inBoth, stored.lag.failing(), delay);
    }

    /* Counts the spaces of the table that are also in the feed after a position. The two may be in different databases. */
    private long changedAgain(long position) {
        ToLongFunction<List<String>> inBacklog = backlogCounter(position);
        long count = 0;
        List<Waiting> page = steps.read(session -> tables.waitingAfter(session, "", PAGE));
        while (!page.isEmpty()) {
            count += inBacklog.applyAsLong(page.stream().map(Waiting::space).toList());
            String last = page.get(page.size() - 1).key();
            page = page.size() < PAGE ? List.of() : steps.read(session -> tables.waitingAfter(session, last, PAGE));
        }
        return count;
    }

    /* Reading the feed of a JdbcStore is a write, which on SQLite would wait for a handler that is stuck. */
    private ToLongFunction<List<String>> backlogCounter(long position) {
        Store source = store.get();
        if (source instanceof JdbcStore jdbc) {
            return spaces -> jdbc.countInBacklog(spaces, position);
        }
        Set<String> changed = new HashSet<>();
        Page page = new Page(List.of(), position, true);
        while (page.isFull) {
            page = pageAfter(page.end);
            changed.addAll(page.spaces);
        }
        return spaces -> spaces.stream().filter(changed::contains).count();
    }

    /** Copies a page of the feed into the table. The store is asked outside the transaction, because it may need the same connection. */
    Progress collect(Entry entry) {
        long from = steps.read(tables::position);
        Page page = pageAfter(from);
        if (page.end == from) {
            return Progress.DONE;
        }
        Duration waited = page.spaces.isEmpty() ? Duration.ZERO : waitOf(from, page);
        Map<String, Long> old = page.spaces.isEmpty() ? Map.of() : store.get().reportedAgain(from, page.end);
        Progress progress = steps.write(session -> {
            if (!tables.lock(session)) {
                return Progress.BUSY;
            } else if (tables.advance(session, from, page.end)) {
                long since = tables.timeBefore(session, waited);
                for (String space : page.spaces) {
                    Long position = old.get(space);
                    if (position == null) {
                        entry.add(session, space, since);
                    } else {
                        tables.reportedAgain(session, space, since, position);
                    }
                }
            }
            return page.isFull || tables.position(session) < page.end ? Progress.AGAIN : Progress.DONE;
        });
        if (progress != Progress.AGAIN) {
            pagesInARow.set(0);
        }
        return progress;
    }

    /** Returns some spaces whose turn it is. */
    List<Waiting> next(int limit) {
        return steps.read(session -> {
            boolean isTurnOfOld = newInARow.get() >= MAX_NEW_IN_A_ROW;
            List<Waiting> changed = isTurnOfOld ? List.of() : tables.due(session, limit);
            if (!changed.isEmpty()) {
                newInARow.incrementAndGet();
                return changed;
            }
            newInARow.set(0);
            List<Waiting> old = tables.old(session, limit);
            return old.isEmpty() && isTurnOfOld ? tables.due(session, limit) : old;
        });
    }

    /** Returns whether so many pages have followed each other that the waiting spaces have to come first for once. */
    boolean isFlooded() {
        return pagesInARow.incrementAndGet() % MAX_PAGES_IN_A_ROW == 0;
    }

    /* A follower stays new until it has a space in its table. */
    private Page pageAfter(long from) {
        long end = from;
        while (true) {
            List<Store.Changed> feed = store.get().feed(end, PAGE);
            end = feed.isEmpty() ? end : feed.get(feed.size() - 1).position();
            List<String> spaces = feed.stream()
                    .map(Store.Changed::space)
                    .filter(space -> space.startsWith(prefix))
                    .toList();
            if (from != 0 || !spaces.isEmpty() || feed.size() < PAGE) {
                return new Page(spaces, end, feed.size() == PAGE);
            }
        }
    }

    /* The feed is not quite in the order of time, so the first page of a backlog stands for all of it. */
    private Duration waitOf(long from, Page page) {
        Optional<Duration> longest = from == 0
                ? Optional.of(Duration.ofNanos(System.nanoTime() - created))
                : steps.read(tables::waitOfFirst);
        long upTo = longest.isPresent() ? page.end : Long.MAX_VALUE;
        Duration inFeed = store.get().backlog(prefix, from, upTo).delay();
        return shorter(inFeed, longest.orElse(inFeed));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Logs a failure of the handler, and sets the time of the next attempt.
     *
     * @param isOurs runs first in the same transaction, and returns false if the row belongs to another attempt by now
     */
    void retryLater(Waiting waiting, Throwable failure, Session.Work<Boolean> isOurs) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(waiting.failures(), Short.SIZE));
        Duration pause = shorter(doubled, LONGEST_PAUSE);
        Listeners.LOG.log(
                waiting.failures() == 0 ? Level.WARNING : Level.DEBUG,
                "The follower '" + name + "' has failed for the space '" + waiting.space()
                        + "', and will try it again.",
                failure);
        steps.write(session -> {
            if (isOurs.on(session)) {
                tables.failed(session, waiting, pause, failure.toString());
            }
            return true;
        });
    }
}
