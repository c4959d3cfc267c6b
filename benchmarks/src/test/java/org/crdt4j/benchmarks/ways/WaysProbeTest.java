// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.ways;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.WayTables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs each write of the part {@code ways} on small objects, with both versions of the library. */
@Tag("long")
class WaysProbeTest {

    @Test
    void eachType_isMeasuredInEachWay_besidePlainJavaAndTheLastRelease() throws Exception {
        List<Figure> figures = new Results(new WaysProbe().measure(List.of(20), Duration.ZERO)).figures();

        assertEquals(2 * WrittenType.ALL.size() * (1 + 2 * Way.values().length), figures.size());
        for (Figure figure : figures) {
            boolean isFloor = WrittenType.ALL.stream()
                    .anyMatch(type -> figure.cell().contender().equals(WayTables.floor(type.name())));
            assertTrue(isFloor || figure.value() > 0, figure::toString);
        }
    }

    @Test
    void nodes_sendAndReceiveAllWrites_acrossADigest() throws Exception {
        for (WrittenType type : WrittenType.ALL) {
            for (Way way : List.of(Way.SENDER, Way.RECEIVER)) {
                try (Writer writer = new LibraryWriter()) { // closing it checks the effect
                    writer.open(type.name(), way.name(), 20);
                    writer.prepare(LibraryWriter.WRITES_IN_A_SECOND + 1);
                    writer.write(LibraryWriter.WRITES_IN_A_SECOND + 1);
                }
            }
        }
    }

    @Test
    void input_removesJustWhatItHasInserted() {
        Input input = new Input(20);
        List<Integer> list = new ArrayList<>();
        input.repeat(20 + 160, () -> {
            if (input.inserts()) {
                list.add(input.cursor(), input.isFilling() ? input.chosen() : -1);
            } else {
                assertEquals(-1, list.remove(input.cursor()));
            }
        });
        assertEquals(IntStream.range(0, 20).boxed().toList(), list);
    }
}
