// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A release ignores the description of the classes in an export, and its own exports, which have none, are imported. */
final class DescribedExportsTest {

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    @SuppressWarnings("unchecked") // the class of a generic interface is raw
    void exportWithARegisteredRecord_isReadBothWays(ReleasedVersion release, @TempDir Path directory) {
        Path file = directory.resolve("flights.crdt");
        try (Replica today = FlightsProgram.open()) {
            today.register("flight").assign(new FlightsProgram.Flight("DUB", "MAD"));
            today.exportTo(file);
        }
        Function<Path, String> old = release.start(Function.class, FlightsProgram.class);
        String expected = "[] [flight] Optional[Flight[from=DUB, to=MAD]]";
        assertEquals(expected, old.apply(file));
        assertEquals(expected, new FlightsProgram().apply(file));
    }
}
