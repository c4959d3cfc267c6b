// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.command.LibrarySuite;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The probe itself waits until each node has what was written. */
@Tag("long")
final class RequestsProbeTest {

    @ParameterizedTest
    @EnumSource
    void nodes_catchUp_andFillTheirColumnOfThePage(RequestsProbe.Contender contender) throws IOException {
        Duration brief = Duration.ofMillis(300);
        Results results =
                new Results(RequestsProbe.measure(contender, new RequestsProbe.Extent(200, brief, brief, brief)));
        List<Cell> cells = LibrarySuite.create().part("requests").orElseThrow().cells().stream()
                .filter(cell -> cell.contender().equals(contender.name()))
                .toList();
        assertFalse(cells.isEmpty());
        assertEquals(List.of(), results.missing(cells));
    }

    @Test
    void activity_countsCollections_andTheBytesOfAThreadThatHasEnded() throws InterruptedException {
        int bytes = 50_000_000;
        AtomicReference<byte[]> kept = new AtomicReference<>(new byte[4 * bytes]);
        JvmActivity activity = new JvmActivity();
        Thread thread = new Thread(() -> kept.set(new byte[bytes]));
        thread.start();
        thread.join();
        System.gc();
        Map<String, Double> figures = new Results(activity.figures("OURS"))
                .figures().stream()
                        .collect(Collectors.toMap(figure -> figure.cell().measure(), Figure::value));

        double allocated = figures.getOrDefault("quiet-garbage", 0.0);
        assertTrue(allocated >= bytes && allocated < 4.0 * bytes, figures::toString);
        assertTrue(figures.getOrDefault("quiet-collections", 0.0) >= 1, figures::toString);
    }

    @Test
    void onePause_delaysEachRequestThatWasDueDuringIt() {
        ThreadLocal<Long> endOfPause = ThreadLocal.withInitial(
                () -> System.nanoTime() + Duration.ofSeconds(1).toNanos());
        Requests paused = new Requests() {
            @Override
            public void write(String key, String value) {
                long end = endOfPause.get();
                while (end - System.nanoTime() > 0) {
                    LockSupport.parkNanos(end - System.nanoTime());
                }
            }

            @Override
            public Object read(String key) {
                write(key, key);
                return key;
            }
        };
        Histogram delays =
                new Traffic(List.of(paused), List.of("key"), Duration.ofMillis(200), new SplittableRandom(1)).delays();
        assertEquals(20, delays.getTotalCount());
        assertTrue(
                delays.getMinValue() >= Duration.ofMillis(800).toNanos(),
                "only the first request has counted the pause");
    }
}
