// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.threads;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Lets each kind of problem into the log once a minute, so that a frequent one neither floods the log nor hides another. Thread-safe. */
public final class LogLimit {

    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanos;

    @GuardedBy("this")
    private final Map<String, Long> loggedAt = new HashMap<>();

    public LogLimit() {
        this(System::nanoTime);
    }

    LogLimit(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns whether a problem is to be logged now. Its kind is its text up to the first quotation mark, where the name of a space begins. */
    public synchronized boolean admits(String problem) {
        long now = nanos.getAsLong();
        Long last = loggedAt.get(kindOf(problem));
        if (last != null && now - last < PAUSE_NANOS) {
            return false;
        }
        loggedAt.put(kindOf(problem), now);
        return true;
    }

    /** Admits the next problem of this kind, because this one could not be logged. */
    public synchronized void forget(String problem) {
        loggedAt.remove(kindOf(problem));
    }

    private static String kindOf(String problem) {
        int quote = problem.indexOf('\'');
        return quote < 0 ? problem : problem.substring(0, quote);
    }
}
