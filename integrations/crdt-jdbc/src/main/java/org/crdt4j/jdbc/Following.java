// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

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
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a follower. One step copies a page of the feed into the table of waiting spaces; the other handles one waiting space. Each
 * is a transaction that holds the lock of the follower, so any process may take the next step, and one that is killed leaves nothing behind.
 * Thread-safe.
 */
final class Following {

    private static final int PAGE = FollowerQueue.PAGE;

    private final String name;
    private final Duration timeout;
    private final Spaces spaces;
    private final SpaceFollower.Transactions transactions;
    private final SpaceFollower.Handler handler;
    private final FollowerTables tables;
    private final TableNames names;
    private final FollowerQueue queue;

    /** Registers the follower in the database. */
    Following(
            String name,
            String prefix,
            @Nullable String schema,
            Duration timeout,
            Spaces spaces,
            SpaceFollower.Transactions transactions,
            SpaceFollower.Handler handler) {
        this.name = name;
        this.timeout = timeout;
        this.spaces = spaces;
        this.transactions = transactions;
        this.handler = handler;
        tables = new FollowerTables(name, inTransaction(session -> Database.of(session.connection())));
        names = inTransaction(session -> {
            tables.begin(session, timeout);
            return tables.findOrCreate(session, schema);
        });
        queue = new FollowerQueue(name, prefix, tables, this::step, this::feed);
    }

    /** Takes a few steps, and returns false if there is nothing to do or another process is working. */
    boolean work(BooleanSupplier goesOn) {
        boolean hasWorked = queue.collect(false, tables::changed);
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
            hasMore = queue.collect(true, tables::changed);
        }
        List<Waiting> page = step(session -> tables.waitingAfter(session, "", PAGE));
        while (!page.isEmpty()) {
            page.forEach(waiting -> handle(waiting, true));
            String last = page.get(page.size() - 1).space();
            page = step(session -> tables.waitingAfter(session, last, PAGE));
        }
    }

    SpaceFollower.Lag lag() {
        return queue.lag();
    }

    private List<FollowerQueue.Change> feed(long after) {
        return spaces.changes(after, PAGE).stream()
                .map(change -> new FollowerQueue.Change(change.position(), change.space()))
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
            queue.retryLater(
                    waiting, failure instanceof CompletionException ? causeOf(failure) : failure, session -> true);
            return true;
        }
    }

    private static Throwable causeOf(Throwable wrapper) {
        return wrapper.getCause() == null ? wrapper : wrapper.getCause();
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
            return work.in(names).on(session);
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
