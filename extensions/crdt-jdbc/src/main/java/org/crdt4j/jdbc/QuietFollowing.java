// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.crdt4j.jdbc.FollowerTables.Held;
import org.crdt4j.jdbc.FollowerTables.Waiting;
import org.crdt4j.spaces.store.QuietFollower;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;

/**
 * A follower that calls its handler when a space is quiet, and outside any transaction: a slow call must not lock the other spaces, or all of
 * SQLite. Instead a call holds the row of its space, and the follower's thread renews that while the call runs. Thread-safe.
 */
final class QuietFollowing implements QuietFollower {

    /* So many calls run at once, apart from slow ones. A new follower begins with all spaces, and must not take all connections. */
    private static final int QUICK_CALLS = 4;
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* Each call that blocks keeps a thread and a copy of its space. */
    private static final int ALL_CALLS = 256;

    private static final long SHORTEST_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CLOSING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Times(long began, long renewed) {}

    private final Plan plan;
    private final Consumer<String> handler;
    private final FollowerQueue.Steps steps;
    private final FollowerTables tables;
    private final FollowerQueue queue;
    private final ThreadFailure failure;
    private final String work;
    private final Workers threads;
    private final Map<Held, Times> running = new ConcurrentHashMap<>();

    /* Released when a call ends, and when the follower is closed. */
    private final Semaphore wakeUps = new Semaphore(0);

    private volatile boolean isClosed;

    private QuietFollowing(
            Store store,
            Database kind,
            FollowerQueue.Steps steps,
            Plan plan,
            Consumer<String> handler,
            ThreadFailure failure) {
        this.failure = failure;
        this.work = "the follower '" + plan.name() + "'";
        this.plan = plan;
        this.handler = handler;
        this.steps = steps;
        tables = new FollowerTables(plan.name(), kind, true);
        queue = new FollowerQueue(plan.name(), plan.prefix(), tables, steps, () -> store);
        threads = Workers.unlimited("crdt4j-follower-" + plan.name(), failure);
    }

    /** Registers a follower in the database of a store, and starts it. */
    static QuietFollower start(
            Store store,
            Database kind,
            FollowerQueue.Steps steps,
            Plan plan,
            Consumer<String> handler,
            ThreadFailure failure) {
        QuietFollowing follower = new QuietFollowing(store, kind, steps, plan, handler, failure);
        follower.threads.loop(follower.work, follower::follow);
        return follower;
    }

    /* After an error or a shortage, the pool calls this again. */
    private void follow() {
        boolean isFailing = false;
        while (!isClosed) {
            boolean hasMore = false;
            try {
                renewHolds();
                hasMore = queue.collect(this::addRow) == FollowerQueue.Progress.AGAIN;
                if (!hasMore || queue.isFlooded()) {
                    beginCalls();
                }
                isFailing = false;
            } catch (RuntimeException thrown) {
                if (Shortage.isCauseOf(thrown)) {
                    throw thrown;
                }
                Level level = isFailing || isClosed ? Level.DEBUG : Level.WARNING;
                Listeners.LOG.log(
                        level, "The follower '" + plan.name() + "' cannot work now, and keeps trying.", thrown);
                isFailing = true;
            }
            if (!hasMore) {
                pause();
            }
        }
    }

    private void addRow(Session session, String space, long since) throws SQLException {
        tables.changed(session, space, since, plan.quiet(), plan.longestWait());
    }

    private void pause() {
        long nanos = Math.max(SHORTEST_POLL_NANOS, Math.min(plan.quiet().toNanos() / 4, SLOW_NANOS));
        try {
            boolean _ = wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS);
            wakeUps.drainPermits();
        } catch (InterruptedException interruption) {
            Listeners.LOG.log(Level.DEBUG, "The follower '" + plan.name() + "' ignores an interrupt.", interruption);
        }
    }

    private void renewHolds() {
        Duration time = plan.takeover();
        running.forEach((held, times) -> {
            long now = System.nanoTime();
            if (now - times.renewed > time.toNanos() / 4) {
                steps.write(session -> tables.renew(session, held, time));
                running.replace(held, new Times(times.began, now));
            }
        });
    }

    private void beginCalls() {
        long now = System.nanoTime();
        long quick = running.values().stream()
                .filter(times -> now - times.began < SLOW_NANOS)
                .count();
        int room = (int) Math.min(QUICK_CALLS - quick, ALL_CALLS - running.size());
        if (room <= 0) {
            return;
        }
        for (Waiting waiting : queue.next(room)) {
            String space = waiting.key();
            if (!isClosed && !isRunning(space)) {
                long holder = JdbcLease.RANDOM.nextLong() | 1;
                Optional<Held> taken = steps.write(session -> tables.hold(session, space, holder, plan.takeover()));
                taken.ifPresent(held -> beginCall(held, now));
            }
        }
    }

    /* The hold of a call that cannot begin must not be renewed. It then ends, and the call is made after all. */
    private void beginCall(Held held, long heldAt) {
        try {
            running.put(held, new Times(System.nanoTime(), heldAt));
            threads.execute(() -> call(held));
        } catch (Error notBegun) {
            running.remove(held);
            throw notBegun;
        }
    }

    /* After an outage of the database, the hold of a call that still runs here may have ended. */
    private boolean isRunning(String space) {
        return running.keySet().stream().anyMatch(held -> held.waiting().space().equals(space));
    }

    private void call(Held held) {
        try {
            callOrWarn(held);
        } catch (Error unrecorded) { // the call is repeated when its hold has ended
            failure.survived(work, unrecorded);
        } finally {
            running.remove(held);
            wakeUps.release();
        }
    }

    private void callOrWarn(Held held) {
        try {
            callAndRecord(held);
        } catch (RuntimeException unrecorded) {
            Listeners.LOG.log(
                    Level.WARNING,
                    "The follower '" + plan.name() + "' cannot record its call for the space '"
                            + held.waiting().space() + "', so the call will be repeated.",
                    unrecorded);
        }
    }

    private void callAndRecord(Held held) {
        try {
            ApplicationCode.run(() -> handler.accept(held.waiting().space()));
        } catch (Throwable thrown) { // Kotlin code throws checked exceptions too
            boolean _ = Thread.interrupted(); // a pool would refuse a connection
            queue.retryLater(held.waiting(), thrown, session -> tables.release(session, held));
            return;
        }
        steps.write(session -> {
            tables.handled(session, held, plan.quiet());
            return true;
        });
    }

    @Override
    public Backlog backlog() {
        SpaceFollower.Lag lag = queue.lag();
        return new Backlog(lag.waiting(), lag.failing(), lag.delay());
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            wakeUps.release();
            threads.close();
            threads.awaitEnd(CLOSING_NANOS);
        }
    }
}
