// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * What the method {@code threadFailure()} of a part returns: the first failure after which the part cannot be sure that it works. Recording needs
 * no heap and never throws, and a line that cannot be logged now is logged later. Each distinct later error is logged once. Thread-safe.
 */
public final class ThreadFailure {

    private static final Logger LOGGER = Logger.named("org.crdt4j.spaces");
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_KNOWN_ERRORS = 256;

    /** Takes the failures of work that belongs to no part. They are only logged. */
    static final ThreadFailure UNOWNED = new ThreadFailure(Logger.named("org.crdt4j"), "crdt4j", "Restart the process");

    private final Logger logger;
    private final String part;
    private final String remedy;
    private final Retry logFirst = new Retry(this::logFirst);
    private final Retry logShortage = new Retry(this::logShortage);
    private final Set<String> knownErrors = ConcurrentHashMap.newKeySet();
    private volatile boolean hasIncident;

    /* The work is written before its failure. */
    private volatile String firstWork = "";
    private volatile @Nullable Throwable first;
    private volatile String shortWork = "";
    private volatile @Nullable Throwable shortage;

    @GuardedBy("this")
    private long quietUntil = System.nanoTime();

    /** Creates a holder that logs to {@code org.crdt4j.spaces}. */
    public ThreadFailure(String part, String remedy) {
        this(LOGGER, part, remedy);
    }

    /**
     * Creates a holder without a failure.
     *
     * @param part names the owner in the log, as in "the spaces 'shop-1'"
     * @param remedy a sentence without its full stop, as in "Close the spaces and open them again, or restart the process"
     */
    public ThreadFailure(Logger logger, String part, String remedy) {
        this.logger = logger;
        this.part = part;
        this.remedy = remedy;
    }

    /** Returns the first failure that was reported, with its work. */
    public Optional<String> get() {
        Throwable failure = first;
        return failure == null ? Optional.empty() : Optional.of(firstWork + " failed with " + failure);
    }

    /** Returns whether a failure of any kind was noted since the previous call. One thread may ask this, and then repair what is left undone. */
    public boolean takeIncident() {
        if (!hasIncident) {
            return false;
        }
        hasIncident = false;
        return true;
    }

    /**
     * Reports a failure that may have left bookkeeping half done.
     *
     * @param work what has failed, as in "polling the store"; keep it in a field, since the first use of a literal needs heap
     */
    public void report(String work, Throwable failure) {
        boolean isFirst;
        synchronized (this) {
            isFirst = first == null;
            if (isFirst) {
                firstWork = work;
                first = failure;
            }
        }
        hasIncident = true;
        if (isFirst) {
            attempt(logFirst);
        } else if (failure != first) {
            logFailed(work, failure);
        }
    }

    /**
     * Notes a failure of work that starts afresh, or that its owner has repaired. A shortage is logged as a warning, at most once a minute. Any other
     * {@link Error} is reported, and an exception is logged.
     */
    public void survived(String work, Throwable failure) {
        hasIncident = true;
        if (Shortage.isCauseOf(failure)) {
            if (admitsShortage(work, failure)) {
                attempt(logShortage);
            }
        } else if (failure instanceof Error) {
            report(work, failure);
        } else {
            logFailed(work, failure);
        }
    }

    /** Notes what has ended a task that nobody repeats or repairs. An {@link Error} or a shortage is reported, and an exception is logged. */
    public void escaped(String work, Throwable failure) {
        if (Shortage.isCauseOf(failure)) {
            report(work, failure);
        } else {
            survived(work, failure);
        }
    }

    private synchronized boolean admitsShortage(String work, Throwable failure) {
        long now = System.nanoTime();
        if (now - quietUntil < 0) {
            return false;
        }
        quietUntil = now + QUIET_NANOS;
        shortWork = work;
        shortage = failure;
        return true;
    }

    private static void attempt(Retry logging) {
        try {
            logging.run();
        } catch (Throwable unlogged) {
            // The logger is broken, and the caller has to go on.
        }
    }

    private void logFailed(String work, Throwable failure) {
        try {
            if (!(failure instanceof Error) || isNew(failure)) {
                logger.log(Level.ERROR, part + ": " + work + " has failed", failure);
            }
        } catch (Throwable unlogged) {
            // The heap may be full.
        }
    }

    /* Errors are distinct if their classes, their messages or the places that have thrown them differ. */
    private boolean isNew(Throwable error) {
        if (knownErrors.size() >= MOST_KNOWN_ERRORS) {
            knownErrors.clear();
        }
        return knownErrors.add(error + " at " + Arrays.hashCode(error.getStackTrace()));
    }

    private void logFirst() {
        Throwable failure = first;
        if (failure != null) {
            boolean unused = isNew(failure);
            logger.log(
                    Level.ERROR,
                    part + ": " + firstWork + " has failed, and may have left work half done. The other work goes on,"
                            + " and threadFailure() reports this from now on. " + remedy,
                    failure);
        }
    }

    private void logShortage() {
        Throwable failure = shortage;
        if (failure != null) {
            logger.log(
                    Level.WARNING,
                    part + ": " + shortWork + " lacked heap or a thread. The work goes on when the shortage has passed."
                            + " If this recurs, find what uses up the heap or the threads of this process",
                    failure);
        }
    }
}
