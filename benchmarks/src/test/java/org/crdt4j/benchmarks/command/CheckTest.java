// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.crdt4j.benchmarks.report.Cell;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Run;
import org.junit.jupiter.api.Test;

final class CheckTest {

    /* Returns the stored times with ours multiplied, and the same allocation for each operation that has a limit. */
    private static boolean passes(double factor, int allocated) throws IOException {
        Results before = new Results(Run.read(Path.of("results", "check.json")).results());
        JsonArray now = new JsonArray();
        for (Cell cell : Check.part().cells()) {
            double scale = cell.contender().equals(Cell.OURS) ? 1_000 * factor : 1_000;
            long value = before.find(cell)
                    .filter(_ -> !cell.measure().startsWith("W14"))
                    .map(figure -> Math.round(scale * figure.value()))
                    .orElse((long) allocated);
            now.add(Results.time(cell.measure(), cell.size(), cell.contender(), value));
        }
        return Check.passes(
                before, new Results(now), new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
    }

    @Test
    void slowerMachine_passes_ifTheRatiosStayWithinTheBound() throws IOException {
        assertTrue(passes(1.5, 8));
    }

    @Test
    void higherRatio_fails() throws IOException {
        assertFalse(passes(2, 8));
    }

    @Test
    void allocationAboveALimit_fails() throws IOException {
        assertFalse(passes(1, 9));
    }
}
