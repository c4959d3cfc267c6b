// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;

/** The threads of open spaces. */
public final class Threads {

    private static final String NAMES = "crdt4j-spaces-";
    private static final String WRITER = "writer";

    private static final int READERS = 4;

    /* as many as a web server has for requests, since they may wait for the store */
    private static final int CONNECTIONS = 200;

    /* A space that waits for the application does not count. */
    private static final int TRACKS = 8;

    /* so that upkeep which waits for the lock of a space does not hold up polling and unloading */
    private static final int TIMERS = 2;

    private static final long LONGEST_FINISH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Runs listeners and asks for tokens. A task that blocks here delays no other. */
    public final Executor callbacks;

    /** Completes the futures of the application. Slow stages share threads here. */
    public final Executor futures;

    /** Runs the queues of the sessions of a server. */
    public final Executor connections;

    /** Runs the queues of the spaces of a client. */
    public final Executor tracks;

    /** Reads the store in the background. It drops tasks after {@link #close}. */
    public final Executor readers;

    /** Writes snapshots. It drops tasks after {@link #close}. */
    public final Executor snapshots;

    /** Visits the spaces whose data is due to expire. A task that blocks here delays no other. It drops tasks after {@link #close}. */
    public final Executor expiry;

    /** Runs the delayed and repeated tasks. */
    public final Workers timer;

    /** Gets what the tasks of all these threads throw. */
    public final ThreadFailure failure;

    private final String prefix;
    private final BiFunction<String, Executor, Executor> choice;
    private final List<Workers> pools = new ArrayList<>();
    private final Workers snapshotPool;

    /**
     * Creates the pools. Their threads start with their first tasks.
     *
     * @param choice returns the executor for a role, given its pool; a simulation has its own
     */
    public Threads(String name, BiFunction<String, Executor, Executor> choice) {
        this.choice = choice;
        prefix = NAMES + name + "-";
        failure = new ThreadFailure(
                "the spaces '" + name + "'", "Close the spaces and open them again, or restart the process");
        timer = pool("timer", TIMERS);
        callbacks = choice.apply("callbacks", pool("callbacks", Integer.MAX_VALUE));
        Workers futurePool = Workers.forFutures(prefix + "callbacks", failure);
        pools.add(futurePool);
        futures = choice.apply("callbacks", futurePool);
        connections = choice.apply("connections", pool("connections", CONNECTIONS));
        tracks = choice.apply("tracks", pool("tracks", TRACKS));
        readers = choice.apply("reader", untilClosed(pool("reader", READERS)));
        expiry = untilClosed(pool("expiry", Integer.MAX_VALUE));
        snapshotPool = pool("snapshots", 1);
        snapshots = choice.apply("snapshots", untilClosed(snapshotPool));
    }

    private Workers pool(String role, int limit) {
        Workers pool = new Workers(prefix + role, limit, failure);
        pools.add(pool);
        return pool;
    }

    private Executor untilClosed(Workers pool) {
        return task -> {
            if (!timer.isClosed()) {
                pool.executeAfresh(task);
            }
        };
    }

    /** Returns the executor for the steps of a client's connection, given its queue. */
    public Executor ofClient(SerialQueue queue) {
        return choice.apply("client", queue);
    }

    public void startWriter(Runnable task) {
        pool(WRITER, 1).loop("storing changes", task);
    }

    /** Returns whether a thread is the writer of some spaces. */
    public static boolean isWriter(Thread thread) {
        return thread.getName().startsWith(NAMES) && thread.getName().endsWith("-" + WRITER);
    }

    /** Waits briefly for the snapshots that are due. Otherwise a log that only short-lived processes write would grow forever. */
    public void finishSnapshots(Duration patience) {
        snapshotPool.close();
        snapshotPool.awaitEnd(Math.min(LONGEST_FINISH_NANOS, patience.toNanos()));
    }

    /** Lets the threads end. None is interrupted, since that would break a connection of the application's pool. */
    public void close() {
        pools.forEach(Workers::close);
    }
}
