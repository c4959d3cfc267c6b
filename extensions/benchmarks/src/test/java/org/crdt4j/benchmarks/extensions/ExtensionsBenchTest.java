// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ExtensionsBenchTest {

    private static final Path REPOSITORY = Path.of("../..");

    @Test
    void pages_areWhatTheStoredResultsSay() throws IOException {
        assertEquals(
                Set.of(),
                ExtensionsBench.suite().stalePages(REPOSITORY).keySet(),
                "run ./crdt bench --extensions --docs");
    }

    @Test
    void eachFigure_isMeasuredByOnePart() throws IOException {
        assertEquals(List.of(), ExtensionsBench.suite().cellsWithoutOnePart());
    }
}
