// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.Test;

/** Requests neither wait for a long measurement nor start one after the other. */
final class MeasurementsTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final AtomicLong nanoTime = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void longMeasurement_runsOnceAndIsFollowedByAPause() {
        Semaphore mayEnd = new Semaphore(0);
        Measurements measurements = new Measurements(
                () -> {
                    mayEnd.acquireUninterruptibly();
                    nanoTime.addAndGet(Duration.ofSeconds(2).toNanos());
                    return Map.of("run", runs.incrementAndGet());
                },
                nanoTime::get);
        assertEquals(Map.of("measuring", true), measurements.latest(Duration.ZERO));
        assertEquals(Map.of("measuring", true), measurements.latest(Duration.ZERO));
        mayEnd.release();
        assertEquals(Map.of("run", 1, "measuring", false), measurements.latest(LONG));
        nanoTime.addAndGet(Duration.ofSeconds(17).toNanos());
        assertEquals(Map.of("run", 1, "measuring", false), measurements.latest(Duration.ZERO));
        nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
        assertEquals(Map.of("run", 1, "measuring", true), measurements.latest(Duration.ZERO));
        mayEnd.release();
        assertEquals(Map.of("run", 2, "measuring", false), measurements.latest(LONG));
        measurements.close();
    }

    @Test
    void failedMeasurement_hidesItsMessageAndIsRepeated() {
        Measurements measurements = new Measurements(
                () -> {
                    if (runs.incrementAndGet() == 1) {
                        throw new IllegalStateException("session/4711");
                    }
                    return Map.of("run", runs.get());
                },
                nanoTime::get);
        Map<String, Object> failed = measurements.latest(LONG);
        assertTrue(failed.containsKey("error") && !failed.toString().contains("4711"), failed::toString);
        assertEquals(Map.of("run", 2, "measuring", false), measurements.latest(LONG));
        measurements.close();
    }

    @Test
    @SuppressWarnings("try") // the refusal only has to be closed
    void shortage_isSurvived_andAnyOtherErrorIsReported() {
        AtomicInteger starts = new AtomicInteger();
        try (var _ = ThreadStarts.refuse(name -> name.equals("crdt4j-object-sizes") && starts.incrementAndGet() == 1);
                Measurements measurements = new Measurements(
                        () -> switch (runs.incrementAndGet()) {
                            case 1 -> throw new OutOfMemoryError("Java heap space");
                            case 3 -> throw new StackOverflowError();
                            default -> Map.of("run", runs.get());
                        },
                        nanoTime::get)) {
            assertTrue(measurements.latest(LONG).containsKey("error"));
            assertEquals(Map.of("run", 2, "measuring", false), measurements.latest(LONG));
            assertEquals(Optional.empty(), measurements.threadFailure());
            assertTrue(starts.get() > 1);

            assertTrue(measurements.latest(LONG).containsKey("error"));
            assertEquals(Map.of("run", 4, "measuring", false), measurements.latest(LONG));
            assertTrue(measurements.threadFailure().orElseThrow().contains("StackOverflowError"));
        }
    }
}
