// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.crdt4j.benchmarks.report.Figure;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.report.Section;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes of W13, and the classes that it is compared with. */
@Tag("long")
class ChangeProbeTest {

    @Test
    void bytes_areCountedForBothVersions() throws Exception {
        List<Figure> figures = new Results(ChangeProbe.count(1_000, 10, 10)).figures(Section.CHANGES);
        assertEquals(8, figures.size());
        figures.forEach(figure -> assertTrue(figure.value() > 0, figure::toString));
    }

    @Test
    void release_runsWithItsOwnClasses() throws Exception {
        Class<?> released =
                Release.LAST_RELEASE.changes().getClass().getClassLoader().loadClass(Replica.class.getName());
        assertNotSame(Replica.class, released);
        String jar =
                released.getProtectionDomain().getCodeSource().getLocation().getPath();
        assertTrue(jar.matches(".*/checks/released/[0-9.]+/crdt-core\\.jar"), jar);
    }
}
