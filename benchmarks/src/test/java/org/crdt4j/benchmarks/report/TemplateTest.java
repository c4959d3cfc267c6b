// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TemplateTest {

    private static final String ENTRIES = """
            [{"benchmark": "org.crdt4j.benchmarks.Sets.OfTen.add", "params": {"contender": "OURS", "size": "10"},
              "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[1200, 9000], [1260, 1000]]}},
             {"benchmark": "org.crdt4j.benchmarks.Sets.OfTen.add", "params": {"contender": "PEER", "size": "10"},
              "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[100000]]}},
             {"measure": "set-bytes", "size": 0, "contender": "OURS", "bytes": 999500},
             {"measure": "set-bytes", "size": 0, "contender": "PEER", "bytes": 499750}]
            """;

    private static String render(String text) {
        JsonArray entries = JsonParser.parseString(ENTRIES).getAsJsonArray();
        return new Template(text)
                .render(Map.of("sets", new Run("abc", "today", "2 cores", "25", Map.of("Peer", "1.7"), entries)));
    }

    @Test
    void figures_areMedians_withTwoDigits() {
        assertEquals(
                "1.2 µs, 10 µs, 100,000, 1 MB",
                render(
                        "{{Sets.OfTen.add 10}}, {{Sets.OfTen.add PEER 10}}, {{rate Sets.OfTen.add PEER 10}}, {{set-bytes}}"));
    }

    @Test
    void ratios_divideByOurs_beforeRounding() {
        assertEquals("8.1×", render("{{ratio Sets.OfTen.add PEER 10}}"));
        assertEquals("0.5 to 8.1", render("{{faster Sets.OfTen.add PEER 10, set-bytes PEER}}"));
        assertEquals("2", render("{{slower set-bytes PEER}}"));
    }

    @Test
    void origin_hasTheVersionsOfTheRun() {
        assertEquals("Peer 1.7; JDK 25; 2 cores", render("{{origin sets}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{map-bytes}}", "{{origin maps}}", "{{unknown set-bytes}}"})
    void placeWithoutAFigure_isRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> render(text));
    }
}
