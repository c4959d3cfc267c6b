// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.crdt4j.jdbc.FollowerTables.Waiting;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.StoreException;

/**
 * The steps of a follower. One step copies a page of the feed into the table of waiting spaces; the other handles one waiting space. Each
 * is a transaction that holds the lock of the follower, so any process may take the next step, and one that is killed leaves nothing behind.
 * Thread-safe.
 */
final class Following {

    private static final int PAGE = 500;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final String name;
    private final String prefix;
    private final Duration timeout;
    private final Spaces spaces;
    private final SpaceFollower.Transactions transactions;
    private final SpaceFollower.Handler handler;
    private final FollowerTables tables;

    /** Registers the follower in the database. */
    Following(
            String name,
            String prefix,
            Duration timeout,
            Spaces spaces,
            SpaceFollower.Transactions transactions,
            SpaceFollower.Handler handler) {
        this.name = name;
        this.prefix = prefix;
        this.timeout = timeout;
        this.spaces = spaces;
        this.transactions = transactions;
        this.handler = handler;
        tables = new FollowerTables(name, inTransaction(session -> Database.of(session.connection())));
        step(session -> {
            tables.create(session);
            return true;
        });
        String stored = step(session -> tables.register(session, prefix));
        if (!stored.equals(prefix)) {
            throw new IllegalStateException("the follower '" + name + "' has followed the prefix '" + stored
                    + "', so it would miss earlier changes under '" + prefix + "': give it a new name");
        }
    }

    /** Takes a few steps, and returns false if there is nothing to do or another process is working. */
    boolean work(BooleanSupplier goesOn) {
        boolean hasWorked = collect(false);
        for (int count = 0; count < PAGE && goesOn.getAsBoolean(); count++) {
            Optional<Waiting> next = step(tables::next);
            if (next.isEmpty() || !handle(next.orElseThrow(), false)) {
                break;
            }
            hasWorked = true;
        }
        return hasWorked;
    }

    /** Tries once each space that has changed so far, also one whose next attempt is not due. */
    void catchUp() {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = collect(true);
        }
        List<Waiting> page = step(session -> tables.waitingAfter(session, "", PAGE));
        while (!page.isEmpty()) {
            page.forEach(waiting -> handle(waiting, true));
            String last = page.get(page.size() - 1).space();
            page = step(session -> tables.waitingAfter(session, last, PAGE));
        }
    }

    SpaceFollower.Lag lag() {
        long uncollected = namesIn(spaces.changes(step(tables::position), PAGE)).size();
        SpaceFollower.Lag lag = step(tables::lag);
        return new SpaceFollower.Lag(lag.waiting() + uncollected, lag.failing(), lag.delay());
    }

    /* Returns whether the feed may have more. It is read outside the transaction, because reading it writes to the store. */
    private boolean collect(boolean waitsForLock) {
        long from = step(tables::position);
        List<SpaceChange> page = spaces.changes(from, PAGE);
        return !page.isEmpty()
                && step(session -> {
                    boolean isLocked = tables.lock(session, waitsForLock);
                    if (isLocked) {
                        tables.advance(session, from, lastOf(page), namesIn(page));
                    }
                    return isLocked && (page.size() == PAGE || tables.position(session) < lastOf(page));
                });
    }

    private static long lastOf(List<SpaceChange> page) {
        return page.get(page.size() - 1).position();
    }

    private List<String> namesIn(List<SpaceChange> page) {
        return page.stream()
                .map(SpaceChange::space)
                .filter(space -> space.startsWith(prefix))
                .toList();
    }

    /* Returns false if another process has the lock. A failure may come as late as the commit, so a second transaction records it. */
    private boolean handle(Waiting waiting, boolean waitsForLock) {
        Attempt attempt = new Attempt(waiting, waitsForLock);
        try {
            boolean isLocked = step(attempt);
            await(attempt.stored);
            return isLocked;
        } catch (RuntimeException | Error failure) {
            if (!attempt.hasBegun) {
                throw failure;
            }
            retryLater(waiting, failure instanceof CompletionException ? causeOf(failure) : failure);
            return true;
        }
    }

    private static Throwable causeOf(Throwable wrapper) {
        return wrapper.getCause() == null ? wrapper : wrapper.getCause();
    }

    private void retryLater(Waiting waiting, Throwable failure) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(waiting.failures(), Short.SIZE));
        Duration pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
        Listeners.LOG.log(
                waiting.failures() == 0 ? Level.WARNING : Level.DEBUG,
                "The follower '" + name + "' has failed for the space '" + waiting.space()
                        + "', and will try it again.",
                failure);
        step(session -> {
            tables.failed(session, waiting, pause, failure.toString());
            return true;
        });
    }

    private void await(CompletableFuture<Void> stored) {
        stored.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** One call of the handler, within the transaction that takes the space off the table. */
    private final class Attempt implements Session.Work<Boolean> {
        private final Waiting waiting;
        private final boolean waitsForLock;
        boolean hasBegun;

        /** Completes when the store has all that the handler has seen or written. */
        CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);

        Attempt(Waiting waiting, boolean waitsForLock) {
            this.waiting = waiting;
            this.waitsForLock = waitsForLock;
        }

        @Override
        public Boolean on(Session session) throws SQLException {
            if (!tables.lock(session, waitsForLock)) {
                return false;
            } else if (!tables.isUnchanged(session, waiting)) {
                return true;
            }
            hasBegun = true;
            Space space = spaces.space(waiting.space());
            space.refresh();
            stored = space.confirm(() -> call(space, session.connection()));
            if (!tables.locksWholeDatabase()) { // otherwise the store may need this database to confirm
                await(stored);
            }
            tables.handled(session, waiting.space());
            return true;
        }

        private void call(Space space, Connection connection) {
            if (space.isBehind()) {
                throw new IllegalStateException("the space has a stored change that this process cannot apply");
            }
            try {
                handler.handle(space, connection);
            } catch (Exception failure) {
                throw new CompletionException(failure);
            }
        }
    }

    private <R> R step(Session.Work<R> work) {
        return inTransaction(session -> {
            tables.begin(session, timeout);
            return work.on(session);
        });
    }

    private <R> R inTransaction(Session.Work<R> work) {
        AtomicReference<R> result = new AtomicReference<>();
        try {
            transactions.run(connection -> {
                try (Session session = new Session(connection)) {
                    result.set(work.on(session));
                }
            });
        } catch (SQLException failure) {
            throw new StoreException(
                    "the follower '" + name + "' cannot use its database: " + failure.getMessage(), failure);
        }
        return Objects.requireNonNull(result.get(), "the transaction has not run its work");
    }
}
