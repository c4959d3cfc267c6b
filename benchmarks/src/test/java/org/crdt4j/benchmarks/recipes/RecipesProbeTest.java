// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.command.LibrarySuite;
import org.crdt4j.benchmarks.recipes.RecipesProbe.Contender;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The pods themselves check each answer. */
@Tag("long")
@Timeout(600)
final class RecipesProbeTest {

    @ParameterizedTest
    @EnumSource
    void pods_answerRightly_andFillTheirColumnOfThePage(Contender contender) throws IOException {
        if (contender == Contender.REDIS) {
            try {
                assertTrue(RedisServer.version().matches("[0-9.]+"));
            } catch (IOException missing) {
                abort("There is no redis-server here: the benchmark beside Redis was NOT tested.");
            }
        }
        Results results = new Results(RecipesProbe.measure(contender, new Extent(600, 1_000, 2_000, 300, 1)));
        List<Cell> cells = LibrarySuite.create().part("recipes").orElseThrow().cells().stream()
                .filter(cell -> cell.contender().equals(contender.name()))
                .toList();
        assertFalse(cells.isEmpty());
        assertEquals(List.of(), results.missing(cells));
    }

    @Test
    void realRun_measuresThreeEndsOfAWindow() {
        Extent real = Extent.REAL;
        List<Integer> seconds = IntStream.range(
                        (int) real.warmUp().toSeconds(), (int) real.length().toSeconds())
                .filter(second -> real.followsAnEnd(Duration.ofSeconds(second).toNanos()))
                .boxed()
                .toList();
        assertEquals(List.of(60, 61, 62, 63, 64, 120, 121, 122, 123, 124, 180, 181, 182, 183, 184), seconds);
    }
}
