// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.crdt4j.jdbc.FollowerTables.Waiting;

/** Fills a follower's table of waiting spaces from the feed, and decides when a space that has failed is tried again. Thread-safe. */
final class FollowerQueue {

    /** How many spaces are read at once. */
    static final int PAGE = 500;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** The database of a follower. A failure is thrown as a {@code StoreException}. */
    interface Steps {
        /** Runs work in a transaction. */
        <R> R write(Session.Work<R> work);

        /** Runs work that has only queries. */
        default <R> R read(Session.Work<R> work) {
            return write(work);
        }
    }

    /** Writes the row of a space that has changed. */
    interface Entry {
        void add(Session session, String space) throws SQLException;
    }

    /** A space in the feed. */
    record Change(long position, String space) {}

    private final String name;
    private final String prefix;
    private final FollowerTables tables;
    private final Steps steps;
    private final LongFunction<List<Change>> feed;

    /**
     * Registers the follower in the database.
     *
     * @param feed returns the page of the feed that follows a position
     */
    FollowerQueue(String name, String prefix, FollowerTables tables, Steps steps, LongFunction<List<Change>> feed) {
        this.name = name;
        this.prefix = prefix;
        this.tables = tables;
        this.steps = steps;
        this.feed = feed;
        String stored = steps.write(session -> tables.register(session, prefix));
        if (!stored.equals(prefix)) {
            throw new IllegalStateException("the follower '" + name + "' has followed the prefix '" + stored
                    + "', so it would miss earlier changes under '" + prefix + "': give it a new name");
        }
    }

    SpaceFollower.Lag lag() {
        long uncollected = namesIn(feed.apply(steps.read(tables::position))).size();
        SpaceFollower.Lag lag = steps.read(tables::lag);
        return new SpaceFollower.Lag(lag.waiting() + uncollected, lag.failing(), lag.delay());
    }

    /**
     * Copies a page of the feed into the table, and returns whether the feed may have more. The feed is read outside the transaction, because
     * reading it writes to the store.
     */
    boolean collect(boolean waitsForLock, Entry entry) {
        long from = steps.read(tables::position);
        List<Change> page = feed.apply(from);
        if (page.isEmpty()) {
            return false;
        }
        long to = page.get(page.size() - 1).position();
        return steps.write(session -> {
            boolean isLocked = tables.lock(session, waitsForLock);
            if (isLocked && tables.advance(session, from, to)) {
                for (String space : namesIn(page)) {
                    entry.add(session, space);
                }
            }
            return isLocked && (page.size() == PAGE || tables.position(session) < to);
        });
    }

    private List<String> namesIn(List<Change> page) {
        return page.stream()
                .map(Change::space)
                .filter(space -> space.startsWith(prefix))
                .toList();
    }

    /**
     * Logs a failure of the handler, and sets the time of the next attempt.
     *
     * @param isOurs runs first in the same transaction, and returns false if the row belongs to another attempt by now
     */
    void retryLater(Waiting waiting, Throwable failure, Session.Work<Boolean> isOurs) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(waiting.failures(), Short.SIZE));
        Duration pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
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
