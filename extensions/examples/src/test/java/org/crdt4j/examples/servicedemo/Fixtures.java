// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.examples.input.InputException;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Settings;
import org.jspecify.annotations.Nullable;

/** What the tests of the service share. */
final class Fixtures {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The times of the demo, with a frequent upkeep and an hour for an absent node. */
    static final Settings.Times TIMES = new Settings.Times(
            new Checkout.Times(
                    TwoNodes.TIMES.checkout().lateness(),
                    TwoNodes.TIMES.checkout().timeout(),
                    Duration.ofHours(1),
                    TwoNodes.TIMES.checkout().keep()),
            TwoNodes.TIMES.silence(),
            Duration.ofMillis(20));

    private static @Nullable Recordings recordings;

    private Fixtures() {}

    /** A clock that only the test advances. */
    static final class SteppedClock implements InstantSource {
        private final AtomicLong second =
                new AtomicLong(Instant.parse("2026-03-02T09:00:00Z").getEpochSecond());

        void advance(long seconds) {
            second.addAndGet(seconds);
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochSecond(second.get());
        }
    }

    static synchronized Recordings recordings() throws IOException, InputException {
        if (recordings == null) {
            recordings = Recordings.bundled();
        }
        return recordings;
    }

    static void awaitEmpty(MemoryQueue queue) throws InterruptedException {
        assertTrue(queue.awaitEmpty(PATIENCE), "the consumer has not finished its queue");
    }

    static void awaitEqual(Object expected, Callable<?> actual, String what) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Object last = actual.call();
        while (!Objects.equals(expected, last) && end - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            last = actual.call();
        }
        assertEquals(expected, last, what);
    }
}
