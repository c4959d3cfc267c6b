// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.crdt4j.jdbc.FollowerQueue.Progress;
import org.crdt4j.jdbc.FollowerTables.Waiting;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.StoreException;

/**
 * The steps of a follower. One step copies a page of the feed into the table of waiting spaces; the other handles one waiting space. Each
 * is a transaction that holds the lock of the follower, so any process may take the next step, and one that is killed leaves nothing behind.
 * Thread-safe.
 *
 * <p>The spaces may need the same pool. So no step waits for the lock, a space is loaded before its transaction begins, and handlers leave a
 * {@link SpareConnection}.
 */
final class Following {

    /* After this time a follower with a backlog looks at the feed again, so that new changes get their place and their time. */
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* All other spaces wait while a handler waits for a locked row. It is better to try that space again later. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

    /* A store whose only free connection is listening needs more than a second to get that. */
    private static final Duration COMMIT_WAIT = Duration.ofSeconds(2);
    private static final Duration STORE_WAIT = Duration.ofSeconds(1);

    private static final long BUSY_PAUSE_MILLIS = 10;
    private static final SpareConnection SPARE = SpareConnection.OF_PROCESS;

    private final String name;
    private final Duration timeout;
    private final Spaces spaces;
    private final FollowerDatabase database;
    private final SpaceFollower.Handler handler;
    private final FollowerTables tables;
    private final FollowerQueue queue;
    private final Set<Thread> inHandler = ConcurrentHashMap.newKeySet();

    /** Registers the follower in the database. */
    Following(
            String name,
            String prefix,
            Duration timeout,
            Spaces spaces,
            FollowerDatabase database,
            SpaceFollower.Handler handler) {
        this.name = name;
        this.timeout = timeout;
        this.spaces = spaces;
        this.database = database;
        this.handler = handler;
        tables = database.tables(ProgressKey.of(name, spaces.store(), database));
        queue = new FollowerQueue(name, prefix, tables, database, spaces::store);
    }

    /** Takes steps for a while, and returns false if there is nothing to do or another process is working. */
    boolean work(BooleanSupplier goesOn) {
        Progress collected = queue.collect(tables::changed);
        if (collected == Progress.BUSY || (collected == Progress.AGAIN && !queue.isFlooded())) {
            return collected == Progress.AGAIN;
        }
        long start = System.nanoTime();
        while (goesOn.getAsBoolean()) {
            List<Waiting> next = queue.next(1);
            if (next.isEmpty() || handle(next.get(0), true) == Progress.BUSY) {
                return false;
            } else if (System.nanoTime() - start > ROUND_NANOS) {
                break;
            }
        }
        return true;
    }

    /** Tries once each space that has changed so far, also one whose next attempt is not due. */
    void catchUp() {
        if (inHandler.contains(Thread.currentThread())) {
            throw new IllegalStateException("the handler of the follower '" + name
                    + "' cannot call catchUp, which would wait for that handler");
        }
        complete(() -> queue.collect(tables::changed));
        List<Waiting> page = database.read(session -> tables.waitingAfter(session, "", FollowerQueue.PAGE));
        while (!page.isEmpty()) {
            page.forEach(waiting -> complete(() -> handle(waiting, false)));
            String last = page.get(page.size() - 1).key();
            page = database.read(session -> tables.waitingAfter(session, last, FollowerQueue.PAGE));
        }
    }

    /* Repeats a step until it is done. PostgreSQL takes the lock from a process that hangs after the timeout. */
    private void complete(Supplier<Progress> step) {
        long busySince = System.nanoTime();
        for (Progress progress = step.get(); progress != Progress.DONE; progress = step.get()) {
            if (progress == Progress.AGAIN) {
                busySince = System.nanoTime();
            } else if (System.nanoTime() - busySince > 2 * timeout.toNanos()) {
                throw new StoreException("the follower '" + name + "' has waited too long for a running handler", null);
            } else {
                try {
                    Thread.sleep(BUSY_PAUSE_MILLIS);
                } catch (InterruptedException interruption) {
                    throw interrupted(interruption);
                }
            }
        }
    }

    private StoreException interrupted(InterruptedException interruption) {
        Thread.currentThread().interrupt();
        return new StoreException("the follower '" + name + "' was interrupted", interruption);
    }

    SpaceFollower.Lag lag() {
        return queue.lag();
    }

    /* A failure may come as late as the commit, so a second transaction records it. */
    private Progress handle(Waiting waiting, boolean isInBackground) {
        Optional<Long> position = database.read(session ->
                tables.isUnchanged(session, waiting) ? Optional.of(tables.position(session)) : Optional.empty());
        if (position.isEmpty()) {
            return Progress.DONE;
        }
        Attempt attempt = new Attempt(waiting, position.orElseThrow(), isInBackground);
        try {
            return attempt.run();
        } catch (InterruptedException interruption) {
            throw interrupted(interruption);
        } catch (RuntimeException | Error failure) {
            if (!attempt.isAtFault) {
                throw failure;
            }
            Throwable cause =
                    failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
            boolean wasInterrupted = Thread.interrupted(); // a pool would refuse a connection
            try {
                queue.retryLater(waiting, cause, session -> true);
            } finally {
                if (wasInterrupted && !isInBackground) {
                    Thread.currentThread().interrupt();
                }
            }
            return Progress.DONE;
        }
    }

    private void await(CompletableFuture<Void> stored) {
        if (!Futures.isDoneWithin(stored, timeout)) {
            throw new CompletionException(new TimeoutException());
        }
        stored.join();
    }

    private void askTheStore() {
        List<String> _ = spaces.list("", "", 1);
    }

    /** One call of the handler, within the transaction that takes the space off the table. */
    private final class Attempt {
        private final Waiting waiting;
        private final boolean isInBackground;

        /** The position of the follower before the space was read. The space has all changes up to it. */
        private final long position;

        /** Completes when the store has all that the handler has seen or written. */
        private CompletableFuture<Void> stored = CompletableFuture.completedFuture(null);

        private boolean hasEntered;

        /** Whether a failure now counts as one of this space, and not as one of the follower's database. */
        boolean isAtFault = true;

        Attempt(Waiting waiting, long position, boolean isInBackground) {
            this.waiting = waiting;
            this.position = position;
            this.isInBackground = isInBackground;
        }

        Progress run() throws InterruptedException {
            if (!SPARE.awaitRoom()) {
                return isInBackground ? Progress.AGAIN : Progress.BUSY;
            }
            Space space = spaces.space(waiting.space());
            await(space.confirm(() -> {}));
            space.refresh();
            checkWhole(space); // this loads it
            isAtFault = false;
            Progress progress;
            try {
                progress = database.write(session -> inTransaction(session, space));
            } finally {
                if (hasEntered) {
                    SPARE.leave();
                }
            }
            await(stored);
            return progress;
        }

        private Progress inTransaction(Session session, Space space) throws SQLException {
            hasEntered = hasEntered || SPARE.enter(Following.this::askTheStore);
            if (!hasEntered) {
                return Progress.AGAIN;
            } else if (!tables.lock(session)) {
                return Progress.BUSY;
            } else if (!tables.isUnchanged(session, waiting)) {
                return Progress.DONE;
            } else if (tables.position(session) != position) {
                return Progress.AGAIN; // the row may stand for a change that came after the space was read
            }
            isAtFault = true;
            if (isInBackground) {
                database.limitLockWaits(session, LOCK_WAIT);
            }
            stored = space.confirm(() -> call(space, session.connection()));
            if (!tables.locksWholeDatabase()) { // otherwise the store may need this database to confirm
                awaitCommitOfSpaces();
            }
            tables.handled(session, waiting);
            return Progress.DONE;
        }

        /* The application may hold the other connections of the pool. The store then needs this one. */
        private void awaitCommitOfSpaces() {
            if (!Futures.isDoneWithin(stored, COMMIT_WAIT)
                    && !SpareConnection.answers(Following.this::askTheStore, STORE_WAIT)) {
                throw new StoreException(
                        "the store cannot confirm what the handler has read: it does not answer, or the pool has no second connection",
                        null);
            }
            await(stored);
        }

        private void call(Space space, Connection connection) {
            checkWhole(space);
            try {
                inHandler.add(Thread.currentThread());
                handler.handle(space, connection);
            } catch (Exception failure) {
                throw new CompletionException(failure);
            } finally {
                inHandler.remove(Thread.currentThread());
            }
        }

        private void checkWhole(Space space) {
            if (space.isBehind()) {
                throw new IllegalStateException("the space has a stored change that this process cannot apply");
            }
        }
    }
}
