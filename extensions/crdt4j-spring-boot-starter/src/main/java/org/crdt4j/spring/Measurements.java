// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs a long measurement on request, on a thread of its own and one at a time. A request waits only briefly for it, and otherwise gets the
 * previous result. After a long measurement there is a pause, so that frequent requests do not keep a processor busy. Thread-safe.
 */
final class Measurements {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.spring");
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final int PAUSE_FACTOR = 9;

    private final Supplier<Map<String, Object>> measurement;
    private final LongSupplier nanoTime;

    /* guarded by this */
    private CountDownLatch finished = new CountDownLatch(0);
    private Map<String, Object> result = Map.of();
    private long pauseEnd;

    Measurements(Supplier<Map<String, Object>> measurement, LongSupplier nanoTime) {
        this.measurement = measurement;
        this.nanoTime = nanoTime;
        pauseEnd = nanoTime.getAsLong();
    }

    /** Returns the newest result, with the entry {@code measuring}, which says whether a newer one is on its way. */
    Map<String, Object> latest(Duration patience) {
        boolean isFinished = false;
        try {
            isFinished = startIfDue().await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            Map<String, Object> latest = new LinkedHashMap<>(result);
            latest.put("measuring", !isFinished);
            return latest;
        }
    }

    private synchronized CountDownLatch startIfDue() {
        if (finished.getCount() == 0 && nanoTime.getAsLong() - pauseEnd >= 0) {
            CountDownLatch next = new CountDownLatch(1);
            Thread thread = new Thread(() -> measure(next), "crdt4j-object-sizes");
            thread.setDaemon(true);
            thread.start();
            finished = next;
        }
        return finished;
    }

    private void measure(CountDownLatch done) {
        long start = nanoTime.getAsLong();
        Map<String, Object> measured = Map.of("error", "the objects could not be measured; the log has the reason");
        try {
            measured = measurement.get();
        } catch (RuntimeException failure) {
            LOGGER.log(
                    Level.WARNING,
                    "the actuator could not measure the objects, and tries again at a later request",
                    failure);
        } finally {
            synchronized (this) {
                long took = nanoTime.getAsLong() - start;
                result = measured;
                pauseEnd = start + took + (took < SHORT.toNanos() ? 0 : PAUSE_FACTOR * took);
                done.countDown();
            }
        }
    }
}
