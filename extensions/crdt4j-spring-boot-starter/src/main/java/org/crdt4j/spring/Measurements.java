// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.threads.Workers;

/**
 * Runs a long measurement on request, on a thread of its own and one at a time. A request waits only briefly for it, and otherwise gets the
 * previous result. After a long measurement there is a pause, so that frequent requests do not keep a processor busy. Thread-safe.
 */
final class Measurements implements AutoCloseable {

    private static final Logger LOGGER = Logger.named("org.crdt4j.spring");
    private static final String WORK = "measuring the objects";
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final int PAUSE_FACTOR = 9;
    private static final Map<String, Object> FAILED =
            Map.of("error", "the objects could not be measured; the log has the reason");

    private final ThreadFailure failure =
            new ThreadFailure(LOGGER, "the actuator's endpoint", "Restart the application");
    private final Workers threads = new Workers("crdt4j-object-sizes", 1, failure);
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
            threads.execute(() -> measure(next));
            finished = next;
        }
        return finished;
    }

    private void measure(CountDownLatch done) {
        long start = nanoTime.getAsLong();
        Map<String, Object> measured = FAILED;
        try {
            measured = measurement.get();
        } catch (RuntimeException refusal) {
            LOGGER.log(
                    Level.WARNING,
                    "the actuator could not measure the objects, and tries again at a later request",
                    refusal);
        } catch (Error thrown) {
            failure.survived(WORK, thrown);
        } finally {
            synchronized (this) {
                long took = nanoTime.getAsLong() - start;
                result = measured;
                pauseEnd = start + took + (took < SHORT.toNanos() ? 0 : PAUSE_FACTOR * took);
                done.countDown();
            }
        }
    }

    Optional<String> threadFailure() {
        return failure.get();
    }

    @Override
    public void close() {
        threads.close();
    }
}
