// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every contender can do the work, and latencies start when an update was due. */
@Tag("long")
class NetworkTest {

    private static List<String> contenders(JsonArray entries, Measure measure) {
        return new Results(entries)
                .figures().stream()
                        .filter(figure -> figure.measure() == measure && figure.value() > 0)
                        .map(Figure::contender)
                        .toList();
    }

    @Test
    void pairs_areMeasuredPlainEncryptedAndBare() throws IOException {
        JsonArray entries = PairProbe.measure(1, 300, 50);
        for (Measure measure : List.of(Measure.PAIR_RATE, Measure.PAIR_MEDIAN, Measure.PAIR_P999, Measure.PAIR_BYTES)) {
            assertEquals(List.of("PLAIN", "SECRET", "TLS", "FLOOR"), contenders(entries, measure), measure::name);
        }
    }

    @Test
    void clusters_areMeasuredBesideThoseOfJGroups() throws IOException {
        JsonArray entries = new JsonArray();
        ClusterProbe.measure(entries, 3, new ClusterMeter.Extent(5, 20, 0, 1));
        for (Measure measure : List.of(Measure.CLUSTER_MEDIAN, Measure.CLUSTER_P99)) {
            assertEquals(List.of("OURS", "JGROUPS"), contenders(entries, measure), measure::name);
        }
    }

    @Test
    void confirmedWrites_areMeasuredBesidePekkoAndABareRoundTrip() throws IOException {
        JsonArray entries = ConfirmProbe.measure(Duration.ofMillis(10));
        for (Measure measure : List.of(Measure.CONFIRMED_MEDIAN, Measure.CONFIRMED_RATE)) {
            assertEquals(List.of("OURS", "PEKKO", "FLOOR"), contenders(entries, measure), measure::name);
        }
    }

    @Test
    void updateThatHadToWait_hasWaited() {
        Histogram times = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
        Arrivals arrivals = new Arrivals();
        arrivals.heard(5);
        long now = System.nanoTime();
        long second = TimeUnit.SECONDS.toNanos(1);
        arrivals.time(6, new long[] {now - 3 * second, now - 2 * second, now - second}, times);
        arrivals.heard(8);
        assertEquals(3, times.getTotalCount(), "one message may carry several");
        assertTrue(times.getMinValue() >= second * 99 / 100, () -> "" + times.getMinValue());
        assertTrue(times.getMaxValue() >= 3 * second * 99 / 100, () -> "" + times.getMaxValue());
    }
}
