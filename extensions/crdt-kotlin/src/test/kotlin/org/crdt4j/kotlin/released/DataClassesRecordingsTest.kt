// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kotlin.released

import java.nio.file.Path
import org.crdt4j.released.Recorder
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir

/** Writes the recording of [StoredDataClassesTest], see [Recorder]. */
@Tag("long")
class DataClassesRecordingsTest {
    @Test
    fun theExportIsWritten(@TempDir scratch: Path) {
        val recorder = Recorder(scratch, "extensions/crdt-kotlin/src/test/resources/org/crdt4j/kotlin/released")
        val export = recorder.folder().resolve("export")

        recorder.run(Class.forName("org.crdt4j.kotlin.released.StoringProgramKt"), export)

        recorder.keep("kotlin.bin", export)
    }
}
