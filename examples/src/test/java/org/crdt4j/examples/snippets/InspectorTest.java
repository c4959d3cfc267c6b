// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The program of docs/operate/monitoring.md. */
final class InspectorTest {

    @Test
    void inspector() throws Throwable {
        assertLinesMatch(
                List.of("open http://127\\.0\\.0\\.1:\\d+/ and press Enter to stop"),
                Printed.withoutInput(() -> InspectedNode.main(new String[0])));
    }
}
