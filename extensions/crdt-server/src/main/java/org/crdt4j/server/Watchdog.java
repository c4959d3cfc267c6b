// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Restarts Jetty's connector on the same port if its acceptor or a selector has ended. A lack of heap can end them at places that Jetty does not
 * let us guard. The clients then reconnect. It also looks for {@link StalledSockets}. Thread-safe.
 */
final class Watchdog implements AutoCloseable {

    /** After so many rounds without a sign of life, a thread counts as ended. Rounds do not pass while the whole process is paused. */
    static final int SILENT_ROUNDS = 10;

    static final System.Logger LOGGER = System.getLogger("org.crdt4j.server");

    /** The system frees the port only when the old acceptor has left its call, so the first attempts to listen again may fail. */
    static final int QUIET_ATTEMPTS = 5;

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final long CLOSING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /* The first use of a literal needs heap. */
    private final String restarting = "listening on the port again";

    private final WatchedConnector connector;
    private final StalledSockets stalled;
    private final int port;
    private final ThreadFailure failure;
    private final Workers threads;

    /* The monitor guards the other fields. */
    private int silentRounds;

    /* from the request for a restart until one has succeeded */
    private boolean isDown;

    private boolean isRestarting;
    private int failedRestarts;

    private @Nullable Thread restarter;

    /* Jetty may wrap the exception that an interrupt causes. */
    private volatile boolean isInterrupted;

    /** Begins to watch a connector that has been started. */
    Watchdog(WatchedConnector connector, StalledSockets stalled, ThreadFailure failure) {
        this.stalled = stalled;
        this.connector = connector;
        this.port = connector.getLocalPort();
        this.failure = failure;
        threads = Workers.unlimited("crdt4j-server-watchdog", failure);
        threads.repeat("watching the port", ROUND, this::check);
    }

    /** Returns the port, also during a restart. */
    int port() {
        return threads.isClosed() ? connector.getLocalPort() : port;
    }

    /** Takes one round. */
    synchronized void check() {
        if (threads.isClosed()) {
            return;
        }
        silentRounds = isRestarting || !connector.probe() ? silentRounds + 1 : 0;
        if (isRestarting) {
            if (silentRounds % SILENT_ROUNDS == 0) {
                interruptRestart();
            }
        } else if (isDown || silentRounds >= SILENT_ROUNDS || connector.isBroken()) {
            threads.execute(this::restart);
            isDown = true;
            isRestarting = true;
            silentRounds = 0;
        } else if (silentRounds == 0 && !connector.lacksThreads()) {
            checkSockets();
        }
    }

    synchronized void checkSockets() {
        stalled.check(connector.selectors());
    }

    /* Jetty waits without a limit for a new selector, which may have ended too. */
    private void interruptRestart() {
        if (restarter != null) {
            isInterrupted = true;
            restarter.interrupt();
        }
    }

    private void restart() {
        boolean isUp = false;
        try {
            if (beginRestart()) {
                connector.restartOn(port);
                isUp = true;
                LOGGER.log(
                        Level.WARNING,
                        "a thread of the web server on port " + port
                                + " had ended, as it can after an OutOfMemoryError."
                                + " The server listens again, and its clients reconnect");
            }
        } catch (Throwable thrown) { // the next round tries again
            if (Shortage.isCauseOf(thrown)) {
                failure.survived(restarting, thrown);
            } else if (!isInterrupted && !(thrown instanceof IOException && isEarlyAttempt())) {
                failure.report(restarting, thrown);
            }
        } finally {
            endRestart(isUp);
        }
    }

    private synchronized boolean isEarlyAttempt() {
        return failedRestarts < QUIET_ATTEMPTS;
    }

    private synchronized boolean beginRestart() {
        restarter = Thread.currentThread();
        isInterrupted = false;
        return !threads.isClosed();
    }

    private synchronized void endRestart(boolean isUp) {
        restarter = null;
        isRestarting = false;
        isDown = !isUp;
        failedRestarts = isUp ? 0 : failedRestarts + 1;
        silentRounds = 0;
    }

    /** Stops watching, and ends a restart. */
    @Override
    public void close() {
        synchronized (this) {
            threads.close();
            interruptRestart();
        }
        threads.awaitEnd(CLOSING_NANOS);
    }
}
